package io.splashdam.streams.errors;

import org.jspecify.annotations.Nullable;

/** Thrown when a store or the state directory cannot be opened, read or written. */
public class ProcessorStateException extends StreamsException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with a message. */
    public ProcessorStateException(String message) {
        super(message);
    }

    /** Creates an exception with a message and a cause. */
    public ProcessorStateException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    /** Creates an exception with a cause. */
    public ProcessorStateException(Throwable cause) {
        super(cause);
    }
}
