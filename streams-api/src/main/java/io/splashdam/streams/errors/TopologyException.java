package io.splashdam.streams.errors;

/** Thrown when a topology is invalid. The message names the node and says how to correct it. */
public final class TopologyException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception. The text "Invalid topology: " is put before the message. */
    public TopologyException(String message) {
        super("Invalid topology: " + message);
    }
}
