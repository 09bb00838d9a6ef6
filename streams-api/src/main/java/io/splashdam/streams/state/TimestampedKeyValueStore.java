package io.splashdam.streams.state;

/** Stores values with their timestamps by key, as tables do. */
public interface TimestampedKeyValueStore<K, V> extends KeyValueStore<K, ValueAndTimestamp<V>> {}
