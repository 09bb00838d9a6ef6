package io.splashdam.streams.kstream;

import org.jspecify.annotations.Nullable;

/**
 * Represents a table of which every instance holds all partitions. Streams can join it by any key without a
 * repartitioning. It is filled before the first record is processed, and a separate thread keeps it up to date.
 *
 * <p>Not thread-safe. Each call adds nodes to the topology; no record is processed until the application runs.
 */
public interface GlobalKTable<K, V> {
    /** Returns the name under which the table can be queried, or null if it has none. */
    @Nullable
    String queryableStoreName();
}
