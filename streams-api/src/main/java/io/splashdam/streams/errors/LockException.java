package io.splashdam.streams.errors;

import org.jspecify.annotations.Nullable;

/** Thrown when another instance has locked the state directory. */
public class LockException extends StreamsException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with a message. */
    public LockException(String message) {
        super(message);
    }

    /** Creates an exception with a message and a cause. */
    public LockException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    /** Creates an exception with a cause. */
    public LockException(Throwable cause) {
        super(cause);
    }
}
