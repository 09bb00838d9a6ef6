package io.splashdam.streams.query;

import io.splashdam.streams.kstream.Windowed;
import io.splashdam.streams.state.ReadOnlyRecordIterator;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Requests records from a window or session store with headers. The timestamp of a session is its end. The caller must close the result. Immutable. */
public final class TimestampedWindowRangeWithHeadersQuery<K, V>
        implements Query<ReadOnlyRecordIterator<Windowed<K>, V>> {
    private final @Nullable K key;
    private final @Nullable Instant timeFrom;
    private final @Nullable Instant timeTo;

    private TimestampedWindowRangeWithHeadersQuery(
            @Nullable K key, @Nullable Instant timeFrom, @Nullable Instant timeTo) {
        this.key = key;
        this.timeFrom = timeFrom;
        this.timeTo = timeTo;
    }

    /** Returns a query for all sessions of a key. Only session stores support it. */
    public static <K, V> TimestampedWindowRangeWithHeadersQuery<K, V> withKey(K key) {
        return new TimestampedWindowRangeWithHeadersQuery<>(
                Objects.requireNonNull(key, "the key should not be null"), null, null);
    }

    /** Returns a query for the windows that start between two times, both inclusive. Only window stores support it. */
    public static <K, V> TimestampedWindowRangeWithHeadersQuery<K, V> withWindowStartRange(
            Instant timeFrom, Instant timeTo) {
        return new TimestampedWindowRangeWithHeadersQuery<>(
                null,
                Objects.requireNonNull(timeFrom, "timeFrom should not be null"),
                Objects.requireNonNull(timeTo, "timeTo should not be null"));
    }

    /** Returns the key of a query for sessions. */
    public Optional<K> key() {
        return Optional.ofNullable(key);
    }

    /** Returns the earliest start in a query for windows. */
    public Optional<Instant> timeFrom() {
        return Optional.ofNullable(timeFrom);
    }

    /** Returns the latest start in a query for windows. */
    public Optional<Instant> timeTo() {
        return Optional.ofNullable(timeTo);
    }

    @Override
    public String toString() {
        return "TimestampedWindowRangeWithHeadersQuery{key=" + key() + ", timeFrom=" + timeFrom() + ", timeTo="
                + timeTo() + "}";
    }
}
