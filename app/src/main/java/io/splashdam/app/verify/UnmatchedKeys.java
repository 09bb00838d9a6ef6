package io.splashdam.app.verify;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;

/**
 * Follows one replica of a compacted partition, and holds its records that another replica lacks. Compaction explains such a
 * record if it is aborted, or if this replica has a later record or a tombstone with its key. Pure.
 */
final class UnmatchedKeys {
    private final Map<Long, Long> offsetsByKeyHash = new HashMap<>();
    private final Map<Long, List<Entry>> openByProducer = new HashMap<>();
    private final Map<Long, Long> lastOffsetsWhileOpen = new HashMap<>();
    private int openCount;

    private record Entry(long keyHash, long offset, boolean isUnmatched) {}

    /**
     * Adds the records of the next batch.
     *
     * @param isCompared selects the offsets that have not been added before
     * @param isMissing tells whether the other replica lacks an offset
     */
    void add(RecordBatch batch, LongPredicate isCompared, LongPredicate isMissing) {
        for (Record record : batch) {
            if (!isCompared.test(record.offset()) || !record.hasKey()) {
                continue;
            }
            if (batch.isControlBatch()) {
                endTransaction(batch.producerId(), ControlRecordType.parse(record.key()) == ControlRecordType.COMMIT);
                continue;
            }
            var entry = new Entry(
                    hash(record.key()), record.offset(), record.hasValue() && isMissing.test(record.offset()));
            if (!batch.isTransactional()) {
                apply(entry);
            } else if (entry.isUnmatched() || size() > 0) {
                openByProducer
                        .computeIfAbsent(batch.producerId(), id -> new ArrayList<>())
                        .add(entry);
                openCount++;
            }
        }
    }

    private void endTransaction(long producerId, boolean isCommit) {
        List<Entry> entries = openByProducer.remove(producerId);
        if (entries != null) {
            openCount -= entries.size();
            entries.stream().filter(entry -> isCommit).forEach(this::apply);
        }
        if (openByProducer.isEmpty()) {
            lastOffsetsWhileOpen.clear();
        }
    }

    /** A transaction can end after a later record with the same key, so the offsets decide. */
    private void apply(Entry entry) {
        long key = entry.keyHash();
        if (lastOffsetsWhileOpen.getOrDefault(key, -1L) > entry.offset()) {
            return;
        }
        if (!openByProducer.isEmpty()) {
            lastOffsetsWhileOpen.put(key, entry.offset());
        }
        offsetsByKeyHash.computeIfPresent(key, (same, offset) -> offset < entry.offset() ? null : offset);
        if (entry.isUnmatched()) {
            offsetsByKeyHash.putIfAbsent(key, entry.offset());
        }
    }

    /** FNV-1a. A collision can only hide a difference. */
    private static long hash(ByteBuffer key) {
        long hash = 0xcbf29ce484222325L;
        for (int at = key.position(); at < key.limit(); at++) {
            hash = (hash ^ Byte.toUnsignedInt(key.get(at))) * 0x100000001b3L;
        }
        return hash;
    }

    /** Returns the number of records that are held. */
    int size() {
        return offsetsByKeyHash.size() + openCount + lastOffsetsWhileOpen.size();
    }

    /** Returns the lowest offset that compaction does not explain so far. */
    OptionalLong first() {
        return LongStream.concat(
                        offsetsByKeyHash.values().stream().mapToLong(Long::longValue),
                        openByProducer.values().stream()
                                .flatMap(List::stream)
                                .filter(Entry::isUnmatched)
                                .mapToLong(Entry::offset))
                .min();
    }
}
