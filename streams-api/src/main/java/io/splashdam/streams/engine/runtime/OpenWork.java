package io.splashdam.streams.engine.runtime;

import io.splashdam.streams.engine.commit.CommitSchedule;

/**
 * Finishes the work that a {@link TaskEngine} has postponed, or has passed to asynchronous calls.
 *
 * <p>Owned by the thread of the engine.
 */
final class OpenWork {
    /** How long postponed steps and the results of calls are processed before the engine closes. */
    private static final long MAX_FINISH_MS = 5_000;

    private final TaskRegistry registry;
    private final TaskExecutor taskExecutor;
    private final TaskCommitter committer;

    OpenWork(TaskRegistry registry, TaskExecutor taskExecutor, TaskCommitter committer) {
        this.registry = registry;
        this.taskExecutor = taskExecutor;
        this.committer = committer;
    }

    /**
     * Stops the input, runs the postponed steps, and waits for open calls, so that no function is called again for these records.
     * If the downstream functions have become too slow for that, the rest is left to the next run, as after a crash.
     *
     * @throws ProcessingFailure if the user's code throws an exception
     */
    void finish() {
        registry.stopInput();
        long endMs = registry.timeSlice().nowMs() + MAX_FINISH_MS;
        while (taskExecutor.hasNext() && registry.timeSlice().nowMs() < endMs) {
            taskExecutor.processTimeSlice();
            finishCalls(endMs);
            if (committer.pressure() != CommitSchedule.Pressure.NONE) {
                committer.commit();
            }
        }
        finishCalls(endMs);
    }

    /** Waits until no call is open, or the thread's clock has reached a time. Commits meanwhile, so that no transaction times out. */
    void finishCalls(long endMs) {
        while (!taskExecutor.deferred().isEmpty() && registry.timeSlice().nowMs() < endMs) {
            taskExecutor.awaitCalls(Math.min(endMs, registry.timeSlice().nowMs() + PollLoop.MAX_WAIT_MS));
            committer.commitIfNeeded();
        }
    }

    void commitAndFinishCalls() {
        committer.commitIfNeeded();
        finishCalls(Long.MAX_VALUE);
    }
}
