package io.splashdam.streams.kstream;

/** Joins two values, and also receives their key. Several stream threads may call it at the same time. */
@FunctionalInterface
public interface ValueJoinerWithKey<K, V1, V2, R> {

    /** Returns the joined value. It must not change the key. In a left or outer join, one value may be null. */
    R apply(K key, V1 left, V2 right);
}
