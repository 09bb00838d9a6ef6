package io.splashdam.streams.state;

import io.splashdam.streams.kstream.Windowed;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Values by key and window, asked from outside.
 *
 * <pre>{@code
 * ReadOnlyWindowStore<String, Long> counts = app.windowStore("counts");
 * try (WindowStoreIterator<Long> hour = counts.fetch("page", now.minus(1, HOURS), now)) { … }
 * }</pre>
 *
 * What is older than the store's retention is not found. Times are starts of windows, both ends included.
 */
public interface ReadOnlyWindowStore<K, V> {
    /** The value of the window of {@code key} that starts at {@code timeMs}, or null. */
    @Nullable
    V fetch(K key, long timeMs);

    /** A key's windows, by start. */
    WindowStoreIterator<V> fetch(K key, Instant timeFrom, Instant timeTo);

    /** The same, the latest first. */
    WindowStoreIterator<V> backwardFetch(K key, Instant timeFrom, Instant timeTo);

    /** The windows of keys between two, both included; null leaves a side open. Older segments of time first. */
    KeyValueIterator<Windowed<K>, V> fetch(@Nullable K keyFrom, @Nullable K keyTo, Instant timeFrom, Instant timeTo);

    /** The same from the last to the first. */
    KeyValueIterator<Windowed<K>, V> backwardFetch(
            @Nullable K keyFrom, @Nullable K keyTo, Instant timeFrom, Instant timeTo);

    /** Every key's windows. */
    KeyValueIterator<Windowed<K>, V> fetchAll(Instant timeFrom, Instant timeTo);

    /** The same from the last to the first. */
    KeyValueIterator<Windowed<K>, V> backwardFetchAll(Instant timeFrom, Instant timeTo);

    /** All there is. */
    KeyValueIterator<Windowed<K>, V> all();

    /** The same from the last to the first. */
    KeyValueIterator<Windowed<K>, V> backwardAll();
}
