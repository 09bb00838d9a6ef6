package io.splashdam.streams.state;

/** Walks one key's windows: the key of each entry is the window's start in milliseconds since 1970; close it. */
public interface WindowStoreIterator<V> extends KeyValueIterator<Long, V> {}
