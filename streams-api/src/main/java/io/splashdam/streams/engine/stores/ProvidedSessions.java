package io.splashdam.streams.engine.stores;

import io.splashdam.streams.kstream.Windowed;
import io.splashdam.streams.state.KeyValueIterator;
import io.splashdam.streams.state.ReadOnlySessionStore;
import org.apache.kafka.common.IsolationLevel;
import org.jspecify.annotations.Nullable;

/** Reads all partitions of a session store that a provider finds. Thread-safe if they are. */
public record ProvidedSessions<K, V>(ProvidedStores stores) implements ReadOnlySessionStore<K, V> {
    @Override
    public @Nullable V fetchSession(K key, long startMs, long endMs) {
        return stores.first(key, (ReadOnlySessionStore<K, V> store) -> store.fetchSession(key, startMs, endMs));
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> fetch(K key) {
        return stores.entries(key, (ReadOnlySessionStore<K, V> store) -> store.fetch(key));
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> fetch(@Nullable K from, @Nullable K to) {
        return stores.entries((ReadOnlySessionStore<K, V> store) -> store.fetch(from, to));
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> backwardFetch(K key) {
        return stores.entries(key, (ReadOnlySessionStore<K, V> store) -> store.backwardFetch(key));
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> backwardFetch(@Nullable K from, @Nullable K to) {
        return stores.entries((ReadOnlySessionStore<K, V> store) -> store.backwardFetch(from, to));
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> findSessions(K key, long earliestEndMs, long latestStartMs) {
        return stores.entries(
                key, (ReadOnlySessionStore<K, V> store) -> store.findSessions(key, earliestEndMs, latestStartMs));
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> findSessions(
            @Nullable K from, @Nullable K to, long earliestEndMs, long latestStartMs) {
        return stores.entries(
                (ReadOnlySessionStore<K, V> store) -> store.findSessions(from, to, earliestEndMs, latestStartMs));
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> backwardFindSessions(K key, long earliestEndMs, long latestStartMs) {
        return stores.entries(
                key,
                (ReadOnlySessionStore<K, V> store) -> store.backwardFindSessions(key, earliestEndMs, latestStartMs));
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> backwardFindSessions(
            @Nullable K from, @Nullable K to, long earliestEndMs, long latestStartMs) {
        return stores.entries((ReadOnlySessionStore<K, V> store) ->
                store.backwardFindSessions(from, to, earliestEndMs, latestStartMs));
    }

    @Override
    public ReadOnlySessionStore<K, V> readOnly(IsolationLevel isolationLevel) {
        return new ProvidedSessions<>(stores.readOnly(isolationLevel));
    }
}
