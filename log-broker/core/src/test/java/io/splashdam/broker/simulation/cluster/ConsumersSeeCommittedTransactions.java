package io.splashdam.broker.simulation.cluster;

import io.splashdam.broker.log.segment.LogSlice;
import io.splashdam.broker.partition.IsolationLevel;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.record.BatchView;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Reads a replica like a consumer with {@code read_committed}, which relies on the broker's list of aborted transactions.
 * Checks that it gets the records of committed transactions, and no others.
 */
final class ConsumersSeeCommittedTransactions implements Invariant {
    @Override
    public @Nullable String findViolation(Observation seen) throws IOException {
        Partition replica = seen.replica();
        for (BatchView batch : Batches.read(replica.log(), seen.stableFrom(), replica.lastStableOffset())) {
            if (batch.isTransactional() && !batch.isControl() && batch.count() > 0) {
                boolean isHidden = isListedAsAborted(replica, batch);
                if (isHidden == seen.committed().isVisible(batch)) {
                    return (isHidden ? "hides the committed " : "shows the uncommitted ") + batch;
                }
            }
        }
        return null;
    }

    private static boolean isListedAsAborted(Partition replica, BatchView batch) throws IOException {
        LogSlice slice = replica.read(batch.lastOffset(), 1, IsolationLevel.READ_COMMITTED, true);
        try {
            return slice.abortedTransactions().stream()
                    .anyMatch(each ->
                            each.producerId() == batch.producerId() && each.firstOffset() <= batch.lastOffset());
        } finally {
            slice.release();
        }
    }
}
