package io.splashdam.streams.errors;

import org.jspecify.annotations.Nullable;

/** Thrown when tasks cannot be assigned to the instances of an application. */
public class TaskAssignmentException extends StreamsException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with a message. */
    public TaskAssignmentException(String message) {
        super(message);
    }

    /** Creates an exception with a message and a cause. */
    public TaskAssignmentException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    /** Creates an exception with a cause. */
    public TaskAssignmentException(Throwable cause) {
        super(cause);
    }
}
