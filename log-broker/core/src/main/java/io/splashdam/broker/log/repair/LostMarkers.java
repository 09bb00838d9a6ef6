package io.splashdam.broker.log.repair;

import io.splashdam.broker.log.PartitionLog;
import io.splashdam.broker.log.segment.AbortedTransaction;
import io.splashdam.broker.log.segment.AsideFiles;
import io.splashdam.broker.log.segment.Segment;
import io.splashdam.broker.log.segment.SoundBatches;
import io.splashdam.broker.producer.ActiveProducer;
import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.record.EndTransactionMarker;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * Replaces the transaction markers that may have been among skipped records. Otherwise the producer's next marker would
 * also decide the earlier transaction. It uses what the log knew before it was set aside.
 */
final class LostMarkers {
    private final PartitionLog log;
    private final boolean isKnown;
    private final List<AbortedTransaction> aborted = new ArrayList<>();
    private final List<ActiveProducer> atEnd;

    LostMarkers(PartitionLog log) throws IOException {
        this.log = log;
        isKnown = !log.damage().isIncomplete();
        atEnd = log.appender().producers().active();
        for (Segment each : log.segments().all()) {
            aborted.addAll(isKnown ? each.transactions().load() : List.of());
        }
    }

    /** Returns the markers for the gap between the log end and {@code nextOffset}, by their offsets. */
    NavigableMap<Long, ByteBuffer> before(long nextOffset, long nowMs) throws IOException {
        NavigableMap<Long, ByteBuffer> markers = new TreeMap<>();
        List<ActiveProducer> committed = new ArrayList<>();
        for (ActiveProducer each : log.appender().producers().active()) {
            if (isKnown && each.transactionStartOffset() >= 0 && !isStillOpen(each)) {
                long abortOffset = abortOffset(each);
                if (abortOffset < 0) {
                    committed.add(each);
                } else if (abortOffset >= log.endOffset() && abortOffset < nextOffset) {
                    markers.put(abortOffset, marker(each, false, nowMs));
                }
            }
        }
        removeCommittedLater(committed, nextOffset);
        for (long offset = log.endOffset(); offset < nextOffset && !committed.isEmpty(); offset++) {
            if (!markers.containsKey(offset)) {
                markers.put(offset, marker(committed.remove(0), true, nowMs));
            }
        }
        return markers;
    }

    /** A producer needs no marker in the gap if its next one is a commit. */
    private void removeCommittedLater(List<ActiveProducer> producers, long from) throws IOException {
        Set<Long> undecided = new HashSet<>();
        producers.forEach(each -> undecided.add(each.producerId()));
        try (var later = new SoundBatches(log.disk(), AsideFiles.list(log.disk(), log.directory()), -1)) {
            BatchView batch = later.next(from);
            for (; batch != null && !undecided.isEmpty(); batch = later.next(batch.nextOffset())) {
                long producerId = batch.producerId();
                EndTransactionMarker marker = batch.isControl() ? EndTransactionMarker.of(batch) : null;
                if (marker != null && undecided.remove(producerId) && marker.isCommit()) {
                    producers.removeIf(each -> each.producerId() == producerId);
                }
            }
        }
    }

    private boolean isStillOpen(ActiveProducer producer) {
        return atEnd.stream()
                .anyMatch(each -> each.producerId() == producer.producerId()
                        && each.transactionStartOffset() >= 0
                        && each.transactionStartOffset() <= producer.transactionStartOffset());
    }

    private long abortOffset(ActiveProducer producer) {
        long start = producer.transactionStartOffset();
        return aborted.stream()
                .filter(each -> each.producerId() == producer.producerId()
                        && each.firstOffset() <= start
                        && start < each.lastOffset())
                .mapToLong(AbortedTransaction::lastOffset)
                .findFirst()
                .orElse(-1);
    }

    private static ByteBuffer marker(ActiveProducer producer, boolean isCommit, long nowMs) {
        return new EndTransactionMarker(isCommit, Math.max(0, producer.coordinatorEpoch()))
                .toBatch(producer.producerId(), producer.epoch(), nowMs);
    }
}
