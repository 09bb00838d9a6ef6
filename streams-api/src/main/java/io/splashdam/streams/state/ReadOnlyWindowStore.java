package io.splashdam.streams.state;

import io.splashdam.streams.kstream.Windowed;
import java.time.Instant;
import org.apache.kafka.common.IsolationLevel;
import org.jspecify.annotations.Nullable;

/**
 * Reads a window store. Windows older than its retention are not found. Times select the starts of windows, both
 * inclusive; numbers are milliseconds since 1970. The view of a running application may be used by any thread, and that
 * of a processor only by its task's thread.
 *
 * <p>The stores of this library implement all methods. In other stores, those with a default may throw an {@link
 * UnsupportedOperationException}.
 */
public interface ReadOnlyWindowStore<K, V> {
    /** Returns the value of the window that starts at this time, or null. */
    @Nullable
    V fetch(K key, long timeMs);

    /** Returns the windows of a key in the order of their starts. */
    WindowStoreIterator<V> fetch(K key, Instant timeFrom, Instant timeTo);

    /** Returns the windows of a key, the latest first. */
    default WindowStoreIterator<V> backwardFetch(K key, Instant timeFrom, Instant timeTo) {
        throw new UnsupportedOperationException(getClass().getName() + " does not implement backwardFetch");
    }

    /**
     * Returns the windows of the keys between two keys, both inclusive. Null means no bound. Older segments come
     * first.
     */
    KeyValueIterator<Windowed<K>, V> fetch(@Nullable K keyFrom, @Nullable K keyTo, Instant timeFrom, Instant timeTo);

    /** Returns the windows of the keys between two keys in descending order. */
    default KeyValueIterator<Windowed<K>, V> backwardFetch(
            @Nullable K keyFrom, @Nullable K keyTo, Instant timeFrom, Instant timeTo) {
        throw new UnsupportedOperationException(getClass().getName() + " does not implement backwardFetch");
    }

    /** Returns the windows of all keys. */
    KeyValueIterator<Windowed<K>, V> fetchAll(Instant timeFrom, Instant timeTo);

    /** Returns the windows of all keys in descending order. */
    default KeyValueIterator<Windowed<K>, V> backwardFetchAll(Instant timeFrom, Instant timeTo) {
        throw new UnsupportedOperationException(getClass().getName() + " does not implement backwardFetchAll");
    }

    /** Returns all windows. */
    KeyValueIterator<Windowed<K>, V> all();

    /** Returns all windows in descending order. */
    default KeyValueIterator<Windowed<K>, V> backwardAll() {
        throw new UnsupportedOperationException(getClass().getName() + " does not implement backwardAll");
    }

    /**
     * Returns a view that reads with an isolation level. The default is this object, which suits a store that does not
     * distinguish committed from uncommitted changes.
     */
    default ReadOnlyWindowStore<K, V> readOnly(IsolationLevel isolationLevel) {
        return this;
    }
}
