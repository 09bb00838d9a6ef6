package io.splashdam.streams.kstream;

/** Computes a new value from a key and a value. Several stream threads may call it at the same time. */
@FunctionalInterface
public interface ValueMapperWithKey<K, V, R> {

    /** Returns the new value. It must not change the key. */
    R apply(K key, V value);
}
