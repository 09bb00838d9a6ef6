package io.splashdam.broker.simulation.cluster;

import io.splashdam.broker.record.BatchView;
import org.jspecify.annotations.Nullable;

/** Checks that all replicas have the same bytes below their high watermarks, except for records that compaction has removed. */
final class EqualPrefixes implements Invariant {
    @Override
    public @Nullable String findViolation(Observation seen) {
        for (BatchView batch : seen.batches()) {
            BatchView original = seen.committed().batches().get(batch.baseOffset());
            if (original == null
                    || !isCopy(batch, original, seen.replica().log().config().compact())) {
                return "has " + batch + " of leader epoch " + batch.leaderEpoch()
                        + " below its high watermark, but committed was another: " + original;
            }
        }
        return null;
    }

    static boolean isCopy(BatchView batch, BatchView original, boolean isCompacted) {
        return batch.slice().equals(original.slice())
                || (isCompacted
                        && batch.leaderEpoch() == original.leaderEpoch()
                        && batch.nextOffset() == original.nextOffset()
                        && batch.producerId() == original.producerId()
                        && Batches.records(original).containsAll(Batches.records(batch)));
    }
}
