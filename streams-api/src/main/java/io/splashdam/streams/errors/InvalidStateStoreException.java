package io.splashdam.streams.errors;

import org.jspecify.annotations.Nullable;

/** Thrown when a store cannot be queried. The subclasses say whether a retry can succeed. */
public class InvalidStateStoreException extends StreamsException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with a message. */
    public InvalidStateStoreException(String message) {
        super(message);
    }

    /** Creates an exception with a message and a cause. */
    public InvalidStateStoreException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    /** Creates an exception with a cause. */
    public InvalidStateStoreException(Throwable cause) {
        super(cause);
    }
}
