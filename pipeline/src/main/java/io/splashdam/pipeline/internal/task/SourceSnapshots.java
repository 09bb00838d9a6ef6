package io.splashdam.pipeline.internal.task;

import io.splashdam.streams.engine.log.SnapshotState;
import java.time.InstantSource;
import java.util.BitSet;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * Decides which records of a source name a snapshot, and what each transaction records about that snapshot
 * (docs/internals/design/time.md). A snapshot without records is not recorded. Owned by the thread of the source.
 */
final class SourceSnapshots {
    private final String pipeline;
    private final String source;
    private final InstantSource clock;
    private final BitSet namedPartitions = new BitSet();

    /** The state that the open transaction continues. It is open from the first record of a snapshot on. */
    private SnapshotState state = SnapshotState.NONE;

    /** True while the records that the source passes on belong to a snapshot. */
    private boolean isInSnapshot;

    SourceSnapshots(String pipeline, String source, InstantSource clock) {
        this.pipeline = pipeline;
        this.source = source;
        this.clock = clock;
    }

    /** Continues from the last commit. An interrupted snapshot keeps its number, because readers are waiting for it. */
    void resume(SnapshotState committed) {
        state = committed;
        isInSnapshot = committed.isOpen();
        namedPartitions.clear();
    }

    /** Returns true if a snapshot has records, and its end has not been recorded. */
    boolean isOpen() {
        return state.isOpen();
    }

    /** Lets the next records belong to a snapshot. Has no effect during a snapshot. */
    void begin() {
        isInSnapshot = true;
    }

    /** Called after each poll. Returns true if a commit has to record the end of a snapshot now. */
    boolean onPolled(boolean hasBacklog) {
        isInSnapshot &= hasBacklog;
        return state.isOpen() && !isInSnapshot;
    }

    /**
     * Returns the header for the next record of a partition, or null. Only its first record in a transaction needs one.
     *
     * @param isBounded false in a service
     */
    @Nullable
    Header header(int partition, boolean isBounded) {
        if (!isInSnapshot || namedPartitions.get(partition)) {
            return null;
        }
        if (!state.isOpen()) {
            // The time keeps the numbers ascending even if the offsets have been deleted.
            state = new SnapshotState(Math.max(state.number() + 1, clock.millis()), 0, true);
        }
        return state.header(pipeline, source, isBounded);
    }

    /** Called when a record with the {@link #header} has been appended. */
    void onNamed(int partition) {
        namedPartitions.set(partition);
    }

    /** Returns what the transaction that commits now has to record, or null if it belongs to no snapshot. */
    @Nullable
    SnapshotState commit() {
        namedPartitions.clear();
        if (!state.isOpen()) {
            return null;
        }
        state = new SnapshotState(state.number(), state.transactions() + 1, isInSnapshot);
        return state;
    }
}
