package io.splashdam.streams.kstream;

/** Joins two values. Several stream threads may call it at the same time. */
@FunctionalInterface
public interface ValueJoiner<V1, V2, R> {

    /** Returns the joined value. In a left or outer join, one argument may be null. */
    R apply(V1 left, V2 right);
}
