package io.splashdam.streams.errors;

import io.splashdam.streams.processor.TaskId;
import java.util.Set;
import org.apache.kafka.clients.consumer.InvalidOffsetException;

/** Reports that the stores of tasks must be restored. It is never thrown, because a thread restores them by itself. */
public class TaskCorruptedException extends StreamsException {
    private static final long serialVersionUID = 1L;

    private final transient Set<TaskId> corruptedTasks;

    /** Creates an exception for tasks. */
    public TaskCorruptedException(Set<TaskId> corruptedTasks) {
        super(message(corruptedTasks));
        this.corruptedTasks = corruptedTasks;
    }

    /** Creates an exception for tasks whose changelog positions are out of range. */
    public TaskCorruptedException(Set<TaskId> corruptedTasks, InvalidOffsetException cause) {
        super(message(corruptedTasks), cause);
        this.corruptedTasks = corruptedTasks;
    }

    /** Creates an exception for tasks whose stores cannot be used. */
    public TaskCorruptedException(Set<TaskId> corruptedTasks, ProcessorStateException cause) {
        super(message(corruptedTasks), cause);
        this.corruptedTasks = corruptedTasks;
    }

    private static String message(Set<TaskId> tasks) {
        return "The state of the tasks " + tasks + " is damaged and has to be restored";
    }

    /** Returns the tasks. */
    public Set<TaskId> corruptedTasks() {
        return corruptedTasks;
    }
}
