package io.splashdam.streams.engine.stores.typed;

import io.splashdam.streams.kstream.Windowed;
import io.splashdam.streams.processor.StateStore;
import io.splashdam.streams.state.KeyValueIterator;
import io.splashdam.streams.state.TimestampedWindowStore;
import io.splashdam.streams.state.ValueAndTimestamp;
import io.splashdam.streams.state.WindowStore;
import io.splashdam.streams.state.WindowStoreIterator;
import org.apache.kafka.common.utils.Bytes;
import org.jspecify.annotations.Nullable;

/** Serializes the entries of a window store. */
public class TypedWindowStore<K, V> extends TypedStore<K, V, WindowStore<Bytes, byte[]>> implements WindowStore<K, V> {
    private final boolean retainsDuplicates;

    private TypedWindowStore(WindowStore<Bytes, byte[]> bytes, StoreEntries<K, V> entries, boolean retainsDuplicates) {
        super(bytes, entries);
        this.retainsDuplicates = retainsDuplicates;
    }

    /** Wraps a store of bytes. */
    public static StateStore of(
            WindowStore<Bytes, byte[]> bytes, StoreEntries.StoreDescription store, boolean retainsDuplicates) {
        return store.isTimestamped()
                ? new Timestamped<>(bytes, new StoreEntries<>(store, bytes), retainsDuplicates)
                : new TypedWindowStore<>(bytes, new StoreEntries<>(store, bytes), retainsDuplicates);
    }

    @Override
    public StateStore withoutTimestamps() {
        return new TypedWindowStore<>(bytes, entries.withoutTimestamps(), retainsDuplicates);
    }

    @Override
    public void put(K key, @Nullable V value, long windowStartMs) {
        Bytes raw = entries.rawKey(key);
        byte[] stored = entries.rawValue(value);
        bytes.put(raw, stored, windowStartMs);
        if (stored != null || !retainsDuplicates) {
            entries.log(
                    ChangelogKeys.window(raw, windowStartMs, retainsDuplicates ? entries.nextSequence() : 0),
                    value,
                    stored);
        }
    }

    @Override
    public @Nullable V fetch(K key, long timeMs) {
        return entries.value(bytes.fetch(entries.rawKey(key), timeMs));
    }

    @Override
    public WindowStoreIterator<V> fetch(K key, long timeFromMs, long timeToMs) {
        return MappedIterator.ofStarts(bytes.fetch(entries.rawKey(key), timeFromMs, timeToMs), entries::value);
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> fetch(@Nullable K from, @Nullable K to, long timeFromMs, long timeToMs) {
        return typed(bytes.fetch(entries.rawBound(from), entries.rawBound(to), timeFromMs, timeToMs));
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> fetchAll(long timeFromMs, long timeToMs) {
        return typed(bytes.fetchAll(timeFromMs, timeToMs));
    }

    @Override
    public WindowStoreIterator<V> backwardFetch(K key, long timeFromMs, long timeToMs) {
        return MappedIterator.ofStarts(bytes.backwardFetch(entries.rawKey(key), timeFromMs, timeToMs), entries::value);
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> backwardFetch(
            @Nullable K from, @Nullable K to, long timeFromMs, long timeToMs) {
        return typed(bytes.backwardFetch(entries.rawBound(from), entries.rawBound(to), timeFromMs, timeToMs));
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> backwardFetchAll(long timeFromMs, long timeToMs) {
        return typed(bytes.backwardFetchAll(timeFromMs, timeToMs));
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> all() {
        return typed(bytes.all());
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> backwardAll() {
        return typed(bytes.backwardAll());
    }

    private KeyValueIterator<Windowed<K>, V> typed(KeyValueIterator<Windowed<Bytes>, byte[]> raw) {
        return new MappedIterator<>(raw, entries::windowed, entries::value);
    }

    private static final class Timestamped<K, V> extends TypedWindowStore<K, ValueAndTimestamp<V>>
            implements TimestampedWindowStore<K, V> {
        Timestamped(
                WindowStore<Bytes, byte[]> bytes,
                StoreEntries<K, ValueAndTimestamp<V>> entries,
                boolean retainsDuplicates) {
            super(bytes, entries, retainsDuplicates);
        }
    }
}
