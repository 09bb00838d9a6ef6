package io.splashdam.broker.compaction;

import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.record.EndTransactionMarker;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Holds the outcome of the transactions in a part of a log, used to find the records of aborted transactions. First
 * {@link #add} is called for all batches, then {@link #abortedBatches} follows the same batches again. Owned by one
 * thread.
 */
public final class Transactions {
    /** An aborted transaction: the offset of its first batch in this part of the log, and the offset of its marker. */
    private record Aborted(long producerId, long firstOffset, long markerOffset) {}

    private final Map<Long, Long> open = new HashMap<>();
    private final List<Aborted> aborted = new ArrayList<>();

    /**
     * Adds the next batch.
     *
     * @param batch the batch; only its header is read, except for control batches
     */
    public void add(BatchView batch) {
        if (!batch.isTransactional() && !batch.isControl()) {
            return;
        }
        if (!batch.isControl()) {
            open.putIfAbsent(batch.producerId(), batch.baseOffset());
            return;
        }
        EndTransactionMarker marker = EndTransactionMarker.of(batch);
        Long first = marker == null ? null : open.remove(batch.producerId());
        if (marker != null && first != null && !marker.isCommit()) {
            aborted.add(new Aborted(batch.producerId(), first, batch.lastOffset()));
        }
    }

    /** Returns the offset of the first batch whose transaction is still open, or {@code end} if there is none. */
    public long firstUndecided(long end) {
        long first = end;
        for (long offset : open.values()) {
            first = Math.min(first, offset);
        }
        return first;
    }

    /** Returns a new pass over the batches, which starts at the first offset. */
    AbortedBatches abortedBatches() {
        aborted.sort((a, b) -> Long.compare(a.firstOffset, b.firstOffset));
        return new AbortedBatches(aborted);
    }

    /**
     * Follows the batches a second time, when the outcome of each transaction is known. Batches must be passed in the
     * order of their offsets.
     */
    static final class AbortedBatches {
        private final List<Aborted> aborted;
        private final Map<Long, Long> markers = new HashMap<>();
        private int next;

        private AbortedBatches(List<Aborted> aborted) {
            this.aborted = aborted;
        }

        /** Returns whether a data batch belongs to an aborted transaction. */
        boolean isAborted(BatchView batch) {
            if (!batch.isTransactional()) {
                return false;
            }
            moveTo(batch.baseOffset());
            Long marker = markers.get(batch.producerId());
            return marker != null && batch.baseOffset() < marker;
        }

        private void moveTo(long offset) {
            for (; next < aborted.size() && aborted.get(next).firstOffset <= offset; next++) {
                markers.put(aborted.get(next).producerId, aborted.get(next).markerOffset);
            }
        }
    }

    /** The producers with transactional batches since their last marker. */
    static final class OpenProducers {
        private final Set<Long> producers = new HashSet<>();

        /** Adds a data batch. */
        void add(BatchView batch) {
            if (batch.isTransactional()) {
                producers.add(batch.producerId());
            }
        }

        /** Returns whether no batch of the transaction is left that the marker ends. */
        boolean removeIfEmpty(BatchView marker) {
            return !producers.remove(marker.producerId());
        }
    }
}
