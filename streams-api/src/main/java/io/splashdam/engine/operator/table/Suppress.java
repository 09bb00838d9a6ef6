package io.splashdam.engine.operator.table;

import io.splashdam.engine.operator.Column;
import io.splashdam.engine.operator.Operator;
import io.splashdam.engine.operator.OperatorContext;
import io.splashdam.engine.operator.OperatorFactory;
import io.splashdam.engine.operator.OperatorFailure;
import io.splashdam.engine.operator.Output;
import io.splashdam.engine.operator.RecordBatch;
import io.splashdam.engine.operator.StoredRow;
import io.splashdam.engine.operator.TaskProgress;
import io.splashdam.engine.serde.Codec;
import io.splashdam.state.ByteSink;
import io.splashdam.state.KeyValueStore;
import io.splashdam.state.StateCursor;
import io.splashdam.streams.kstream.Windowed;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/**
 * Delays the changes of a table and forwards only the last change of each key (KIP-328). A change is forwarded when
 * stream time has passed it by {@link SuppressConfig#waitMs}. The held changes are on the heap, limited by {@link
 * SuppressConfig#maxRecords} and {@link SuppressConfig#maxBytes}, and also in a store, from which they are restored after a restart.
 *
 * <pre>
 *   value in the store   due:8  time:8  headers  old value  new value
 *   headers              count:4 ( name value )*
 *   name, values         length:4 bytes; the length is -1 for null
 * </pre>
 *
 * <p>Owned by the task's thread. A key keeps its due time when its value changes again.
 */
public final class Suppress implements Operator {
    private final Output output;
    private final String name;
    private final SuppressConfig plan;
    private final TaskProgress taskProgress;
    private final KeyValueStore store;
    private final Codec<?> keySerde;
    private final Codec<?> valueSerde;
    private final TreeMap<BufferKey, BufferedChange> held = new TreeMap<>();
    private final Map<ByteBuffer, BufferKey> dueOfKey = new HashMap<>();
    private final ByteSink key = new ByteSink(64);
    private final ByteSink value = new ByteSink(256);
    private final RecordBatch out = new RecordBatch();
    private long heldBytes;
    private long streamTimeMs = TaskProgress.NONE;
    private boolean isRestored;

    /**
     * Specifies how long changes are held, and how many.
     *
     * @param isByWindow true if the wait begins at the end of a change's window, false if it begins at its timestamp
     * @param waitMs how far stream time must have advanced since then, in milliseconds
     * @param maxRecords the maximum number of held keys
     * @param maxBytes the approximate maximum size of the held changes
     * @param isShutDownWhenFull true if the application stops when a limit is exceeded, false if the oldest changes are
     *     forwarded early
     * @param isDeletionDropped true if a key whose last change is a deletion is not forwarded
     */
    public record SuppressConfig(
            boolean isByWindow,
            long waitMs,
            long maxRecords,
            long maxBytes,
            boolean isShutDownWhenFull,
            boolean isDeletionDropped) {}

    private record BufferKey(long timeMs, byte[] key) implements Comparable<BufferKey> {
        @Override
        public int compareTo(BufferKey other) {
            int byTime = Long.compare(timeMs, other.timeMs);
            return byTime != 0 ? byTime : Arrays.compareUnsigned(key, other.key);
        }
    }

    private record BufferedChange(
            long timestampMs, List<Header> headers, byte @Nullable [] before, byte @Nullable [] value, long bytes) {}

    private Suppress(
            OperatorContext context,
            String store,
            @Nullable Serde<?> keySerde,
            @Nullable Serde<?> valueSerde,
            SuppressConfig plan) {
        this.output = context.output();
        this.name = context.name();
        this.plan = plan;
        this.taskProgress = context.progress();
        this.store = context.store(store);
        this.keySerde = context.keyCodec(store, keySerde);
        this.valueSerde = context.valueCodec(store, valueSerde);
        clear();
    }

    /**
     * Returns a factory for an operator that keeps the held changes in {@code store}. If a serde is null, the
     * application's default is used.
     */
    public static OperatorFactory of(
            String store, @Nullable Serde<?> keySerde, @Nullable Serde<?> valueSerde, SuppressConfig plan) {
        return context -> new Suppress(context, store, keySerde, valueSerde, plan);
    }

    @Override
    public void process(RecordBatch in) {
        restore();
        for (int row = 0; row < in.count(); row++) {
            in.currentRow(row);
            streamTimeMs = taskProgress.streamTimeAfter(streamTimeMs, in.timestampMs(row));
            hold(in, row);
            release();
        }
        output.forward(out);
        clear();
    }

    @Override
    public boolean onWatermark(long watermarkMs) {
        restore();
        streamTimeMs = Math.max(streamTimeMs, watermarkMs);
        int held = this.held.size();
        release();
        output.forward(out);
        clear();
        return this.held.size() < held;
    }

