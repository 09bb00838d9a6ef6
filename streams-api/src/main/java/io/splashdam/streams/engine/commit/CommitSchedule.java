package io.splashdam.streams.engine.commit;

import io.splashdam.streams.engine.log.MinimumCommit;

/**
 * Decides when to commit. While there is input to process, a commit begins one interval after the end of the last one,
 * so that slow commits cover more records, or when a limit has been reached. When all input has been processed and no commit is pending, it begins earlier, because neither the
 * thread nor the disk is busy. While the thread is behind its input, the interval grows to the time for which it has
 * been behind (docs/internals/design/commits.md). In a bounded run, a thread that can continue also waits for the
 * {@link MinimumCommit}.
 *
 * <p>Has no side effects and reads no clock.
 */
public final class CommitSchedule {
    private final Intervals intervals;
    private long lastMs;

    /** When the last commit was last seen pending. */
    private long endedMs;

    /** When the thread last had no records left that it could process. */
    private long caughtUpMs;

    /** When the thread last had no uncommitted work. */
    private long cleanMs;

    private long uncommittedRecords;

    /** True if the run is bounded, and the thread need not wait for anything. */
    private boolean needsMinimum;

    /**
     * Holds the times between two commits.
     *
     * @param idleMs the minimum if there is no more input
     * @param busyMs the time if there is more input
     * @param backlogMs the maximum if the thread has been behind its input for long
     * @param minimum the least work of a commit in a bounded run
     */
    public record Intervals(long idleMs, long busyMs, long backlogMs, MinimumCommit minimum) {
        public Intervals {
            idleMs = Math.min(idleMs, busyMs);
            backlogMs = Math.max(busyMs, backlogMs);
        }
    }

    /** States whether a limit requires an early commit. */
    public enum Pressure {
        NONE,
        /** The outputs or the cached changes have reached their limit. Later ones have room once a commit has begun. */
        BEGIN_COMMIT,
        /** The stores can free memory only after a commit has ended, or the application wants it to end. */
        COMMIT
    }

    /** The next step of the thread. */
    public enum Step {
        /** Continues to process records. */
        CONTINUE,
        /** Begins a commit, and continues while it is pending. */
        BEGIN_COMMIT,
        /** Commits, and waits for the result. */
        COMMIT
    }

    /** @param hasQueued true if records wait in the queues or in the log */
    public record Work(
            boolean hasUncommitted,
            boolean isCommitting,
            boolean hasPendingCalls,
            boolean hasQueued,
            Pressure pressure) {

        boolean isBusy() {
            return isCommitting || hasPendingCalls || hasQueued;
        }
    }

    public CommitSchedule(Intervals intervals, long nowMs) {
        this.intervals = intervals;
        this.lastMs = nowMs;
        this.endedMs = nowMs;
        this.caughtUpMs = nowMs;
        this.cleanMs = nowMs;
    }

    /** Called after each time slice. A thread is behind if it has made progress, and more records are waiting. */
    public void onWorked(long nowMs, boolean isBehind) {
        if (!isBehind || nowMs < caughtUpMs) {
            caughtUpMs = nowMs;
        }
    }

    /**
     * Called after each time slice.
     *
     * @param continuesBoundedRun true if the run is bounded, and the thread has made progress or has a record that it can process
     */
    public void onProcessed(int records, boolean continuesBoundedRun) {
        uncommittedRecords += records;
        needsMinimum = continuesBoundedRun;
    }

    /** @param hasRead false if the last poll has found no records */
    public Step next(long nowMs, Work work, boolean hasRead) {
        if (work.isCommitting) {
            endedMs = nowMs;
        }
        if (!work.hasUncommitted) {
            onClean(nowMs);
        }
        if (work.pressure == Pressure.NONE && !isDue(nowMs, work, hasRead)) {
            return Step.CONTINUE;
        }

        return work.pressure == Pressure.COMMIT ? Step.COMMIT : Step.BEGIN_COMMIT;
    }

    private boolean isDue(long nowMs, Work work, boolean hasRead) {
        if (!work.hasUncommitted || dueInMs(nowMs, hasRead || work.isBusy()) > 0) {
            return false;
        }
        return !needsMinimum || intervals.minimum.isReached(uncommittedRecords, nowMs - cleanMs);
    }

    private void onClean(long nowMs) {
        cleanMs = nowMs;
        uncommittedRecords = 0;
    }

    /** Starts the next interval. The time that the commit has taken so far does not count. */
    public void onCommit(long nowMs) {
        lastMs = nowMs;
        endedMs = nowMs;
        onClean(nowMs);
    }

    /** Called when the thread has waited for a pending commit. Otherwise the wait would use up the next interval. */
    public void onAwaited(long nowMs) {
        endedMs = nowMs;
    }

    /** Returns how long the thread may wait for input before a commit is due, in milliseconds. */
    public long waitMs(long nowMs, Work work) {
        return work.hasUncommitted ? dueInMs(nowMs, work.isBusy()) : Long.MAX_VALUE;
    }

    /** The times of the last commit are corrected if the clock has been set back. */
    private long dueInMs(long nowMs, boolean isBusy) {
        lastMs = Math.min(lastMs, nowMs);
        endedMs = Math.min(endedMs, nowMs);
        long busyMs = Math.max(intervals.busyMs, Math.min(intervals.backlogMs, endedMs - caughtUpMs));
        return Math.max(0, isBusy ? endedMs - nowMs + busyMs : lastMs - nowMs + intervals.idleMs);
    }
}
