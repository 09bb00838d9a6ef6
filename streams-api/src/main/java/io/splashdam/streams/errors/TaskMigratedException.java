package io.splashdam.streams.errors;

import org.jspecify.annotations.Nullable;

/** Reports that the group has given the tasks of a thread to others. The thread handles it, and joins again. */
public class TaskMigratedException extends StreamsException {
    private static final long serialVersionUID = 1L;
    private static final String CONSEQUENCE = "; the thread gives up its tasks and joins the group again";

    /** Creates an exception with a message. */
    public TaskMigratedException(String message) {
        super(message + CONSEQUENCE);
    }

    /** Creates an exception with a message and a cause. */
    public TaskMigratedException(String message, @Nullable Throwable cause) {
        super(message + CONSEQUENCE, cause);
    }
}
