package io.splashdam.simulation.cluster;

import io.splashdam.partition.Partition;
import org.jspecify.annotations.Nullable;

/**
 * Checks that the last stable offset does not pass a transaction that is open at the high watermark, and that it does not
 * lag once the whole log is committed.
 */
final class LastStableOffsetIsCorrect implements Invariant {
    @Override
    public @Nullable String findViolation(Observation seen) {
        Partition replica = seen.replica();
        long highWatermark = replica.highWatermark();
        long least = highWatermark == replica.flushedEnd() ? seen.committed().firstUnstableOffset(0, highWatermark) : 0;
        // A follower that catches up cannot know of transactions whose batches the leader has compacted away.
        long decidedTo = replica.log().config().compact() && !replica.isLeader()
                ? seen.committed().end()
                : highWatermark;
        long most = Math.min(highWatermark, seen.committed().firstUnstableOffset(replica.startOffset(), decidedTo));
        long stable = replica.lastStableOffset();
        return stable >= least && stable <= most
                ? null
                : "has the last stable offset " + stable + ", which is not from " + least + " to " + most;
    }
}
