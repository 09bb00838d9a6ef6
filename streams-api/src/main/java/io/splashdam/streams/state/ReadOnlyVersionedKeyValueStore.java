package io.splashdam.streams.state;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads a versioned store. Versions that ended before its history retention are not found. Times are milliseconds
 * since 1970. Kafka Streams does not have this interface. The view of a running application may be used by any
 * thread, and that of a processor only by its task's thread.
 */
public interface ReadOnlyVersionedKeyValueStore<K, V> {
    /** Returns the latest version, or null. */
    @Nullable
    VersionedRecord<V> get(K key);

    /** Returns the version that was valid at a time, or null. */
    @Nullable
    VersionedRecord<V> get(K key, long asOfTimestamp);

    /** Returns the versions that were valid in an interval, both ends inclusive, in the order of time. */
    List<VersionedRecord<V>> versions(K key, long fromTimestamp, long toTimestamp);
}
