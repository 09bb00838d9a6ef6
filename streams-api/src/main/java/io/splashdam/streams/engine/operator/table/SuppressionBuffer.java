package io.splashdam.streams.engine.operator.table;

import io.splashdam.state.ByteSink;
import io.splashdam.state.StateCursor;
import io.splashdam.state.StoreType;
import io.splashdam.state.ValueFormat;
import io.splashdam.state.store.RawStore;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.OperatorContext;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.StoreValues;
import io.splashdam.streams.engine.stores.own.KeysByTime;
import io.splashdam.streams.engine.watermark.HeldTimes;
import java.io.File;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Holds the changes that {@link Suppress} delays, ordered by buffer time and key. The store has all changes by their keys.
 * The heap has the recent ones too, and the order is in {@link KeysByTime}, which is built again after a restart
 * (docs/internals/design/operators.md).
 *
 * <p>Owned by the task's thread. The operator shares it with those that read its table.
 */
final class SuppressionBuffer implements ValueFormat, AutoCloseable {
    /** The least heap for the recent changes, and likewise for the order. */
    private static final long MIN_HEAP_BYTES = 1 << 20;

    /** The heap that a recent change needs apart from its bytes. */
    private static final int ENTRY_OVERHEAD_BYTES = 300;

    /** {@link #oldestMs} is exact up to this number of different timestamps. */
    static final int MAX_TIME_RANGES = 4096;

    private final RawStore store;
    private final Codec<?> keySerde;
    private final Codec<?> valueSerde;
    private final StoreValues values;
    private final long maxHeapBytes;
    private final KeysByTime order;
    private final Map<ByteBuffer, Entry> recent = new LinkedHashMap<>();
    private final ByteSink sink = new ByteSink(256);
    private long recentBytes;
    private long count;
    private long deletions;
    private long bytes;
    private long lastTimeMs;
    private boolean isRestored;

    /** Null until the oldest timestamp is needed. */
    private @Nullable HeldTimes times;

    private static final class Entry {
        BufferedChange change;

        /** If this is not null, it has the old and the new value, and those of {@link #change} are outdated. */
        @Nullable
        Unwritten unwritten;

        Entry(BufferedChange change) {
            this.change = change;
        }

        boolean isDeletion() {
            return unwritten == null && change.value() == null;
        }
    }

    /**
     * A change whose immutable values are serialized only for a commit or for its release
     * (docs/internals/design/serialization.md).
     */
    private record Unwritten(BufferedChange change, Object old, Object value) {}

    /**
     * @param maxHeapBytes limits the recent changes, and likewise the order
     * @param orderFile returns the name of the temporary file for the order
     */
    SuppressionBuffer(
            RawStore store, Codec<?> keySerde, Codec<?> valueSerde, long maxHeapBytes, Supplier<File> orderFile) {
        this.store = store;
        this.keySerde = keySerde;
        this.valueSerde = valueSerde;
        this.values = new StoreValues(store, valueSerde);
        this.maxHeapBytes = maxHeapBytes;
        this.order = new KeysByTime(maxHeapBytes, orderFile);
    }

    /** Returns the task's buffer for a store. */
    static SuppressionBuffer of(OperatorContext context, AggregateStore spec) {
        return context.shared("buffer of " + spec.name(), () -> create(context, spec));
    }

    private static SuppressionBuffer create(OperatorContext context, AggregateStore spec) {
        RawStore store = context.store(spec.name());
        context.setChangelogHeader(spec.name(), BufferedChange.VERSION);
        boolean isOnDisk = store.spec().type() == StoreType.BuiltIn.PERSISTENT;
        return new SuppressionBuffer(
                store,
                context.keyCodec(spec.name(), spec.keySerde()),
                context.valueCodec(spec.name(), spec.valueSerde()),
                isOnDisk ? Math.max(MIN_HEAP_BYTES, store.maxUncommittedBytes()) : Long.MAX_VALUE,
                () -> new File(context.stateDir() + "." + spec.name() + ".order"));
    }

    /** Finds the changes that were held when an earlier run ended. Must be called before each use. */
    void restore() {
        if (!isRestored) {
            isRestored = true;
            forEachStored(this::index);
        }
    }

