package io.splashdam.streams.errors;

import org.jspecify.annotations.Nullable;

/** Thrown when a query is sent to an application that has stopped. A retry cannot succeed. */
public class StreamsStoppedException extends InvalidStateStoreException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with a message. */
    public StreamsStoppedException(String message) {
        super(message);
    }

    /** Creates an exception with a message and a cause. */
    public StreamsStoppedException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
