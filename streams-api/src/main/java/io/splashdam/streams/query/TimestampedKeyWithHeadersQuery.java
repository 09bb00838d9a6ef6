package io.splashdam.streams.query;

import io.splashdam.streams.processor.api.ReadOnlyRecord;
import java.util.Objects;

/** Requests the record of a key from a key-value store with headers. The result is null if there is none. Immutable. */
public final class TimestampedKeyWithHeadersQuery<K, V> implements Query<ReadOnlyRecord<K, V>> {
    private final K key;
    private final boolean isSkipCache;

    private TimestampedKeyWithHeadersQuery(K key, boolean isSkipCache) {
        this.key = key;
        this.isSkipCache = isSkipCache;
    }

    /** Returns a query for a key, which must not be null. */
    public static <K, V> TimestampedKeyWithHeadersQuery<K, V> withKey(K key) {
        return new TimestampedKeyWithHeadersQuery<>(Objects.requireNonNull(key, "the key should not be null"), false);
    }

    /** Returns a query that allows the store to ignore its cache. The built-in stores always return the latest value. */
    public TimestampedKeyWithHeadersQuery<K, V> skipCache() {
        return new TimestampedKeyWithHeadersQuery<>(key, true);
    }

    /** Returns the key. */
    public K key() {
        return key;
    }

    /** Returns true if the store may ignore its cache. */
    public boolean isSkipCache() {
        return isSkipCache;
    }
}
