package io.splashdam.pipeline.internal.savepoint;

import io.splashdam.pipeline.internal.row.RowNames;
import io.splashdam.pipeline.internal.task.Withdrawal;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.order.PositionHeader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * Gives the keys or rows of a saved output that have changed since a savepoint their saved values, or deletes them. The
 * saved records are read twice for each batch of keys. Used once.
 */
final class Corrections {
    private static final long MAX_BATCH_BYTES = 64 << 20;
    private static final int BYTES_PER_KEY = 200;
    private static final int MAX_NAMED_ROWS = 100;

    private final Copier copier;
    private final String topic;
    private final Manifest.Output output;
    private final Manifest.RecordFile content;
    private final boolean isOfRows;
    private final @Nullable RowNames rows;
    private final boolean isDryRun;
    private final boolean hasUnorderedKeys;
    private final PositionHeader.Writers writers = new PositionHeader.Writers();
    private final List<String> kept = new ArrayList<>();
    private final Map<ByteBuffer, Change> batch = new HashMap<>();
    private long batchBytes;
    private long keptCount;

    /** @param saved the saved record to which the key or row returns, or null */
    @SuppressWarnings("ArrayRecordComponent")
    private record Change(
            int partition,
            long timestampMs,
            byte @Nullable [] key,
            Header mark,
            @Nullable Saved saved) {}

    /**
     * @param index the place in the archive
     * @param timeMs the time of the row after this record
     * @param writer the task that has written the record, if several tasks can write its key
     */
    @SuppressWarnings("ArrayRecordComponent")
    private record Saved(long index, long timeMs, byte @Nullable [] key, long writer) {}

    /** @param isOfRows true to correct the rows of the sinks, and false for the keys of a compacted topic */
    Corrections(
            Copier copier,
            String topic,
            Manifest.Output output,
            boolean isOfRows,
            boolean isDryRun,
            boolean hasUnorderedKeys) {
        this.hasUnorderedKeys = hasUnorderedKeys;
        this.copier = copier;
        this.topic = topic;
        this.output = output;
        this.content = Objects.requireNonNull(output.content());
        this.isOfRows = isOfRows;
        List<String> fields = isOfRows ? Objects.requireNonNull(output.keyFields()) : List.of();
        this.rows = fields.isEmpty() ? null : new RowNames(fields);
        this.isDryRun = isDryRun;
    }

    /**
     * Returns a list of the rows that cannot be corrected, or an empty text.
     *
     * @param isSameTopic false if the topic has been created again, as by a recalculation
     */
    String write(boolean isSameTopic, long savedAtMs) {
        List<Long> savedEnds = output.ends();
        List<Long> ends = copier.cluster().ends(topic);
        String keptMs = copier.cluster().logClient().topicSettings(topic).getOrDefault("delete.retention.ms", "0");
        // A later deletion may have left no trace.
        if (!isSameTopic || System.currentTimeMillis() - savedAtMs >= Long.parseLong(keptMs)) {
            copier.archive().read(content, (partition, index, row) -> {
                byte[] key = ends.size() == savedEnds.size() ? null : row.keyBytes();
                add(key == null ? partition : LogClient.partitionOf(key, ends.size()), row);
            });
        }
        copier.read(
                topic,
                number -> isSameTopic && number < savedEnds.size() ? savedEnds.get(number) : 0,
                ends,
                (partition, offset, row) -> {
                    if (isOfRows && row.valueBytes() != null && keyOf(row) == null) {
                        keep("at " + topic + "-" + partition + " offset " + offset);
                    }
                    add(partition, row);
                });
        flush();
        return String.join(", ", kept) + (keptCount > kept.size() ? " and " + (keptCount - kept.size()) + " more" : "");
    }

    private void keep(String row) {
        if (keptCount++ < MAX_NAMED_ROWS) {
            kept.add(row);
        }
    }

