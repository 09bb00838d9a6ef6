package io.splashdam.engine.runtime;

/**
 * Decides when to commit. While there is input to read, a commit begins after the commit interval. When all input has
 * been read and no commit is pending, it begins earlier, because neither the thread nor the disk is busy. Has no side
 * effects and reads no clock.
 */
final class CommitSchedule {
    private final long intervalMs;
    private final long idleIntervalMs;
    private long lastMs;

    /** @param idleIntervalMs the minimum time between two commits that begin because there is no more input */
    CommitSchedule(long intervalMs, long idleIntervalMs, long nowMs) {
        this.intervalMs = intervalMs;
        this.idleIntervalMs = Math.min(idleIntervalMs, intervalMs);
        this.lastMs = nowMs;
    }

    void began(long nowMs) {
        lastMs = nowMs;
    }

    /** Returns how long to wait for more input, in milliseconds. The wait also ends when a pending commit completes. */
    long waitMs(long nowMs, boolean isCommitting) {
        return Math.max(0, since(nowMs) + (isCommitting ? intervalMs : idleIntervalMs) - nowMs);
    }

    boolean isDue(long nowMs, boolean isDrained, boolean isCommitting) {
        long passedMs = nowMs - since(nowMs);
        return passedMs >= intervalMs || isDrained && !isCommitting && passedMs >= idleIntervalMs;
    }

    /** Returns the time of the last commit. It is corrected if the clock has been set back. */
    private long since(long nowMs) {
        lastMs = Math.min(lastMs, nowMs);
        return lastMs;
    }
}
