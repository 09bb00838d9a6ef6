package io.splashdam.streams.engine.operator.table;

import io.splashdam.state.ByteSink;
import io.splashdam.state.StateCursor;
import io.splashdam.state.store.RawStore;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.OperatorContext;
import io.splashdam.streams.engine.serde.Codec;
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
final class SuppressionBuffer {
    private final RawStore store;
    private final Codec<?> keySerde;
    private final Codec<?> valueSerde;
    private final TreeMap<BufferKey, BufferedChange> byTime = new TreeMap<>();
    private final Map<ByteBuffer, BufferedChange> byKey = new HashMap<>();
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

    private SuppressionBuffer(OperatorContext context, AggregateStore spec) {
        this.store = context.store(spec.name());
        context.setChangelogHeader(spec.name(), BufferedChange.VERSION);
        this.keySerde = context.keyCodec(spec.name(), spec.keySerde());
        this.valueSerde = context.valueCodec(spec.name(), spec.valueSerde());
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

    @Nullable
    BufferedChange get(byte[] key) {
        return byKey.get(ByteBuffer.wrap(key));
    }

    /** Adds a change. If it replaces one, both must have the same buffer time. */
    void put(byte[] key, BufferedChange change) {
        index(key, change);
        sink.clear();
        change.write(sink);
        store.put(key, Arrays.copyOf(sink.array(), sink.size()));
    }

    private void index(byte[] key, BufferedChange change) {
        byTime.put(new BufferKey(change.bufferTimeMs(), key), change);
        BufferedChange replaced = byKey.put(ByteBuffer.wrap(key), change);
        bytes += change.bytes() + (replaced == null ? key.length : -replaced.bytes());
        if (times != null) {
            times.add(change.timestampMs());
            if (replaced != null) {
                times.remove(replaced.timestampMs());
            }
        }
    }

    /** Returns the oldest timestamp of the changes, or {@link HeldTimes#NOTHING}. */
    long oldestMs() {
        if (times == null) {
            restore();
            // The limits of the buffer apply.
            times = new HeldTimes(Integer.MAX_VALUE);
            for (BufferedChange change : byKey.values()) {
                times.add(change.timestampMs());
            }
        }
        return times.oldestMs();
    }

    /** Returns the change that has waited longest. The buffer must not be empty. */
    Map.Entry<BufferKey, BufferedChange> first() {
        return byTime.firstEntry();
    }

    void removeFirst() {
        Map.Entry<BufferKey, BufferedChange> first = byTime.pollFirstEntry();
        byte[] key = first.getKey().key();
        byKey.remove(ByteBuffer.wrap(key));
        bytes -= key.length + first.getValue().bytes();
        store.delete(key);
        if (times != null) {
            times.remove(first.getValue().timestampMs());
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
