package io.splashdam.streams.state;

/**
 * Iterates over the windows of one key. The key of each entry is the start of its window in milliseconds since 1970.
 */
public interface WindowStoreIterator<V> extends KeyValueIterator<Long, V> {}
