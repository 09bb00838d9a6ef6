package io.splashdam.streams.errors;

import org.jspecify.annotations.Nullable;

/** Thrown when a store is queried while stores are restored or moved. A retry can succeed. */
public class StreamsRebalancingException extends InvalidStateStoreException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with a message. */
    public StreamsRebalancingException(String message) {
        super(message);
    }

    /** Creates an exception with a message and a cause. */
    public StreamsRebalancingException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
