package io.splashdam.app.stopped;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.CorruptRecordException;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.FileRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * Reads the segments in the directory of a log that no broker has open, like a consumer with {@code read_committed}.
 */
public final class StoredLog {
    private final List<Path> segments;

    /** For each producer id, the first and last offsets of its aborted and unfinished transactions. */
    private final Map<Long, NavigableMap<Long, Long>> uncommitted = new HashMap<>();

    private final long unreadableBytes;

    /** Reads all batches once, to find the transactions. */
    public StoredLog(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            segments = files.filter(file -> file.getFileName().toString().matches("\\d{20}\\.log(\\+\\d{10})?"))
                    .sorted()
                    .toList();
        }
        unreadableBytes = forEachBatch(this::track);
    }

    /** Returns whether the directory has any segment. */
    public boolean hasSegments() {
        return !segments.isEmpty();
    }

    /** Returns the size of the batches whose checksums do not match, and of the bytes that are no batch. */
    public long unreadableBytes() {
        return unreadableBytes;
    }

    private void track(RecordBatch batch) {
        if (!batch.isTransactional()) {
            return;
        }
        var ranges = uncommitted.computeIfAbsent(batch.producerId(), id -> new TreeMap<>());
        var last = ranges.lastEntry();
        boolean isOpen = last != null && last.getValue() == Long.MAX_VALUE;
        if (!batch.isControlBatch()) {
            if (!isOpen) {
                ranges.put(batch.baseOffset(), Long.MAX_VALUE);
            }
        } else if (isOpen && last != null && batch.iterator().hasNext()) {
            if (ControlRecordType.parse(batch.iterator().next().key()) == ControlRecordType.COMMIT) {
                ranges.remove(last.getKey());
            } else {
                ranges.put(last.getKey(), batch.lastOffset());
            }
        }
    }

    /** Treats the unfinished transaction of a producer as committed, because only its marker is missing. */
    public void commit(long producerId) {
        var ranges = uncommitted.get(producerId);
        if (ranges != null) {
            ranges.values().remove(Long.MAX_VALUE);
        }
    }

    /** Passes the committed records to the consumer, in the order of their offsets. */
    public void forEach(Consumer<Record> consumer) throws IOException {
        forEachBatch(batch -> {
            if (!batch.isControlBatch() && isCommitted(batch)) {
                batch.forEach(consumer);
            }
        });
    }

    private boolean isCommitted(RecordBatch batch) {
        var ranges = batch.isTransactional() ? uncommitted.get(batch.producerId()) : null;
        var range = ranges == null ? null : ranges.floorEntry(batch.baseOffset());
        return range == null || range.getValue() < batch.baseOffset();
    }

    /** Returns the number of bytes that were skipped. */
    private long forEachBatch(Consumer<RecordBatch> consumer) throws IOException {
        long skippedBytes = 0;
        for (Path segment : segments) {
            try (FileRecords file = FileRecords.open(segment.toFile(), false)) {
                skippedBytes += file.sizeInBytes();
                Iterator<? extends RecordBatch> batches = file.batchIterator();
                for (RecordBatch batch = nextValid(batches); batch != null; batch = nextValid(batches)) {
                    skippedBytes -= batch.sizeInBytes();
                    consumer.accept(batch);
                }
            }
        }
        return skippedBytes;
    }

    private static @Nullable RecordBatch nextValid(Iterator<? extends RecordBatch> batches) {
        try {
            while (batches.hasNext()) {
                RecordBatch batch = batches.next();
                if (batch.magic() == RecordBatch.MAGIC_VALUE_V2 && batch.isValid()) {
                    return batch;
                }
            }
            return null;
        } catch (CorruptRecordException invalidLength) {
            return null;
        }
    }

    /** Returns a record for a producer, with the key, value, headers and timestamp of a stored one. */
    public static ProducerRecord<byte[], byte[]> copy(Record record, String topic, int target) {
        return new ProducerRecord<>(
                topic,
                target,
                record.timestamp() < 0 ? null : record.timestamp(),
                Utils.toNullableArray(record.key()),
                Utils.toNullableArray(record.value()),
                Arrays.asList(record.headers()));
    }
}
