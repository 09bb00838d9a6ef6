package io.splashdam.streams.errors;

import org.jspecify.annotations.Nullable;

/** Thrown when the topology has no store with the given name. A retry cannot succeed. */
public class UnknownStateStoreException extends InvalidStateStoreException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with a message. */
    public UnknownStateStoreException(String message) {
        super(message);
    }

    /** Creates an exception with a message and a cause. */
    public UnknownStateStoreException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
