package io.splashdam.streams.errors;

import org.jspecify.annotations.Nullable;

/** Thrown when a store is queried before the application has been started. */
public class StreamsNotStartedException extends InvalidStateStoreException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with a message. */
    public StreamsNotStartedException(String message) {
        super(message);
    }

    /** Creates an exception with a message and a cause. */
    public StreamsNotStartedException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
