package io.splashdam.streams.kstream;

/** Performs an action for each record. Several stream threads may call it at the same time. */
@FunctionalInterface
public interface ForeachAction<K, V> {

    /** Performs the action. */
    void apply(K key, V value);
}
