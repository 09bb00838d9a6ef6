package io.splashdam.streams.kstream;

/** Adds a record to an aggregate. Several stream threads may call it at the same time. */
@FunctionalInterface
public interface Aggregator<K, V, A> {

    /** Returns the new aggregate. Null deletes the key. */
    A apply(K key, V value, A aggregate);
}
