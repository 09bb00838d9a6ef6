package io.splashdam.streams.state;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Values by key and time, asked from outside.
 *
 * <pre>{@code
 * ReadOnlyVersionedKeyValueStore<String, Double> prices = app.versionedStore("prices");
 * VersionedRecord<Double> then = prices.get("apple", yesterdayMs);
 * }</pre>
 *
 * Times are milliseconds since 1970. What ended before the store's history retention is not found.
 */
public interface ReadOnlyVersionedKeyValueStore<K, V> {
    /** The latest version, or null. */
    @Nullable
    VersionedRecord<V> get(K key);

    /** The version that was valid at that time, or null. */
    @Nullable
    VersionedRecord<V> get(K key, long asOfTimestamp);

    /** The versions that were valid at some time from one to the other, both included, by time. */
    List<VersionedRecord<V>> versions(K key, long fromTimestamp, long toTimestamp);
}
