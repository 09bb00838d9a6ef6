package io.splashdam.streams.engine.stores;

import io.splashdam.streams.state.KeyValueIterator;
import io.splashdam.streams.state.ReadOnlyKeyValueStore;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.serialization.Serializer;
import org.jspecify.annotations.Nullable;

/** Reads all partitions of a key-value store that a provider finds. Thread-safe if they are. */
public record ProvidedKeyValues<K, V>(ProvidedStores stores) implements ReadOnlyKeyValueStore<K, V> {
    @Override
    public @Nullable V get(K key) {
        return stores.first(key, (ReadOnlyKeyValueStore<K, V> store) -> store.get(key));
    }

    @Override
    public KeyValueIterator<K, V> range(@Nullable K from, @Nullable K to) {
        return stores.entries((ReadOnlyKeyValueStore<K, V> store) -> store.range(from, to));
    }

    @Override
    public KeyValueIterator<K, V> reverseRange(@Nullable K from, @Nullable K to) {
        return stores.entries((ReadOnlyKeyValueStore<K, V> store) -> store.reverseRange(from, to));
    }

    @Override
    public KeyValueIterator<K, V> all() {
        return stores.entries((ReadOnlyKeyValueStore<K, V> store) -> store.all());
    }

    @Override
    public KeyValueIterator<K, V> reverseAll() {
        return stores.entries((ReadOnlyKeyValueStore<K, V> store) -> store.reverseAll());
    }

    @Override
    public <PS extends Serializer<P>, P> KeyValueIterator<K, V> prefixScan(P prefix, PS serializer) {
        return stores.entries((ReadOnlyKeyValueStore<K, V> store) -> store.prefixScan(prefix, serializer));
    }

    @Override
    public long approximateNumEntries() {
        return stores.partitions().get().stream()
                .mapToLong(store ->
                        stores.<ReadOnlyKeyValueStore<?, ?>>isolated(store).approximateNumEntries())
                .sum();
    }

    @Override
    public ReadOnlyKeyValueStore<K, V> readOnly(IsolationLevel isolationLevel) {
        return new ProvidedKeyValues<>(stores.readOnly(isolationLevel));
    }
}
