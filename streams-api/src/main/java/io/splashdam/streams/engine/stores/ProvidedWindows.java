package io.splashdam.streams.engine.stores;

import io.splashdam.streams.engine.stores.typed.MappedIterator;
import io.splashdam.streams.kstream.Windowed;
import io.splashdam.streams.state.KeyValueIterator;
import io.splashdam.streams.state.ReadOnlyWindowStore;
import io.splashdam.streams.state.WindowStoreIterator;
import java.time.Instant;
import org.apache.kafka.common.IsolationLevel;
import org.jspecify.annotations.Nullable;

/** Reads all partitions of a window store that a provider finds. Thread-safe if they are. */
public record ProvidedWindows<K, V>(ProvidedStores stores) implements ReadOnlyWindowStore<K, V> {
    @Override
    public @Nullable V fetch(K key, long timeMs) {
        return stores.first(key, (ReadOnlyWindowStore<K, V> store) -> store.fetch(key, timeMs));
    }

    @Override
    public WindowStoreIterator<V> fetch(K key, Instant timeFrom, Instant timeTo) {
        return MappedIterator.ofStarts(
                stores.entries(key, (ReadOnlyWindowStore<K, V> store) -> store.fetch(key, timeFrom, timeTo)),
                value -> value);
    }

    @Override
    public WindowStoreIterator<V> backwardFetch(K key, Instant timeFrom, Instant timeTo) {
        return MappedIterator.ofStarts(
                stores.entries(key, (ReadOnlyWindowStore<K, V> store) -> store.backwardFetch(key, timeFrom, timeTo)),
                value -> value);
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> fetch(@Nullable K from, @Nullable K to, Instant timeFrom, Instant timeTo) {
        return stores.entries((ReadOnlyWindowStore<K, V> store) -> store.fetch(from, to, timeFrom, timeTo));
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> backwardFetch(
            @Nullable K from, @Nullable K to, Instant timeFrom, Instant timeTo) {
        return stores.entries((ReadOnlyWindowStore<K, V> store) -> store.backwardFetch(from, to, timeFrom, timeTo));
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> fetchAll(Instant timeFrom, Instant timeTo) {
        return stores.entries((ReadOnlyWindowStore<K, V> store) -> store.fetchAll(timeFrom, timeTo));
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> backwardFetchAll(Instant timeFrom, Instant timeTo) {
        return stores.entries((ReadOnlyWindowStore<K, V> store) -> store.backwardFetchAll(timeFrom, timeTo));
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> all() {
        return stores.entries((ReadOnlyWindowStore<K, V> store) -> store.all());
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> backwardAll() {
        return stores.entries((ReadOnlyWindowStore<K, V> store) -> store.backwardAll());
    }

    @Override
    public ReadOnlyWindowStore<K, V> readOnly(IsolationLevel isolationLevel) {
        return new ProvidedWindows<>(stores.readOnly(isolationLevel));
    }
}
