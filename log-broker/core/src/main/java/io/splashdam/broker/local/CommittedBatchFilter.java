package io.splashdam.broker.local;

import io.splashdam.broker.log.segment.AbortedTransaction;
import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.record.EndTransactionMarker;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Filters the batches that a {@code read_committed} reader returns: removes control batches and the batches of aborted
 * transactions, as Kafka's consumer does.
 *
 * <p>Owned by a reader.
 */
final class CommittedBatchFilter {
    private final BatchView view = new BatchView();
    private final Set<Long> aborting = new HashSet<>();

    /** Returns whether there is a transactional or control batch, so that {@link #retainCommitted} is required. */
    boolean hasTransactions(ByteBuffer batches) {
        for (int at = 0; view.wrap(batches, at).isComplete(); at += view.sizeBytes()) {
            if (view.isTransactional() || view.isControl()) {
                return true;
            }
        }
        return false;
    }

    /**
     * Removes all batches that are not committed data, moves the others together and lowers the limit.
     *
     * @param batches complete batches from index 0 to the limit, all below the last stable offset
     * @param aborted the aborted transactions within these batches, by first offset
     */
    void retainCommitted(ByteBuffer batches, List<AbortedTransaction> aborted) {
        List<AbortedTransaction> ahead = new ArrayList<>(aborted);
        aborting.clear();
        int kept = 0;
        int bytes;
        for (int at = 0; at < batches.limit(); at += bytes) {
            bytes = view.wrap(batches, at).sizeBytes();
            long lastOffset = view.lastOffset();
            ahead.removeIf(each -> each.firstOffset() <= lastOffset && begins(each));
            boolean isWanted = !view.isControl() && !(view.isTransactional() && aborting.contains(view.producerId()));
            EndTransactionMarker marker = EndTransactionMarker.of(view);
            if (marker != null && !marker.isCommit()) {
                aborting.remove(view.producerId());
            }
            if (isWanted) {
                if (kept < at) {
                    batches.put(kept, batches, at, bytes);
                }
                kept += bytes;
            }
        }
        batches.limit(kept);
    }

    private boolean begins(AbortedTransaction transaction) {
        aborting.add(transaction.producerId());
        return true;
    }
}
