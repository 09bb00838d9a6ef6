package io.splashdam.streams.state;

/** Stores a value, a timestamp and headers for each key and window (KIP-1271). Owned by the task's thread. */
public interface TimestampedWindowStoreWithHeaders<K, V> extends WindowStore<K, ValueTimestampHeaders<V>> {}
