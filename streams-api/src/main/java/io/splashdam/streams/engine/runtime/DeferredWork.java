package io.splashdam.streams.engine.runtime;

import io.splashdam.streams.engine.task.Task;
import java.util.Collection;
import java.util.List;

/**
 * Tracks the records that the tasks of an engine hold while asynchronous calls are pending. A commit waits for these
 * records.
 *
 * <p>Owned by the engine's thread.
 */
final class DeferredWork {
    private final Turn turn;
    private List<Task> tasks = List.of();

    DeferredWork(Turn turn) {
        this.turn = turn;
        turn.setSaturation(() -> tasks.stream().anyMatch(Task::isSaturated));
    }

    void tasks(Collection<Task> all) {
        tasks = all.stream().filter(Task::hasDeferringOperators).toList();
    }

    boolean isEmpty() {
        for (Task task : tasks) {
            if (!task.isIdle()) {
                return false;
            }
        }
        return true;
    }

    /** Forwards the records whose calls have completed. */
    void forwardReady(Runnable drainLocalPartitions) {
        boolean hasForwarded = !tasks.isEmpty();
        while (hasForwarded) {
            hasForwarded = false;
            for (Task task : tasks) {
                if (task.forwardDeferred()) {
                    drainLocalPartitions.run();
                    hasForwarded = true;
                }
            }
        }
    }

    /** Waits until no record is held. The wait is limited by the timeouts of the asynchronous calls. */
    void awaitAll(Runnable drainLocalPartitions) {
        forwardReady(drainLocalPartitions);
        while (!isEmpty()) {
            turn.await(nextDueMs());
            forwardReady(drainLocalPartitions);
        }
    }

    /**
     * Returns the time in milliseconds after which {@link #forwardReady} must be called, even if the thread is not
     * woken up.
     */
    long dueInMs() {
        return tasks.isEmpty() ? Long.MAX_VALUE : Math.max(0, nextDueMs() - turn.nowMs());
    }

    private long nextDueMs() {
        long next = Long.MAX_VALUE;
        for (Task task : tasks) {
            next = Math.min(next, task.nextDueMs());
        }
        return next;
    }
}
