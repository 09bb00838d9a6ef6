package io.splashdam.streams.errors;

import org.jspecify.annotations.Nullable;

/** Thrown when the text of a task id cannot be parsed. */
public class TaskIdFormatException extends StreamsException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with a message. */
    public TaskIdFormatException(String message) {
        super("Expected a task id as in 0_1, but found " + message);
    }

    /** Creates an exception with a message and a cause. */
    public TaskIdFormatException(String message, @Nullable Throwable cause) {
        super("Expected a task id as in 0_1, but found " + message, cause);
    }

    /** Creates an exception with a cause. */
    public TaskIdFormatException(Throwable cause) {
        super(cause);
    }
}
