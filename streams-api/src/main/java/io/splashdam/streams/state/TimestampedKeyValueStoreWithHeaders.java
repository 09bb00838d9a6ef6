package io.splashdam.streams.state;

/** Stores a value, a timestamp and headers for each key (KIP-1271). Owned by the task's thread. */
public interface TimestampedKeyValueStoreWithHeaders<K, V> extends KeyValueStore<K, ValueTimestampHeaders<V>> {}
