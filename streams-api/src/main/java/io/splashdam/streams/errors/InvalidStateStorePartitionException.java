package io.splashdam.streams.errors;

import org.jspecify.annotations.Nullable;

/** Thrown when a partition of a store does not exist, or is not in this instance. */
public class InvalidStateStorePartitionException extends InvalidStateStoreException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with a message. */
    public InvalidStateStorePartitionException(String message) {
        super(message);
    }

    /** Creates an exception with a message and a cause. */
    public InvalidStateStorePartitionException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
