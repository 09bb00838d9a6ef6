package io.splashdam.streams.engine.operator.table;

import io.splashdam.state.ByteSink;
import io.splashdam.state.StateCursor;
import io.splashdam.state.ValueFormat;
import io.splashdam.state.store.RawStore;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.OperatorContext;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.StoreValues;
import io.splashdam.streams.engine.time.HeldTimes;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Holds the changes that {@link Suppress} delays, ordered by buffer time and key. They are on the heap, and also in a
 * store, from which they are restored after a restart.
 *
 * <p>Owned by the task's thread. The operator shares it with those that read its table.
 */
final class SuppressionBuffer implements ValueFormat {
    private final RawStore store;
    private final Codec<?> keySerde;
    private final Codec<?> valueSerde;
    private final StoreValues values;
    private final TreeMap<BufferKey, Entry> byTime = new TreeMap<>();
    private final Map<ByteBuffer, Entry> byKey = new HashMap<>();
    private final ByteSink sink = new ByteSink(256);
    private long bytes;
    private boolean isRestored;

    /** Null until the oldest timestamp is needed. */
    private @Nullable HeldTimes times;

    /** The position of a change in the buffer. */
    // The array is compared by compareTo only.
    @SuppressWarnings("ArrayRecordComponent")
    record BufferKey(long timeMs, byte[] key) implements Comparable<BufferKey> {
        @Override
        public int compareTo(BufferKey other) {
            int order = Long.compare(timeMs, other.timeMs);
            return order != 0 ? order : Arrays.compareUnsigned(key, other.key);
        }
    }

    private static final class Entry {
        BufferedChange change;

        /** If this is not null, it has the old and the new value, and those of {@link #change} are outdated. */
        @Nullable
        Unwritten unwritten;

        Entry(BufferedChange change) {
            this.change = change;
        }
    }

    /** A change whose immutable values are serialized only for a commit or for its release (ADR 109). */
    private record Unwritten(BufferedChange change, Object old, Object value) {}

    private SuppressionBuffer(OperatorContext context, AggregateStore spec) {
        this.store = context.store(spec.name());
        context.setChangelogHeader(spec.name(), BufferedChange.VERSION);
        this.keySerde = context.keyCodec(spec.name(), spec.keySerde());
        this.valueSerde = context.valueCodec(spec.name(), spec.valueSerde());
        this.values = new StoreValues(store, valueSerde);
    }

    /** Returns the task's buffer for a store. */
    static SuppressionBuffer of(OperatorContext context, AggregateStore spec) {
        return context.shared("buffer of " + spec.name(), () -> new SuppressionBuffer(context, spec));
    }

    /** Restores the changes that were held when an earlier run ended. Must be called before each use. */
    void restore() {
        if (isRestored) {
            return;
        }
        isRestored = true;
        try (StateCursor cursor = store.all()) {
            while (cursor.next()) {
                index(cursor.key(), BufferedChange.read(cursor.value(), store.name()));
            }
        }
    }

    Codec<?> keySerde() {
        return keySerde;
    }

    Codec<?> valueSerde() {
        return valueSerde;
    }

    /** Returns the bytes of a key, which must not be null. */
    byte[] keyBytes(Field key) {
        return key.toArray(keySerde, sink);
    }

    byte @Nullable [] valueBytes(@Nullable Field value) {
        return value == null || value.isNull() ? null : value.toArray(valueSerde, sink);
    }

    /** Returns the change of a key. Its old and its new value may be outdated. */
    @Nullable
    BufferedChange get(byte[] key) {
        Entry entry = byKey.get(ByteBuffer.wrap(key));
        return entry == null ? null : entry.change;
    }

    /** Adds a change. If it replaces one, both must have the same buffer time. */
    void put(byte[] key, BufferedChange change) {
        index(key, change);
        sink.clear();
        change.write(sink);
        store.put(key, Arrays.copyOf(sink.array(), sink.size()));
    }

    /** Returns the object of a value if it can stand for the bytes, and otherwise null. */
    @Nullable
    Object keptObject(@Nullable Field value) {
        Object object = value == null || value.length() >= 0 ? null : value.object();
        return object != null && values.keepsObjects() && valueSerde.canKeep(object) ? object : null;
    }

    /** Adds a change with other values, which {@link #keptObject} has returned. {@link #bytes} counts those of the change. */
    void put(byte[] key, BufferedChange change, Object old, Object value) {
        Unwritten unwritten = new Unwritten(change, old, value);
        index(key, change).unwritten = unwritten;
        int slot = store.slot(key, 0, key.length);
        store.load();
        store.putObject(slot, change.timestampMs(), unwritten, this);
    }

    /** Queries call this method on their own threads. */
    @Override
    public void write(Object unwritten, ByteSink into) {
        serialized((Unwritten) unwritten).write(into);
    }

    @Override
    public Object read(byte[] from, int at, int length) {
        throw new IllegalStateException(
                "Expected " + store.name() + " to be read as bytes, but an object was requested");
    }

    private BufferedChange serialized(Unwritten unwritten) {
        BufferedChange change = unwritten.change;
        return new BufferedChange(
                change.bufferTimeMs(),
                change.timestampMs(),
                change.source(),
                change.headers(),
                change.prior(),
                bytesOf(unwritten.old),
                bytesOf(unwritten.value));
    }

    private byte[] bytesOf(Object kept) {
        ByteSink buffer = new ByteSink(64);
        values.write(kept, buffer);
        return Arrays.copyOf(buffer.array(), buffer.size());
    }

    private Entry index(byte[] key, BufferedChange change) {
        Entry entry = byKey.get(ByteBuffer.wrap(key));
        BufferedChange replaced = entry == null ? null : entry.change;
        if (entry == null) {
            entry = new Entry(change);
            byKey.put(ByteBuffer.wrap(key), entry);
            byTime.put(new BufferKey(change.bufferTimeMs(), key), entry);
        }
        entry.change = change;
        entry.unwritten = null;
        bytes += change.bytes() + (replaced == null ? key.length : -replaced.bytes());
        if (times != null) {
            times.add(change.timestampMs());
            if (replaced != null) {
                times.remove(replaced.timestampMs());
            }
        }
        return entry;
    }

    /** Returns the oldest timestamp of the changes, or {@link HeldTimes#NOTHING}. */
    long oldestMs() {
        if (times == null) {
            restore();
            // The limits of the buffer apply.
            times = new HeldTimes(Integer.MAX_VALUE);
            for (Entry entry : byKey.values()) {
                times.add(entry.change.timestampMs());
            }
        }
        return times.oldestMs();
    }

    /** Returns the change that has waited longest. The buffer must not be empty. */
    Map.Entry<BufferKey, BufferedChange> first() {
        Entry first = byTime.firstEntry().getValue();
        return Map.entry(byTime.firstKey(), first.unwritten == null ? first.change : serialized(first.unwritten));
    }

    /** Returns the earliest buffer time. The buffer must not be empty. */
    long firstTimeMs() {
        return byTime.firstKey().timeMs();
    }

    void removeFirst() {
        Map.Entry<BufferKey, Entry> first = byTime.pollFirstEntry();
        byte[] key = first.getKey().key();
        byKey.remove(ByteBuffer.wrap(key));
        bytes -= key.length + first.getValue().change.bytes();
        store.delete(key);
        if (times != null) {
            times.remove(first.getValue().change.timestampMs());
        }
    }

    /** Returns the latest buffer time. The buffer must not be empty. */
    long lastTimeMs() {
        return byTime.lastKey().timeMs();
    }

    int count() {
        return byKey.size();
    }

    long bytes() {
        return bytes;
    }
}
