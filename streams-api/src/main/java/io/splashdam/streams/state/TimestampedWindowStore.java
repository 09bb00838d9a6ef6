package io.splashdam.streams.state;

/** Stores values with their timestamps by key and window, as windowed tables do. */
public interface TimestampedWindowStore<K, V> extends WindowStore<K, ValueAndTimestamp<V>> {}
