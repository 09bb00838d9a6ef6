package io.splashdam.streams.kstream;

/** Combines two values into one. Several stream threads may call it at the same time. */
@FunctionalInterface
public interface Reducer<V> {

    /** Returns the new aggregate. Null deletes the key. */
    V apply(V aggregate, V value);
}
