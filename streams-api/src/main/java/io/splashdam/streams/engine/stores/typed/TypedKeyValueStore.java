package io.splashdam.streams.engine.stores.typed;

import io.splashdam.streams.KeyValue;
import io.splashdam.streams.processor.StateStore;
import io.splashdam.streams.processor.StateStoreContext;
import io.splashdam.streams.state.KeyValueIterator;
import io.splashdam.streams.state.KeyValueStore;
import io.splashdam.streams.state.TimestampedKeyValueStore;
import io.splashdam.streams.state.ValueAndTimestamp;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.common.utils.Bytes;
import org.jspecify.annotations.Nullable;

/** Serializes the entries of a key-value store. */
// The keys of entries are never null.
@SuppressWarnings("NullAway")
public class TypedKeyValueStore<K, V> extends TypedStore<K, V, KeyValueStore<Bytes, byte[]>>
        implements KeyValueStore<K, V> {
    private TypedKeyValueStore(KeyValueStore<Bytes, byte[]> bytes, StoreEntries<K, V> entries) {
        super(bytes, entries);
    }

    /** Wraps a store of bytes. */
    public static StateStore of(KeyValueStore<Bytes, byte[]> bytes, StoreEntries.StoreDescription store) {
        return store.isTimestamped()
                ? new Timestamped<>(bytes, new StoreEntries<>(store, bytes))
                : new TypedKeyValueStore<>(bytes, new StoreEntries<>(store, bytes));
    }

    @Override
    public StateStore withoutTimestamps() {
        return new TypedKeyValueStore<>(bytes, entries.withoutTimestamps());
    }

    @Override
    public void init(StateStoreContext stateStoreContext, StateStore root) {
        super.init(stateStoreContext, root);
        if (bytes instanceof EvictingStore evicting) {
            evicting.setEvictionListener(key -> entries.log(key.get(), null, null));
        }
    }

    @Override
    public @Nullable V get(K key) {
        return entries.value(bytes.get(entries.rawKey(key)));
    }

    @Override
    public void put(K key, @Nullable V value) {
        Bytes raw = entries.rawKey(key);
        byte[] stored = entries.rawValue(value);
        bytes.put(raw, stored);
        entries.log(raw.get(), value, stored);
    }

    @Override
    public @Nullable V putIfAbsent(K key, V value) {
        Bytes raw = entries.rawKey(key);
        byte[] stored = entries.rawValue(value);
        byte[] present = stored == null ? bytes.get(raw) : bytes.putIfAbsent(raw, stored);
        if (present == null) {
            entries.log(raw.get(), value, stored);
        }
        return entries.value(present);
    }

    @Override
    public void putAll(List<KeyValue<K, V>> added) {
        List<KeyValue<Bytes, byte[]>> raw = added.stream()
                .map(entry -> KeyValue.<Bytes, byte[]>pair(entries.rawKey(entry.key), entries.rawValue(entry.value)))
                .toList();
        bytes.putAll(raw);
        for (int i = 0; i < raw.size(); i++) {
            entries.log(raw.get(i).key.get(), added.get(i).value, raw.get(i).value);
        }
    }

    @Override
    public @Nullable V delete(K key) {
        Bytes raw = entries.rawKey(key);
        byte[] present = bytes.delete(raw);
        entries.log(raw.get(), null, null);
        return entries.value(present);
    }

    @Override
    public KeyValueIterator<K, V> range(@Nullable K from, @Nullable K to) {
        return typed(bytes.range(entries.rawBound(from), entries.rawBound(to)));
    }

    @Override
    public KeyValueIterator<K, V> reverseRange(@Nullable K from, @Nullable K to) {
        return typed(bytes.reverseRange(entries.rawBound(from), entries.rawBound(to)));
    }

    @Override
    public KeyValueIterator<K, V> all() {
        return typed(bytes.all());
    }

    @Override
    public KeyValueIterator<K, V> reverseAll() {
        return typed(bytes.reverseAll());
    }

    @Override
    public <PS extends Serializer<P>, P> KeyValueIterator<K, V> prefixScan(P prefix, PS serializer) {
        return typed(bytes.prefixScan(Objects.requireNonNull(prefix, "prefix cannot be null"), serializer));
    }

    @Override
    public long approximateNumEntries() {
        return bytes.approximateNumEntries();
    }

    private KeyValueIterator<K, V> typed(KeyValueIterator<Bytes, byte[]> raw) {
        return new MappedIterator<>(raw, entries::key, entries::value);
    }

    private static final class Timestamped<K, V> extends TypedKeyValueStore<K, ValueAndTimestamp<V>>
            implements TimestampedKeyValueStore<K, V> {
        Timestamped(KeyValueStore<Bytes, byte[]> bytes, StoreEntries<K, ValueAndTimestamp<V>> entries) {
            super(bytes, entries);
        }
    }
}
