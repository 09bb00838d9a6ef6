package io.splashdam.engine.runtime;

import io.splashdam.streams.errors.StreamsException;

/** Thrown when an application cannot start. The message contains the cause and the solution. */
public final class StartFailure extends StreamsException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with a message for the user. */
    public StartFailure(String message) {
        super(message);
    }
}
