package io.splashdam.broker.share;

import io.splashdam.broker.log.segment.AbortedTransaction;
import io.splashdam.broker.log.segment.BatchScanner;
import io.splashdam.broker.log.segment.LogSlice;
import io.splashdam.broker.partition.IsolationLevel;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.share.delivery.LogBatch;
import io.splashdam.broker.share.delivery.OffsetRange;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads the log for one selection of records: first the headers of batches, and then the batches that are needed. The
 * headers are only reliable after {@link #readVerified} has succeeded. Used once, by the share thread.
 */
final class LogScan {
    private final Partition leader;
    private final IsolationLevel isolation;
    private final long offset;
    private final List<LogBatch> batches = new ArrayList<>();

    /** Prepares to read from the batch that contains {@code offset}. */
    LogScan(Partition leader, IsolationLevel isolation, long offset) {
        this.leader = leader;
        this.isolation = isolation;
        this.offset = offset;
    }

    /**
     * Returns batches until one reaches {@code endOffset}, within one segment and {@code maxBytes}.
     *
     * @param mayExceed whether the first batch may be larger than {@code maxBytes}
     */
    List<LogBatch> readHeaders(long endOffset, int maxBytes, boolean mayExceed) throws IOException {
        LogSlice slice = leader.read(offset, maxBytes, isolation, mayExceed);
        try {
            if (!slice.isEmpty()) {
                scan(slice, endOffset);
            }
            return batches;
        } finally {
            slice.release();
        }
    }

    private void scan(LogSlice slice, long endOffset) throws IOException {
        var aborted = new AbortedBatches(
                isolation == IsolationLevel.READ_COMMITTED ? slice.abortedTransactions() : List.of());
        BatchScanner scanner = new BatchScanner(slice.file()).open(slice.position(), slice.position() + slice.bytes());
        long nextOffset = slice.firstBatchOffset();
        while (scanner.next() && scanner.batch().baseOffset() >= nextOffset) {
            BatchView batch = scanner.batch();
            boolean isDeliverable = !batch.isControl() && batch.count() > 0 && !aborted.contains(batch);
            var offsets = new OffsetRange(batch.baseOffset(), batch.lastOffset());
            batches.add(new LogBatch(offsets, batch.sizeBytes(), isDeliverable));
            nextOffset = batch.nextOffset();
            if (nextOffset >= endOffset) {
                return;
            }
        }
    }

    /**
     * Returns the batches up to the first one that reaches {@code lastOffset}, after it has compared them with their
     * checksums. Returns null if the log was compacted or closed since the headers were read.
     */
    @Nullable
    LogSlice readVerified(long lastOffset) throws IOException {
        int bytes = 0;
        for (LogBatch batch : batches) {
            bytes += batch.bytes();
            if (batch.offsets().last() >= lastOffset) {
                break;
            }
        }

        LogSlice slice = leader.read(offset, bytes, isolation, true);
        boolean isSame = false;
        try {
            slice.verify();
            isSame = slice.bytes() == bytes
                    && slice.firstBatchOffset() == batches.get(0).offsets().first()
                    && !leader.isClosed();
            return isSame ? slice : null;
        } finally {
            if (!isSame) {
                slice.release();
            }
        }
    }

    /** Tells from its header whether a batch belongs to an aborted transaction. */
    private static final class AbortedBatches {
        /** The transactions of each producer, in the order of their markers. */
        private final Map<Long, Deque<AbortedTransaction>> byProducer = new HashMap<>();

        AbortedBatches(List<AbortedTransaction> transactions) {
            for (AbortedTransaction each : transactions) {
                byProducer
                        .computeIfAbsent(each.producerId(), id -> new ArrayDeque<>())
                        .add(each);
            }
        }

        /** Must be called in the order of the offsets. */
        boolean contains(BatchView batch) {
            Deque<AbortedTransaction> own = batch.isTransactional() ? byProducer.get(batch.producerId()) : null;
            if (own == null) {
                return false;
            }
            while (!own.isEmpty() && own.element().lastOffset() < batch.baseOffset()) {
                own.remove();
            }
            return !own.isEmpty() && own.element().firstOffset() <= batch.baseOffset();
        }
    }
}
