package io.splashdam.broker.coordinator;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Collects the current records of one partition of an internal topic whose keys belong in another partition. Each key begins
 * with its type and a group id or a transactional id. Not thread-safe.
 */
public final class MisplacedRecords implements LogReplay {
    private final ShardPartitioner partitioner;
    private final int partition;
    private final Map<ByteBuffer, Entry> committed = new HashMap<>();
    private final Map<Long, Map<ByteBuffer, Entry>> pendingByProducer = new HashMap<>();
    private long recordCount;

    /**
     * Holds a record that has to be moved.
     *
     * @param index orders the records as in the log
     * @param target the partition in which the record belongs
     * @param transaction the transaction that has no marker yet, or null if the record is committed
     */
    public record Entry(
            long index, CoordinatorRecord record, int target, TransactionWrite.@Nullable Pending transaction) {
        private Entry asCommitted() {
            return new Entry(index, record, target, null);
        }

        private Entry laterOf(Entry other) {
            return index > other.index ? this : other;
        }
    }

    /** Creates an empty collection for the replay of a partition. */
    public MisplacedRecords(ShardPartitioner partitioner, int partition) {
        this.partitioner = partitioner;
        this.partition = partition;
    }

    @Override
    public void onRecord(CoordinatorRecord record) {
        if (record.isTombstone()) {
            ByteBuffer key = ByteBuffer.wrap(record.key());
            committed.remove(key);
            pendingByProducer.values().forEach(pending -> pending.remove(key));
        } else {
            addIfMisplaced(record, null, committed);
        }
    }

    @Override
    public void onPendingRecord(CoordinatorRecord record, long producerId, short epoch) {
        addIfMisplaced(
                record,
                new TransactionWrite.Pending(producerId, epoch),
                pendingByProducer.computeIfAbsent(producerId, id -> new HashMap<>()));
    }

    private void addIfMisplaced(
            CoordinatorRecord record, TransactionWrite.@Nullable Pending transaction, Map<ByteBuffer, Entry> into) {
        SchemaReader key = new SchemaReader(record.key());
        key.skip(Short.BYTES);
        int target = partitioner.partitionFor(key.string());
        if (target != partition) {
            into.put(ByteBuffer.wrap(record.key()), new Entry(recordCount++, record, target, transaction));
        }
    }

    @Override
    public void onEndMarker(long producerId, short epoch, boolean isCommit) {
        Map<ByteBuffer, Entry> ended = pendingByProducer.remove(producerId);
        if (ended != null && isCommit) {
            ended.forEach((key, entry) -> committed.merge(key, entry.asCommitted(), Entry::laterOf));
        }
    }

    /** Returns the records in the order of the log. */
    public List<Entry> entries() {
        List<Entry> entries = new ArrayList<>(committed.values());
        pendingByProducer.values().forEach(pending -> entries.addAll(pending.values()));
        entries.sort(Comparator.comparingLong(Entry::index));
        return entries;
    }

    /** Returns the tombstones for the records. The parts of a group have higher types than the group, and are deleted first. */
    public List<CoordinatorRecord> tombstones() {
        return entries().stream()
                .map(entry -> CoordinatorRecord.tombstone(entry.record().key()))
                .distinct()
                .sorted(Comparator.comparingInt(record -> -new SchemaReader(record.key()).int16()))
                .toList();
    }
}
