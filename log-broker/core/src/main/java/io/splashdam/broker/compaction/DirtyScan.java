package io.splashdam.broker.compaction;

import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.record.RecordCursor;
import org.jspecify.annotations.Nullable;

/**
 * Collects the newest offset of each key in the dirty part of a log. Ends at the end of that part, or earlier if the
 * map of keys is full. Owned by one thread.
 */
public final class DirtyScan {
    private final KeyOffsets keys;
    private final RecordCursor cursor = RecordCursor.skippingDamage();
    private Transactions.@Nullable AbortedBatches transactions;
    private long limit;
    private long end;
    private boolean isFull;

    /**
     * Creates a scan that collects offsets in {@code keys}.
     *
     * @param from the first dirty offset
     * @param limit the first offset that must not be cleaned
     */
    public DirtyScan(KeyOffsets keys, long from, long limit) {
        this.keys = keys;
        this.end = from;
        this.limit = limit;
    }

    /**
     * Returns whether {@link #setTransactions} must be called before the batch is added. This is the case for the first
     * transactional batch, so a log without transactions never needs to be searched for them.
     */
    public boolean needsTransactions(BatchView batch) {
        return transactions == null && (batch.isTransactional() || batch.isControl());
    }

    /**
     * Sets the outcome of the transactions in the dirty part. The scan then ends before the first transaction that is
     * still open.
     */
    public void setTransactions(Transactions all) {
        transactions = all.abortedBatches();
        limit = all.firstUndecided(limit);
    }

    /** Adds the next batch. Returns false if the batch was not added and the scan has ended. */
    public boolean add(BatchView batch) {
        if (batch.nextOffset() > limit) {
            return false;
        }
        if (batch.count() > keys.remainingCapacity()) {
            isFull = true;
            return false;
        }
        if (!batch.isControl() && (transactions == null || !transactions.isAborted(batch))) {
            cursor.open(batch);
            keys.putAll(cursor);
        }
        end = batch.nextOffset();
        return true;
    }

    /** Returns whether the scan has ended because the keys of the next batch might not fit into the map. */
    public boolean isFull() {
        return isFull;
    }

    /** Returns the offset after the last batch that was added. The log can be cleaned up to here. */
    public long end() {
        return end;
    }
}
