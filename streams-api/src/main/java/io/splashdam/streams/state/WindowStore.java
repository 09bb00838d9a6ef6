package io.splashdam.streams.state;

import io.splashdam.streams.kstream.Windowed;
import io.splashdam.streams.processor.StateStore;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Stores values by key and window. Times select the starts of windows, both inclusive; numbers are milliseconds since
 * 1970. Must be used by the task's thread only. Changes are committed together with the outputs.
 */
public interface WindowStore<K, V> extends StateStore, ReadOnlyWindowStore<K, V> {
    /**
     * Sets the value of a window. A window older than the retention is dropped. Null deletes the window, unless the
     * store retains duplicates.
     */
    void put(K key, @Nullable V value, long windowStartMs);

    /** Returns the windows of a key in the order of their starts. */
    WindowStoreIterator<V> fetch(K key, long timeFromMs, long timeToMs);

    /** Returns the windows of a key, the latest first. */
    default WindowStoreIterator<V> backwardFetch(K key, long timeFromMs, long timeToMs) {
        throw new UnsupportedOperationException(getClass().getName() + " does not implement backwardFetch");
    }

    /**
     * Returns the windows of the keys between two keys, both inclusive. Null means no bound. Older segments come first.
     */
    KeyValueIterator<Windowed<K>, V> fetch(@Nullable K keyFrom, @Nullable K keyTo, long timeFromMs, long timeToMs);

    /** Returns the windows of the keys between two keys in descending order. */
    default KeyValueIterator<Windowed<K>, V> backwardFetch(
            @Nullable K keyFrom, @Nullable K keyTo, long timeFromMs, long timeToMs) {
        throw new UnsupportedOperationException(getClass().getName() + " does not implement backwardFetch");
    }

    /** Returns the windows of all keys. */
    KeyValueIterator<Windowed<K>, V> fetchAll(long timeFromMs, long timeToMs);

    /** Returns the windows of all keys in descending order. */
    default KeyValueIterator<Windowed<K>, V> backwardFetchAll(long timeFromMs, long timeToMs) {
        throw new UnsupportedOperationException(getClass().getName() + " does not implement backwardFetchAll");
    }

    @Override
    default WindowStoreIterator<V> fetch(K key, Instant timeFrom, Instant timeTo) {
        return fetch(key, timeFrom.toEpochMilli(), timeTo.toEpochMilli());
    }

    @Override
    default WindowStoreIterator<V> backwardFetch(K key, Instant timeFrom, Instant timeTo) {
        return backwardFetch(key, timeFrom.toEpochMilli(), timeTo.toEpochMilli());
    }

    @Override
    default KeyValueIterator<Windowed<K>, V> fetch(
            @Nullable K keyFrom, @Nullable K keyTo, Instant timeFrom, Instant timeTo) {
        return fetch(keyFrom, keyTo, timeFrom.toEpochMilli(), timeTo.toEpochMilli());
    }

    @Override
    default KeyValueIterator<Windowed<K>, V> backwardFetch(
            @Nullable K keyFrom, @Nullable K keyTo, Instant timeFrom, Instant timeTo) {
        return backwardFetch(keyFrom, keyTo, timeFrom.toEpochMilli(), timeTo.toEpochMilli());
    }

    @Override
    default KeyValueIterator<Windowed<K>, V> fetchAll(Instant timeFrom, Instant timeTo) {
        return fetchAll(timeFrom.toEpochMilli(), timeTo.toEpochMilli());
    }

    @Override
    default KeyValueIterator<Windowed<K>, V> backwardFetchAll(Instant timeFrom, Instant timeTo) {
        return backwardFetchAll(timeFrom.toEpochMilli(), timeTo.toEpochMilli());
    }
}
