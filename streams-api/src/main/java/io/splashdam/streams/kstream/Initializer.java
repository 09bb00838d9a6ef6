package io.splashdam.streams.kstream;

/** Creates the first aggregate of a key. Several stream threads may call it at the same time. */
@FunctionalInterface
public interface Initializer<A> {

    /** Returns a new aggregate. */
    A apply();
}
