package io.splashdam.state;

/**
 * Thrown when a store cannot be opened, read or written. The message names the store and its directory, and says what
 * to do.
 */
public class StateException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** Creates an exception without a cause. */
    public StateException(String message) {
        super(message);
    }

    /** Creates an exception with a cause. */
    public StateException(String message, Throwable cause) {
        super(message, cause);
    }
}
