package io.splashdam.streams.errors;

import org.jspecify.annotations.Nullable;

/** Thrown when a topology is invalid. The message names the node and says how to correct it. */
public class TopologyException extends StreamsException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with a message. */
    public TopologyException(String message) {
        super("Invalid topology: " + message);
    }

    /** Creates an exception with a message and a cause. */
    public TopologyException(String message, @Nullable Throwable cause) {
        super("Invalid topology: " + message, cause);
    }

    /** Creates an exception with a cause. */
    public TopologyException(Throwable cause) {
        super(cause);
    }
}
