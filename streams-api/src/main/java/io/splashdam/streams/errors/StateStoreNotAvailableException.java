package io.splashdam.streams.errors;

import org.jspecify.annotations.Nullable;

/** Thrown when a store is queried after the application has stopped. A retry cannot succeed. */
public class StateStoreNotAvailableException extends InvalidStateStoreException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with a message. */
    public StateStoreNotAvailableException(String message) {
        super(message);
    }

    /** Creates an exception with a message and a cause. */
    public StateStoreNotAvailableException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
