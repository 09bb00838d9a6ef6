package io.splashdam.streams.engine.runtime;

import io.splashdam.streams.engine.input.EndMarks;
import io.splashdam.streams.engine.input.RecordDispatcher;
import io.splashdam.streams.engine.input.RecordQueue;
import io.splashdam.streams.processor.TaskId;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Runs the steps that end the input for the tasks of a {@link TaskEngine}, so that they emit their remaining results.
 *
 * <p>Owned by the thread of the engine.
 */
public final class InputEnd {
    private final TaskRegistry registry;
    private final TaskExecutor taskExecutor;
    private final TaskCommitter committer;
    private final OpenWork openWork;

    InputEnd(TaskRegistry registry, TaskExecutor taskExecutor, TaskCommitter committer, OpenWork openWork) {
        this.registry = registry;
        this.taskExecutor = taskExecutor;
        this.committer = committer;
        this.openWork = openWork;
    }

    /** Ends the waits of the inputs, because the input has ended. Returns {@link RecordDispatcher#checkTime}. */
    BooleanSupplier endWaits() {
        if (registry.dispatcher().endWaits()) {
            // The times of the operators are committed with the offsets.
            taskExecutor.renewOffsets();
        }
        BooleanSupplier haveTimersFollowed = registry.dispatcher().endWaitsOfTimers();
        BooleanSupplier knowsTime = registry.dispatcher().checkTime(haveTimersFollowed);
        return () -> {
            if (!knowsTime.getAsBoolean()) {
                return false;
            }
            // A time that has closed windows without a result would not be committed, but decides what is late in the
            // next run.
            taskExecutor.renewOffsets();
            return true;
        };
    }

    /**
     * Notifies an operator in some tasks that the input has ended, and commits the results.
     *
     * @return true if anything has changed
     * @throws ProcessingFailure if the user's code throws an exception
     */
    public boolean endInput(Predicate<TaskId> isEnding, String node) {
        openWork.commitAndFinishCalls();
        boolean hasChanged = taskExecutor.endInput(isEnding, node);
        openWork.commitAndFinishCalls();
        return hasChanged;
    }

    /**
     * Does the same in some tasks of a group, and commits {@code number} as their {@linkplain EndMarks marks}.
     *
     * @return true if this engine runs any of them
     */
    public boolean endInput(Set<TaskId> tasks, String node, int number) {
        openWork.commitAndFinishCalls();
        taskExecutor.endInput(tasks, node, number, () -> openWork.finishCalls(Long.MAX_VALUE));
        committer.commitIfNeeded();
        return tasks.stream().anyMatch(registry::has);
    }

    /** Returns true if the last call of {@code endInput} has closed only the oldest windows, and has to be repeated. */
    boolean isEndUnfinished() {
        return taskExecutor.isEndUnfinished();
    }

    /** Commits, and returns true if a node still holds records in any task. */
    public boolean holdsRecords(String node) {
        openWork.commitAndFinishCalls();
        return registry.tasks().stream().anyMatch(task -> task.holdsRecords(node));
    }

    /** Called when all tasks of the group have ended their input. Further records remove the marks. */
    public void onInputEnded() {
        registry.queues().values().forEach(RecordQueue::onInputEnded);
    }
}
