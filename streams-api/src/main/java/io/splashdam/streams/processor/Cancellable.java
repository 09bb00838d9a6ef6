package io.splashdam.streams.processor;

/** Cancels a punctuation. Must be called by the task's thread. */
@FunctionalInterface
public interface Cancellable {

    /** Prevents all further calls of the punctuator. */
    void cancel();
}
