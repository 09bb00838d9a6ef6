package io.splashdam.streams.kstream;

/** Tests a record. Several stream threads may call it at the same time. */
@FunctionalInterface
public interface Predicate<K, V> {

    /** Returns true if the record matches. */
    boolean test(K key, V value);
}
