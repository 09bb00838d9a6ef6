package io.splashdam.pipeline.internal.task;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.connector.RowSink.RowFields;
import io.splashdam.pipeline.connector.SinkRecord;
import io.splashdam.pipeline.internal.row.BadRowException;
import io.splashdam.pipeline.internal.row.JsonRow;
import io.splashdam.pipeline.internal.row.RecordKey;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the rows that a sink has written most recently, and finds those that get different values from two partitions
 * (ADR 183). Owned by the thread of the connector's task.
 *
 * <p>A row keeps its first record, and the first one that has another partition or value. If a row has two partitions and
 * two values, a record differs in both from one of these, in whatever order the partitions are read. A row also keeps its
 * newest record, to notice an older one that another task has written behind it.
 */
final class RecentRows {
    private static final int WRITE_OVERHEAD_BYTES = 200;

    private final RowFields fields;
    private final RecordKey keys;
    private final JsonRow columns;
    private final long maxBytes;

    /** Has the least recently written row first. */
    private final Map<String, List<Write>> rows = new LinkedHashMap<>(16, 0.75f, true);

    private long bytes;

    /**
     * Describes a record that has written or deleted a row.
     *
     * @param writer the task that has written it, as far as its header says
     * @param key the key as it is in the topic
     * @param value the decoded value, or null for a deletion
     */
    // Instances are never compared.
    @SuppressWarnings("ArrayRecordComponent")
    record Write(
            TopicPartition partition,
            long offset,
            long timestampMs,
            long writer,
            byte @Nullable [] key,
            byte @Nullable [] value) {}

    /** @param row a text such as {@code day=2026-03-02, city=Oslo} */
    record Conflict(String row, Write earlier, Write later) {}

    RecentRows(RowFields fields, long maxBytes) {
        this.fields = fields;
        this.keys = new RecordKey(fields.key(), fields.all(), true);
        this.columns = new JsonRow(fields.all());
        this.maxBytes = maxBytes;
    }

    RowFields fields() {
        return fields;
    }

    /**
     * Remembers a record, and returns its conflict with an earlier record, or null. After a conflict, the earlier records of
     * the row are forgotten.
     *
     * @param stored the record as it is in the topic
     * @param decoded the same record as the sink has received it
     */
    @Nullable
    Conflict add(SinkRecord stored, long writer, SinkRecord decoded) {
        String row = rowOf(decoded);
        if (row == null) {
            return null;
        }
        Write write = new Write(
                stored.partition(), stored.offset(), stored.timestampMs(), writer, stored.key(), decoded.value());
        List<Write> writes = rows.computeIfAbsent(row, any -> new ArrayList<>(2));
        bytes -= bytesOf(row, writes);
        Conflict conflict = findConflict(row, writes, write);
        if (conflict != null) {
            writes.clear();
        }
        keep(writes, write);
        bytes += bytesOf(row, writes);
        forgetOldest();
        return conflict;
    }

    private void keep(List<Write> writes, Write next) {
        boolean isDistinct = writes.isEmpty() || (writes.size() == 1 && !isRepetition(writes.get(0), next));
        if (isDistinct) {
            writes.add(next);
        } else if (writes.size() > 1 && writes.stream().allMatch(each -> each.timestampMs < next.timestampMs)) {
            writes.subList(2, writes.size()).clear();
            writes.add(next);
        }
    }

    /** Returns null if the record names no row, as when it leaves the key to the database. */
    private @Nullable String rowOf(SinkRecord record) {
        byte[] value = record.value();
        @Nullable Object[] parts;
        try {
            parts = value == null ? keys.read(record.key()) : keys.readValue(value);
        } catch (BadRowException namesNoRow) {
            return null;
        }
        StringJoiner row = new StringJoiner(", ");
        for (int i = 0; i < parts.length; i++) {
            if (parts[i] == null) {
                return null;
            }
            row.add(fields.key().get(i) + "=" + parts[i]);
        }
        return row.toString();
    }

    private @Nullable Conflict findConflict(String row, List<Write> writes, Write later) {
        for (Write earlier : writes) {
            if (lacksOrder(earlier, later) && differ(earlier, later)) {
                return new Conflict(row, earlier, later);
            }
        }
        return null;
    }

    /** Tasks interleave by chance in one partition. After a rescaling, another task continues a row, but with newer records. */
    private static boolean lacksOrder(Write earlier, Write later) {
        return earlier.partition.equals(later.partition)
                ? earlier.writer != later.writer && later.timestampMs < earlier.timestampMs
                : !hasMovedKey(earlier, later);
    }

    /** A key is in two partitions of its topic after the topic has grown. The program is not at fault then. */
    private static boolean hasMovedKey(Write one, Write other) {
        return one.key != null
                && Arrays.equals(one.key, other.key)
                && one.partition.topic().equals(other.partition.topic());
    }

    /** Returns true if the order of two records matters. An absent field leaves its column as it is. */
    private boolean differ(Write one, Write other) {
        if (Arrays.equals(one.value, other.value)) {
            return false;
        }
        if (one.value == null || other.value == null) {
            return true;
        }
        @Nullable Object[] first = read(one.value);
        @Nullable Object[] second = read(other.value);
        for (int i = 0; i < first.length; i++) {
            boolean isInBoth = first[i] != JsonRow.ABSENT && second[i] != JsonRow.ABSENT;
            if (isInBoth && !Objects.equals(first[i], second[i])) {
                return true;
            }
        }
        return false;
    }

    private @Nullable Object[] read(byte[] value) {
        try {
            return columns.read(value);
        } catch (BadRowException e) {
            throw new IllegalStateException("Expected a value that has been read before, but " + e.getMessage(), e);
        }
    }

    private boolean isRepetition(Write first, Write next) {
        return first.partition.equals(next.partition) && !differ(first, next);
    }

    private void forgetOldest() {
        while (bytes > maxBytes) {
            Iterator<Map.Entry<String, List<Write>>> oldestFirst =
                    rows.entrySet().iterator();
            Map.Entry<String, List<Write>> oldest = oldestFirst.next();
            bytes -= bytesOf(oldest.getKey(), oldest.getValue());
            oldestFirst.remove();
        }
    }

    private static long bytesOf(String row, List<Write> writes) {
        long sum = 0;
        for (Write write : writes) {
            sum += WRITE_OVERHEAD_BYTES + row.length() + length(write.key) + length(write.value);
        }
        return sum;
    }

    private static int length(byte @Nullable [] bytes) {
        return bytes == null ? 0 : bytes.length;
    }
}
