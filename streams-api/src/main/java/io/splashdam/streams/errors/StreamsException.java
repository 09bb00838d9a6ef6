package io.splashdam.streams.errors;

import io.splashdam.streams.processor.TaskId;
import java.util.Optional;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;

/** The superclass of the exceptions that an application throws or passes to its uncaught exception handler. */
public class StreamsException extends KafkaException {
    private static final long serialVersionUID = 1L;

    private transient @Nullable TaskId taskId;

    /** Creates an exception with a message. */
    public StreamsException(String message) {
        super(message);
    }

    /** Creates an exception of a task, with a message. */
    public StreamsException(String message, TaskId taskId) {
        super(message);
        this.taskId = taskId;
    }

    /** Creates an exception with a message and a cause. */
    public StreamsException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    /** Creates an exception of a task, with a message and a cause. */
    public StreamsException(String message, @Nullable Throwable cause, TaskId taskId) {
        super(message, cause);
        this.taskId = taskId;
    }

    /** Creates an exception with a cause. */
    public StreamsException(Throwable cause) {
        super(cause);
    }

    /** Creates an exception of a task, with a cause. */
    public StreamsException(Throwable cause, TaskId taskId) {
        super(cause);
        this.taskId = taskId;
    }

    /** Returns the task that has failed, if it is known. */
    public Optional<TaskId> taskId() {
        return Optional.ofNullable(taskId);
    }

    /** Sets the task that has failed. */
    public void setTaskId(TaskId taskId) {
        this.taskId = taskId;
    }
}
