package io.splashdam.streams.state;

/** Values with their time by key: what tables lie in. */
public interface TimestampedKeyValueStore<K, V> extends KeyValueStore<K, ValueAndTimestamp<V>> {}
