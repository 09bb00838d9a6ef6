package io.splashdam.streams.processor;

/** Performs periodic work of a processor, on the task's thread. */
@FunctionalInterface
public interface Punctuator {

    /** Called when the punctuation is due, with the stream time or wall-clock time in milliseconds since 1970. */
    void punctuate(long timestamp);
}
