package io.splashdam.streams.state;

/** Values with their time by key and window: what tables of windows lie in. */
public interface TimestampedWindowStore<K, V> extends WindowStore<K, ValueAndTimestamp<V>> {}