    private void forEachStored(BiConsumer<byte[], BufferedChange> action) {
        try (StateCursor cursor = store.all()) {
            while (cursor.next()) {
                action.accept(cursor.key(), BufferedChange.read(cursor.value(), store.name()));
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
        Entry entry = find(key);
        return entry == null ? null : entry.change;
    }

    private @Nullable Entry find(byte[] key) {
        Entry entry = recent.get(ByteBuffer.wrap(key));
        if (entry != null || recent.size() == count) {
            return entry;
        }
        byte[] stored = store.get(key);
        return stored == null ? null : addRecent(key, BufferedChange.read(stored, store.name()));
    }

    private Entry held(byte[] key) {
        Entry entry = find(key);
        if (entry == null) {
            throw new IllegalStateException("Expected a held change in " + store.name() + ", but its key is missing");
        }
        return entry;
    }

    /** Adds the change of a key that has none. */
    void add(byte[] key, BufferedChange change) {
        index(key, change);
        store.putNew(key, toBytes(change));
    }

    /** Replaces the change of a key by one with the same buffer time. */
    void replace(byte[] key, BufferedChange change) {
        update(key, change, null);
        store.put(key, toBytes(change));
        evict();
    }

    private byte[] toBytes(BufferedChange change) {
        sink.clear();
        change.write(sink);
        return Arrays.copyOf(sink.array(), sink.size());
    }

    /** Returns the object of a value if it can stand for the bytes, and otherwise null. */
    @Nullable
    Object keptObject(@Nullable Field value) {
        Object object = value == null || value.length() >= 0 ? null : value.object();
        return object != null && values.keepsObjects() && valueSerde.canKeep(object) ? object : null;
    }

    /**
     * Replaces a change by one with other values, which {@link #keptObject} has returned. {@link #bytes} counts those of
     * the change.
     */
    void replace(byte[] key, BufferedChange change, Object old, Object value) {
        Unwritten unwritten = new Unwritten(change, old, value);
        update(key, change, unwritten);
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

    private void index(byte[] key, BufferedChange change) {
        order.add(change.bufferTimeMs(), key);
        lastTimeMs = count == 0 ? change.bufferTimeMs() : Math.max(lastTimeMs, change.bufferTimeMs());
        count++;
        deletions += change.value() == null ? 1 : 0;
        bytes += key.length + change.bytes();
        if (times != null) {
            times.add(change.timestampMs());
        }
        addRecent(key, change);
    }

    private Entry addRecent(byte[] key, BufferedChange change) {
        Entry entry = new Entry(change);
        recent.put(ByteBuffer.wrap(key), entry);
        recentBytes += heapBytes(key, change);
        evict();
        return entry;
    }

    private static long heapBytes(byte[] key, BufferedChange change) {
        return ENTRY_OVERHEAD_BYTES + key.length + change.bytes();
    }

    /** Removes the changes that have been on the heap longest. The newest one stays, because the caller needs it. */
    private void evict() {
        while (recentBytes > maxHeapBytes && recent.size() > 1) {
            Iterator<Map.Entry<ByteBuffer, Entry>> entries = recent.entrySet().iterator();
            Map.Entry<ByteBuffer, Entry> eldest = entries.next();
            Entry entry = eldest.getValue();
            recentBytes -= heapBytes(eldest.getKey().array(), entry.change);
            // The store will return the current values, whose size may differ.
            bytes += current(entry).bytes() - entry.change.bytes();
            entries.remove();
        }
    }

    private BufferedChange current(Entry entry) {
        return entry.unwritten == null ? entry.change : serialized(entry.unwritten);
    }

    private void update(byte[] key, BufferedChange change, @Nullable Unwritten unwritten) {
        Entry entry = held(key);
        long addedBytes = change.bytes() - entry.change.bytes();
        bytes += addedBytes;
        recentBytes += addedBytes;
        if (times != null) {
            times.add(change.timestampMs());
            times.remove(entry.change.timestampMs());
        }
        deletions -= entry.isDeletion() ? 1 : 0;
        entry.change = change;
        entry.unwritten = unwritten;
        deletions += entry.isDeletion() ? 1 : 0;
    }

    /** Returns a time that is not after the timestamp of any change, or {@link HeldTimes#NOTHING}. */
    long oldestMs() {
        if (times == null) {
            HeldTimes found = new HeldTimes(MAX_TIME_RANGES);
            times = found;
            if (isRestored) {
                forEachStored((key, change) -> found.add(change.timestampMs()));
            } else {
                restore();
            }
            return found.oldestMs();
        }
        return times.oldestMs();
    }

    /** Returns the key and the change that have waited longest. The buffer must not be empty. */
    Map.Entry<byte[], BufferedChange> first() {
        byte[] key = order.first().key();
        return Map.entry(key, current(held(key)));
    }

    /** Returns the earliest buffer time. The buffer must not be empty. */
    long firstTimeMs() {
        return order.first().timeMs();
    }

    void removeFirst() {
        byte[] key = order.first().key();
        Entry entry = held(key);
        BufferedChange change = entry.change;
        order.removeFirst();
        recent.remove(ByteBuffer.wrap(key));
        recentBytes -= heapBytes(key, change);
        count--;
        deletions -= entry.isDeletion() ? 1 : 0;
        bytes -= key.length + change.bytes();
        store.delete(key);
        if (times != null) {
            times.remove(change.timestampMs());
        }
    }

    /** Returns the latest buffer time. The buffer must not be empty. */
    long lastTimeMs() {
        return lastTimeMs;
    }

    long count() {
        return count;
    }

    boolean hasDeletions() {
        return deletions > 0;
    }

    /** Passes the changes that are no deletions in the order of their keys, until the action returns false. */
    void forEachValue(Predicate<BufferedChange> action) {
        try (StateCursor cursor = store.all()) {
            boolean wantsMore = true;
            while (wantsMore && cursor.next()) {
                BufferedChange change = BufferedChange.read(cursor.value(), store.name());
                wantsMore = change.value() == null || action.test(change);
            }
        }
    }

    long bytes() {
        return bytes;
    }

    @Override
    public void close() {
        order.close();
    }
}