    private void add(int partition, Row row) {
        ByteBuffer key = keyOf(row);
        byte[] value = isOfRows ? valueOf(row) : null;
        // A value with a schema begins with a zero. The sinks decode no headers.
        Header mark = Withdrawal.header(value != null && value.length > 0 && value[0] != 0 ? value : null);
        if (key != null
                && batch.put(key, new Change(partition, row.timestampMs(), row.keyBytes(), mark, null)) == null) {
            batchBytes += BYTES_PER_KEY + 2L * key.remaining() + (value == null ? 0 : value.length);
        }
        if (batchBytes > MAX_BATCH_BYTES) {
            flush();
        }
    }

    private void flush() {
        copier.progress().accept((isDryRun ? "checking " : "correcting ") + batch.size() + " keys of " + topic);
        copier.archive()
                .read(
                        content,
                        (partition, index, row) -> batch.computeIfPresent(
                                keyOf(row),
                                (key, old) -> new Change(
                                        old.partition,
                                        old.timestampMs,
                                        old.key,
                                        old.mark,
                                        winner(old.saved, partition, index, row))));
        if (output.hasExpired()) {
            // A key without a saved record may have an older row, which must not be deleted.
            batch.entrySet().stream()
                    .filter(each -> each.getValue().saved == null)
                    .forEach(each -> keep(new String(each.getKey().array(), StandardCharsets.UTF_8)));
            batch.values().removeIf(change -> change.saved == null);
        }
        if (!isDryRun) {
            append();
        }
        batch.clear();
        batchBytes = 0;
    }

    /**
     * Chooses as a sink does: the newer record wins, but the records of one key keep their order
     * (docs/internals/design/connectors.md).
     */
    private Saved winner(@Nullable Saved earlier, int partition, long index, Row row) {
        byte[] key = row.keyBytes();
        long writer = hasUnorderedKeys ? writers.of(row.headers(), partition) : PositionHeader.NO_WRITER;
        // The tombstone of an earlier rollback has the time of an undone record.
        long timeMs = Withdrawal.isMarked(row.headers()) ? Long.MIN_VALUE : row.timestampMs();
        if (earlier == null || !isOfRows || output.ends().size() == 1 || timeMs >= earlier.timeMs) {
            return new Saved(index, timeMs, key, writer);
        }
        boolean haveOrder = key != null && Arrays.equals(key, earlier.key) && writer == earlier.writer;
        return haveOrder ? new Saved(index, earlier.timeMs, key, writer) : earlier;
    }

    private void append() {
        try (Appender appender = new Appender(copier.cluster(), topic)) {
            Row deletion = Row.reusable();
            batch.forEach((key, change) -> {
                if (change.saved == null) {
                    appender.accept(
                            change.partition,
                            0,
                            deletion.wrap(change.key, null, change.timestampMs, List.of(change.mark)));
                }
            });
            copier.archive().read(content, (partition, index, row) -> {
                Change change = batch.get(keyOf(row));
                if (change != null && change.saved != null && change.saved.index == index) {
                    boolean isSameKey = Arrays.equals(change.key, row.keyBytes());
                    List<Header> headers = new ArrayList<>(PositionHeader.remove(row.headers()));
                    if (isOfRows && (output.ends().size() > 1 || rows != null)) {
                        headers.add(Withdrawal.restoredHeader());
                    }
                    appender.accept(isSameKey ? change.partition : partition, 0, row.withHeaders(headers));
                }
            });
            appender.finish();
        }
    }

    private @Nullable ByteBuffer keyOf(Row row) {
        byte[] key = row.keyBytes();
        if (rows != null) {
            String name = rows.of(key, valueOf(row));
            key = name == null ? null : name.getBytes(StandardCharsets.UTF_8);
        }
        return key == null ? null : ByteBuffer.wrap(key);
    }

    private static byte @Nullable [] valueOf(Row row) {
        byte[] value = row.valueBytes();
        return value == null ? Withdrawal.undoneValue(row.headers()) : value;
    }
}
