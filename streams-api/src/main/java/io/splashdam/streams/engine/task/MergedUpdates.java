package io.splashdam.streams.engine.task;

import io.splashdam.broker.console.StepReason;
import io.splashdam.streams.engine.metrics.OperatorMeter;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.Output;
import io.splashdam.streams.engine.operator.Row;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Holds the records for a sink until the commit. A record replaces the previous one of the same table row if both have the
 * same new key, and takes the later place (docs/internals/design/operators.md).
 *
 * <p>Owned by the task's thread.
 */
final class MergedUpdates implements Output.Edge {
    /** The heap size of an entry without its keys, value and headers. */
    private static final int ENTRY_BYTES = 256;

    private final Source source;
    private final TopicSink sink;
    private final OperatorMeter meter;
    private final Consumer<Row> writer;
    private final long maxBytes;
    private final Map<Object, Entry> lastOfRow = new HashMap<>();
    private final List<Entry> entries = new ArrayList<>();
    private long bytes;
    private long nextPlace;

    /** Notes the row of the update that is on its way to the sinks, before a function replaces its key. */
    static final class Source implements Output.Edge {
        private @Nullable Object row;

        @Override
        public Row pass(Row update) {
            Field key = update.key();
            row = key.length() < 0 ? key.object() : ByteBuffer.wrap(key.copyOfBytes());
            return update;
        }
    }

    private static final class Entry {
        Row record;
        long place;
        long bytes;
        int updates;

        Entry(Row record, int updates) {
            this.updates = updates;
            this.record = record;
        }
    }

    /** @param maxBytes at this size, all records are written before the commit */
    MergedUpdates(Source source, TopicSink sink, OperatorMeter meter, Consumer<Row> writer, long maxBytes) {
        this.source = source;
        this.sink = sink;
        this.meter = meter;
        this.writer = writer;
        this.maxBytes = maxBytes;
    }

    @Override
    public @Nullable Row pass(Row update) {
        int caller = meter.enter();
        try {
            add(update);
        } finally {
            meter.exit(caller);
        }
        if (bytes > maxBytes) {
            flush();
        }
        return null;
    }

    private void add(Row update) {
        Entry entry = source.row == null ? null : lastOfRow.get(source.row);
        // Most values stay objects. Those that are serialized show how large an aggregate has become.
        boolean isSample = entry == null || (entry.updates > 2 && Integer.bitCount(entry.updates) == 1);
        Row record = sink.prepare(update, !isSample);
        if (record == null) {
            meter.onUndelivered();
            return;
        }
        long size = ENTRY_BYTES + 2 * TopicLimits.batchBytes(record);
        size = entry == null ? size : Math.max(size, entry.bytes);
        if (entry == null
                || record.key().isNull()
                || entry.record.key().isNull()
                || !Arrays.equals(entry.record.key().bytes(), record.key().bytes())) {
            entry = new Entry(record, entry == null ? 0 : entry.updates);
            entries.add(entry);
            lastOfRow.put(source.row, entry);
        } else {
            meter.onUndelivered();
            meter.count(StepReason.MERGED);
        }
        bytes += size - entry.bytes;
        entry.bytes = size;
        entry.record = record;
        entry.place = nextPlace++;
        entry.updates++;
    }

    void flush() {
        entries.sort(Comparator.comparingLong(entry -> entry.place));
        sink.setPrepared(true);
        entries.forEach(entry -> writer.accept(entry.record));
        sink.setPrepared(false);
        entries.clear();
        lastOfRow.clear();
        bytes = 0;
    }
}
