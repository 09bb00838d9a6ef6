package io.splashdam.streams.engine.localstate;

/**
 * Decides when stores are flushed to disk, so that few changes have to be replayed after a crash. A flush is due after
 * an interval, when many changes have accumulated, or when the changes have stopped. A bounded run ignores the number of changes, because it
 * should end early, and no live input waits for its recovery. Has no side effects; called
 * about once a second by one thread.
 */
public final class FlushSchedule {
    /** This many changes can be replayed in a few seconds. */
    private static final long MANY_CHANGES = 5_000_000;

    /** This many changes can be replayed in about a second. */
    private static final long SOME_CHANGES = 1_000_000;

    /** Writing them takes about as long, so they wait this long after a flush, unless they become many. */
    private static final long SOME_CHANGES_INTERVAL_MS = 8_000;

    /** This many changes can be replayed without a noticeable delay. */
    private static final long FEW_CHANGES = 10_000;

    private final long intervalMs;
    private long flushedMs;
    private long seen;

    /**
     * Creates a schedule whose first interval starts at {@code nowMs}.
     *
     * @param intervalMs the setting {@code state.flush.interval.ms}
     */
    public FlushSchedule(long intervalMs, long nowMs) {
        this.intervalMs = intervalMs;
        this.flushedMs = nowMs;
    }

    /**
     * Returns true if the stores should be flushed now.
     *
     * @param changes the number of changes that would have to be replayed after a crash now
     * @param isBounded true in a bounded run
     */
    public boolean isDue(long nowMs, long changes, boolean isBounded) {
        boolean isQuiet = changes == seen && changes > FEW_CHANGES;
        long waitMs =
                changes >= SOME_CHANGES && !isBounded ? Math.min(intervalMs, SOME_CHANGES_INTERVAL_MS) : intervalMs;
        boolean areMany = changes >= MANY_CHANGES && !isBounded;
        boolean isDue = isQuiet || areMany || (changes > 0 && nowMs - flushedMs >= waitMs);
        seen = isDue ? 0 : changes;
        // The second condition is true if the clock has been set back.
        if (isDue || nowMs < flushedMs) {
            flushedMs = nowMs;
        }
        return isDue;
    }
}
