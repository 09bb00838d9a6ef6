package io.splashdam.broker.coordinator.share;

import java.util.List;

/**
 * Holds the whole state of a share partition, as in a record of the state topic.
 *
 * @param snapshotEpoch counts the snapshots of the share partition
 * @param createWallMs when a request last caused a snapshot
 * @param writeWallMs when the last snapshot was written, possibly only so that the log could be pruned
 */
public record ShareSnapshot(int snapshotEpoch, int leaderEpoch, ShareState state, long createWallMs, long writeWallMs) {
    /** The state before the first record of a key. */
    static final ShareSnapshot NONE = new ShareSnapshot(0, 0, ShareState.NONE, 0, 0);

    /** Returns the state after an update. */
    ShareSnapshot with(ShareUpdate update) {
        ShareState change = update.change();
        long start = change.startOffset() == ShareState.UNKNOWN ? state.startOffset() : change.startOffset();
        long exhausted = Math.max(state.exhaustedCount(), change.exhaustedCount());
        List<StateBatch> batches = StateBatches.combine(state.batches(), change.batches(), start);
        return new ShareSnapshot(
                snapshotEpoch,
                update.leaderEpoch() == ShareState.UNKNOWN ? leaderEpoch : update.leaderEpoch(),
                new ShareState(state.stateEpoch(), start, change.deliveryCompleteCount(), exhausted, batches),
                createWallMs,
                writeWallMs);
    }

    /** Returns the next snapshot of the same state. */
    ShareSnapshot repeatedAt(long wallMs) {
        return new ShareSnapshot(snapshotEpoch + 1, leaderEpoch, state, createWallMs, wallMs);
    }
}
