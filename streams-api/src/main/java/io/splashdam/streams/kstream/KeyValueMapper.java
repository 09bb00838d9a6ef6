package io.splashdam.streams.kstream;

/** Computes a result from the key and the value of a record. Several stream threads may call it at the same time. */
@FunctionalInterface
public interface KeyValueMapper<K, V, R> {

    /** Returns the result. */
    R apply(K key, V value);
}
