package io.splashdam.streams.kstream;

/** Computes a new value from a value. Several stream threads may call it at the same time. */
@FunctionalInterface
public interface ValueMapper<V, R> {

    /** Returns the new value. */
    R apply(V value);
}
