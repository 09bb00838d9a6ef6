package io.splashdam.streams.query;

import io.splashdam.streams.kstream.Windowed;
import io.splashdam.streams.state.ReadOnlyRecordIterator;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;

/** Requests the records of windows of one key from a window store with headers. The caller must close the result. Immutable. */
public final class TimestampedWindowKeyWithHeadersQuery<K, V> implements Query<ReadOnlyRecordIterator<Windowed<K>, V>> {
    private final K key;
    private final Instant timeFrom;
    private final Instant timeTo;

    private TimestampedWindowKeyWithHeadersQuery(K key, Instant timeFrom, Instant timeTo) {
        this.key = Objects.requireNonNull(key, "the key should not be null");
        this.timeFrom = Objects.requireNonNull(timeFrom, "timeFrom should not be null");
        this.timeTo = Objects.requireNonNull(timeTo, "timeTo should not be null");
    }

    /** Returns a query for the windows that start between two times, both inclusive. */
    public static <K, V> TimestampedWindowKeyWithHeadersQuery<K, V> withKeyAndWindowStartRange(
            K key, Instant timeFrom, Instant timeTo) {
        return new TimestampedWindowKeyWithHeadersQuery<>(key, timeFrom, timeTo);
    }

    /** Returns the key. */
    public K key() {
        return key;
    }

    /** Returns the earliest start of a window. */
    public Optional<Instant> timeFrom() {
        return Optional.of(timeFrom);
    }

    /** Returns the latest start of a window. */
    public Optional<Instant> timeTo() {
        return Optional.of(timeTo);
    }

    @Override
    public String toString() {
        return "TimestampedWindowKeyWithHeadersQuery{key=" + key + ", timeFrom=" + timeFrom() + ", timeTo=" + timeTo()
                + "}";
    }
}
