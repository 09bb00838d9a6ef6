package io.splashdam.broker.simulation.cluster;

import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.record.EndTransactionMarker;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Holds every batch of a partition that has ever been below a high watermark. It is never compacted or truncated. */
final class CommittedLog {
    private final NavigableMap<Long, BatchView> batches = new TreeMap<>();
    private final Map<Long, List<Long>> openBatchesByProducer = new HashMap<>();

    /** The marker of each transactional batch by its base offset, or null while the transaction is open. */
    private final NavigableMap<Long, @Nullable BatchView> markers = new TreeMap<>();

    private final Map<ByteBuffer, List<Long>> offsetsByKey = new HashMap<>();
    private final List<Acknowledgement> uncheckedAcknowledgements = new ArrayList<>();
    private long end;
    private long acknowledgedEnd;

    record Acknowledgement(long baseOffset, int crc) {}

    void add(BatchView batch) {
        batches.put(batch.baseOffset(), batch);
        end = batch.nextOffset();
        if (batch.isControl()) {
            openBatchesByProducer.getOrDefault(batch.producerId(), List.of()).forEach(each -> markers.put(each, batch));
            openBatchesByProducer.remove(batch.producerId());
            return;
        }
        if (batch.isTransactional()) {
            openBatchesByProducer
                    .computeIfAbsent(batch.producerId(), id -> new ArrayList<>())
                    .add(batch.baseOffset());
            markers.put(batch.baseOffset(), null);
        }
        Batches.records(batch)
                .forEach(each -> offsetsByKey
                        .computeIfAbsent(each.key(), key -> new ArrayList<>())
                        .add(each.offset()));
    }

    /** Returns the batches that the producer's next marker ends. */
    List<BatchView> openBatchesOf(long producerId) {
        return openBatchesByProducer.getOrDefault(producerId, List.of()).stream()
                .map(batches::get)
                .toList();
    }

    void onAcknowledged(long baseOffset, BatchView batch) {
        uncheckedAcknowledgements.add(new Acknowledgement(baseOffset, batch.crc()));
        acknowledgedEnd = Math.max(acknowledgedEnd, baseOffset + batch.count());
    }

    List<Acknowledgement> uncheckedAcknowledgements() {
        return uncheckedAcknowledgements;
    }

    long end() {
        return end;
    }

    /** Returns the offset after the last record that was acknowledged or visible to consumers. */
    long promisedEnd() {
        return Math.max(end, acknowledgedEnd);
    }

    /** Returns the batches by their base offsets. */
    NavigableMap<Long, BatchView> batches() {
        return batches;
    }

    /** Returns the first batch at or above {@code from} whose transaction is open at {@code to}, or else {@code to}. */
    long firstUnstableOffset(long from, long to) {
        for (Map.Entry<Long, @Nullable BatchView> each :
                markers.subMap(from, to).entrySet()) {
            if (each.getValue() == null || each.getValue().baseOffset() >= to) {
                return each.getKey();
            }
        }
        return to;
    }

    /** Returns the marker that has ended the transaction of a batch, or null. */
    @Nullable
    BatchView markerOf(BatchView batch) {
        return markers.get(batch.baseOffset());
    }

    /** Returns whether a {@code read_committed} consumer gets the records of a batch. */
    boolean isVisible(BatchView batch) {
        BatchView marker = markers.get(batch.baseOffset());
        return !batch.isTransactional()
                || (marker != null && EndTransactionMarker.of(marker).isCommit());
    }

    /** Returns whether compaction may remove a record, because it is aborted or its key has a later value. */
    boolean isObsolete(BatchView batch, Batches.Entry record) {
        if (!isVisible(batch)) {
            return markers.get(batch.baseOffset()) != null;
        }
        for (long later : offsetsByKey.get(record.key())) {
            if (later > record.offset() && isVisible(batches.floorEntry(later).getValue())) {
                return true;
            }
        }
        return false;
    }
}
