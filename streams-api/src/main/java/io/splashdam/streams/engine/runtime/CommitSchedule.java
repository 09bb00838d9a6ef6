package io.splashdam.streams.engine.runtime;

/**
 * Decides when to commit. While there is input to process, a commit begins after the commit interval, or when a limit
 * has been reached. When all input has been processed and no commit is pending, it begins earlier, because neither the
 * thread nor the disk is busy.
 *
 * <p>Has no side effects and reads no clock.
 */
final class CommitSchedule {
    private final long intervalMs;
    private final long idleIntervalMs;
    private long lastMs;

    /** States whether a limit requires an early commit. */
    enum Pressure {
        NONE,
        /** The outputs or the cached changes have reached their limit. Later ones have room once a commit has begun. */
        BEGIN_COMMIT,
        /** The stores can free memory only after a commit has ended, or the application wants it to end. */
        COMMIT
    }

    /** The next step of the thread. */
    enum Step {
        /** Continues to process records. */
        CONTINUE,
        /** Processes no more records, so that a commit can begin when the asynchronous calls have completed. */
        AWAIT_CALLS,
        /** Begins a commit, and continues while it is pending. */
        BEGIN_COMMIT,
        /** Commits, and waits for the result. */
        COMMIT
    }

    /** @param hasQueued true if records wait in the queues or in the log */
    record Work(
            boolean hasUncommitted,
            boolean isCommitting,
            boolean hasPendingCalls,
            boolean hasQueued,
            Pressure pressure) {

        boolean isBusy() {
            return isCommitting || hasPendingCalls || hasQueued;
        }
    }

    /** @param idleIntervalMs the minimum time between two commits that begin because there is no more input */
    CommitSchedule(long intervalMs, long idleIntervalMs, long nowMs) {
        this.intervalMs = intervalMs;
        this.idleIntervalMs = Math.min(idleIntervalMs, intervalMs);
        this.lastMs = nowMs;
    }

    /** @param hasRead false if the last poll has found no records */
    Step next(long nowMs, Work work, boolean hasRead) {
        long dueAfterMs = hasRead || work.isBusy() ? intervalMs : idleIntervalMs;
        if (work.pressure == Pressure.NONE && !(work.hasUncommitted && nowMs - since(nowMs) >= dueAfterMs)) {
            return Step.CONTINUE;
        }
        if (work.hasPendingCalls) {
            return Step.AWAIT_CALLS;
        }
        return work.pressure == Pressure.COMMIT ? Step.COMMIT : Step.BEGIN_COMMIT;
    }

    /** Starts the next interval. The time that the commit has taken so far does not count. */
    void onCommit(long nowMs) {
        lastMs = nowMs;
    }

    /** Returns how long the thread may wait for input before a commit is due, in milliseconds. */
    long waitMs(long nowMs, Work work) {
        return work.hasUncommitted
                ? Math.max(0, since(nowMs) - nowMs + (work.isBusy() ? intervalMs : idleIntervalMs))
                : Long.MAX_VALUE;
    }

    /** Returns the time of the last commit. It is corrected if the clock has been set back. */
    private long since(long nowMs) {
        lastMs = Math.min(lastMs, nowMs);
        return lastMs;
    }
}
