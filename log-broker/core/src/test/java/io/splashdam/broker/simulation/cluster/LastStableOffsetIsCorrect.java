package io.splashdam.broker.simulation.cluster;

import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.record.BatchView;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Checks that the last stable offset does not pass a transaction that is open at the high watermark, and that it does not
 * lag once the whole log is committed.
 */
final class LastStableOffsetIsCorrect implements Invariant {
    @Override
    public @Nullable String findViolation(Observation seen) throws IOException {
        Partition replica = seen.replica();
        long highWatermark = replica.highWatermark();
        long least = highWatermark == replica.flushedEnd() ? seen.committed().firstUnstableOffset(0, highWatermark) : 0;
        long stable = replica.lastStableOffset();
        long most = seen.committed().firstUnstableOffset(replica.startOffset(), highWatermark);
        if (stable > most && replica.log().config().compact()) {
            most = firstRemainingUnstableOffset(replica, seen.committed(), most);
        }
        return stable >= least && stable <= most
                ? null
                : "has the last stable offset " + stable + ", which is not from " + least + " to " + most;
    }

    /**
     * A replica that has copied a compacted log cannot know of the batches that were removed from it, and no consumer can
     * read them there. {@link OffsetsHaveNoHoles} checks that their removal was allowed.
     */
    private static long firstRemainingUnstableOffset(Partition replica, CommittedLog committed, long from)
            throws IOException {
        long end = replica.highWatermark();
        long undecided = Math.min(end, committed.firstUnstableOffset(from, committed.end()));
        return Batches.read(replica.log(), from, end).stream()
                .mapToLong(BatchView::baseOffset)
                .filter(offset -> committed.firstUnstableOffset(offset, end) == offset)
                .reduce(undecided, Math::min);
    }
}
