package io.splashdam.streams.engine.stores;

import io.splashdam.streams.engine.stores.typed.MappedIterator;
import io.splashdam.streams.kstream.Windowed;
import io.splashdam.streams.state.KeyValueIterator;
import io.splashdam.streams.state.WindowStore;
import io.splashdam.streams.state.WindowStoreIterator;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Implements all range queries of a window store with one method. */
interface WindowRanges<K, V> extends WindowStore<K, V> {
    /** Returns the windows of some keys that start between two times. All bounds are inclusive; null removes a bound. */
    KeyValueIterator<Windowed<K>, V> find(
            @Nullable K keyFrom, @Nullable K keyTo, long fromMs, long toMs, boolean isBackward);

    @Override
    default WindowStoreIterator<V> fetch(K key, long timeFromMs, long timeToMs) {
        return byStart(key, timeFromMs, timeToMs, false);
    }

    @Override
    default KeyValueIterator<Windowed<K>, V> fetch(
            @Nullable K keyFrom, @Nullable K keyTo, long timeFromMs, long timeToMs) {
        return find(keyFrom, keyTo, timeFromMs, timeToMs, false);
    }

    @Override
    default KeyValueIterator<Windowed<K>, V> fetchAll(long timeFromMs, long timeToMs) {
        return find(null, null, timeFromMs, timeToMs, false);
    }

    @Override
    default KeyValueIterator<Windowed<K>, V> all() {
        return find(null, null, 0, Long.MAX_VALUE, false);
    }

    @Override
    default WindowStoreIterator<V> backwardFetch(K key, long timeFromMs, long timeToMs) {
        return byStart(key, timeFromMs, timeToMs, true);
    }

    @Override
    default KeyValueIterator<Windowed<K>, V> backwardFetch(
            @Nullable K keyFrom, @Nullable K keyTo, long timeFromMs, long timeToMs) {
        return find(keyFrom, keyTo, timeFromMs, timeToMs, true);
    }

    @Override
    default KeyValueIterator<Windowed<K>, V> backwardFetchAll(long timeFromMs, long timeToMs) {
        return find(null, null, timeFromMs, timeToMs, true);
    }

    @Override
    default KeyValueIterator<Windowed<K>, V> backwardAll() {
        return find(null, null, 0, Long.MAX_VALUE, true);
    }

    private WindowStoreIterator<V> byStart(K key, long fromMs, long toMs, boolean isBackward) {
        Objects.requireNonNull(key, "key cannot be null");
        return MappedIterator.ofWindows(find(key, key, fromMs, toMs, isBackward));
    }
}
