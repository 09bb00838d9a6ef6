package io.splashdam.streams.state;

import io.splashdam.streams.kstream.Windowed;
import io.splashdam.streams.processor.StateStore;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Values by key and window, for processors. Owned by the task's thread; what is written is committed with the outputs. */
public interface WindowStore<K, V> extends StateStore, ReadOnlyWindowStore<K, V> {
    /**
     * Puts the value of a window; what is older than the retention is dropped.
     *
     * @param value null deletes, in a store with duplicates it does nothing
     */
    void put(K key, @Nullable V value, long windowStartMs);

    /** As {@link #fetch(Object, Instant, Instant)}. */
    WindowStoreIterator<V> fetch(K key, long timeFromMs, long timeToMs);

    /** As {@link #backwardFetch(Object, Instant, Instant)}. */
    default WindowStoreIterator<V> backwardFetch(K key, long timeFromMs, long timeToMs) {
        return backwardFetch(key, Instant.ofEpochMilli(timeFromMs), Instant.ofEpochMilli(timeToMs));
    }

    /** As {@link #fetch(Object, Object, Instant, Instant)}. */
    default KeyValueIterator<Windowed<K>, V> fetch(
            @Nullable K keyFrom, @Nullable K keyTo, long timeFromMs, long timeToMs) {
        return fetch(keyFrom, keyTo, Instant.ofEpochMilli(timeFromMs), Instant.ofEpochMilli(timeToMs));
    }

    /** As {@link #backwardFetch(Object, Object, Instant, Instant)}. */
    default KeyValueIterator<Windowed<K>, V> backwardFetch(
            @Nullable K keyFrom, @Nullable K keyTo, long timeFromMs, long timeToMs) {
        return backwardFetch(keyFrom, keyTo, Instant.ofEpochMilli(timeFromMs), Instant.ofEpochMilli(timeToMs));
    }

    /** As {@link #fetchAll(Instant, Instant)}. */
    default KeyValueIterator<Windowed<K>, V> fetchAll(long timeFromMs, long timeToMs) {
        return fetchAll(Instant.ofEpochMilli(timeFromMs), Instant.ofEpochMilli(timeToMs));
    }

    /** As {@link #backwardFetchAll(Instant, Instant)}. */
    default KeyValueIterator<Windowed<K>, V> backwardFetchAll(long timeFromMs, long timeToMs) {
        return backwardFetchAll(Instant.ofEpochMilli(timeFromMs), Instant.ofEpochMilli(timeToMs));
    }
}
