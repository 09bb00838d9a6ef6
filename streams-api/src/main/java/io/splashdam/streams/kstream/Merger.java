package io.splashdam.streams.kstream;

/** Merges the aggregates of two sessions. Several stream threads may call it at the same time. */
@FunctionalInterface
public interface Merger<K, V> {

    /** Returns the aggregate of the merged session. */
    V apply(K key, V one, V other);
}