    @Override
    public boolean endInput() {
        restore();
        return !held.isEmpty() && onWatermark(held.lastKey().timeMs() + plan.waitMs());
    }

    private void clear() {
        out.clear();
        out.keys().serde(keySerde);
        out.values().serde(valueSerde);
        out.beginOldValues().serde(valueSerde);
    }

    private void hold(RecordBatch in, int row) {
        key.clear();
        in.keys().serialize(row, keySerde, key);
        byte[] keyBytes = Arrays.copyOf(key.array(), key.size());
        BufferKey due = dueOfKey.get(ByteBuffer.wrap(keyBytes));
        if (due == null) {
            due = new BufferKey(timeMs(in, row), keyBytes);
            dueOfKey.put(ByteBuffer.wrap(keyBytes), due);
        }
        byte[] before = bytes(in.oldValues(), row);
        byte[] now = bytes(in.values(), row);
        put(due, in.timestampMs(row), in.headers(row), before, now);
        write(due, in.timestampMs(row), in.headers(row), before, now);
    }

    private long timeMs(RecordBatch in, int row) {
        if (!plan.isByWindow()) {
            return in.timestampMs(row);
        }
        if (in.keys().get(row) instanceof Windowed<?> windowed) {
            return windowed.window().end();
        }
        throw new IllegalStateException(
                "Expected a windowed key, but found " + in.keys().get(row));
    }

    private byte @Nullable [] bytes(@Nullable Column of, int row) {
        if (of == null || of.isNull(row)) {
            return null;
        }
        value.clear();
        of.serialize(row, valueSerde, value);
        return Arrays.copyOf(value.array(), value.size());
    }

    private void put(
            BufferKey due, long timestampMs, List<Header> headers, byte @Nullable [] before, byte @Nullable [] now) {
        long bytes = due.key().length
                + 2L * Long.BYTES
                + (before == null ? 0 : before.length)
                + (now == null ? 0 : now.length);
        for (Header header : headers) {
            byte[] content = header.value();
            bytes += header.key().length() + (content == null ? 0 : content.length);
        }
        BufferedChange replaced = held.put(due, new BufferedChange(timestampMs, headers, before, now, bytes));
        heldBytes += bytes - (replaced == null ? 0 : replaced.bytes());
    }

    private void write(
            BufferKey due, long timestampMs, List<Header> headers, byte @Nullable [] before, byte @Nullable [] now) {
        value.clear();
        value.writeLong(due.timeMs());
        value.writeLong(timestampMs);
        StoredRow.writeHeaders(headers, value);
        StoredRow.writeSized(before, value);
        StoredRow.writeSized(now, value);
        store.put(due.key(), Arrays.copyOf(value.array(), value.size()));
    }

    /** Restores the changes that were held when an earlier run ended. */
    private void restore() {
        if (isRestored) {
            return;
        }
        isRestored = true;
        try (StateCursor cursor = store.all()) {
            while (cursor.next()) {
                ByteBuffer stored = ByteBuffer.wrap(cursor.value());
                BufferKey due = new BufferKey(stored.getLong(), cursor.key());
                long timestampMs = stored.getLong();
                List<Header> headers = StoredRow.readHeaders(stored);
                dueOfKey.put(ByteBuffer.wrap(due.key()), due);
                put(due, timestampMs, headers, StoredRow.readSized(stored), StoredRow.readSized(stored));
            }
        }
    }

    private void release() {
        while (!held.isEmpty() && held.firstKey().timeMs() <= streamTimeMs - plan.waitMs()) {
            releaseFirst();
        }
        if (isOverfull() && plan.isShutDownWhenFull()) {
            throw new IllegalStateException(name + " holds " + held.size() + " records (" + heldBytes
                    + " bytes), but may hold at most " + plan.maxRecords() + " records and " + plan.maxBytes()
                    + " bytes; pass a larger BufferConfig to suppress(), or use emitEarlyWhenFull()");
        }
        while (isOverfull()) {
            releaseFirst();
        }
    }

    private boolean isOverfull() {
        return held.size() > plan.maxRecords() || heldBytes > plan.maxBytes();
    }

    private void releaseFirst() {
        Map.Entry<BufferKey, BufferedChange> first = held.pollFirstEntry();
        BufferKey due = first.getKey();
        BufferedChange change = first.getValue();
        dueOfKey.remove(ByteBuffer.wrap(due.key()));
        heldBytes -= change.bytes();
        store.delete(due.key());
        if (change.value() != null || !plan.isDeletionDropped()) {
            out.keys().addBytes(due.key(), 0, due.key().length);
            out.values().addBytesOrNull(change.value());
            Column old = out.oldValues();
            if (old != null) {
                old.addBytesOrNull(change.before());
            }
            out.endRow(change.timestampMs(), OperatorFailure.NO_ORIGIN);
            out.setLastHeaders(change.headers());
            if (out.isFull()) {
                output.forward(out);
                clear();
            }
        }
    }
}
