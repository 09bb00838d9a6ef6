package io.splashdam.streams.errors;

import org.jspecify.annotations.Nullable;

/** Thrown when a queried partition of a store is not in this instance any more. Look up its instance again. */
public class StateStoreMigratedException extends InvalidStateStoreException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with a message. */
    public StateStoreMigratedException(String message) {
        super(message);
    }

    /** Creates an exception with a message and a cause. */
    public StateStoreMigratedException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
