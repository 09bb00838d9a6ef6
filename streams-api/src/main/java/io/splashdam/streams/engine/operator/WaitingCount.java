package io.splashdam.streams.engine.operator;

/** Counts the results that wait in one operator of one task; see {@link Operator#countWaiting}. Owned by the task's thread. */
public final class WaitingCount {
    /** Limits the entries of a store that one count reads, because no records are processed meanwhile. */
    private static final int MAX_COUNTED = 10_000;

    private long count;
    private long firstReleaseMs = Long.MAX_VALUE;
    private boolean hasMore;

    /**
     * Adds results that are forwarded when the operator's time reaches {@code releaseMs}.
     *
     * @return false if the limit had been reached, so that the operator has to stop counting
     */
    public boolean add(long results, long releaseMs) {
        if (count >= MAX_COUNTED) {
            hasMore = true;
            return false;
        }
        count += results;
        firstReleaseMs = Math.min(firstReleaseMs, releaseMs);
        return true;
    }

    /** Notes that the operator has stopped counting at a limit of its own. */
    public void leaveOutRest() {
        hasMore = true;
    }

    public long count() {
        return count;
    }

    public long firstReleaseMs() {
        return firstReleaseMs;
    }

    /** Returns true if results have been left out. */
    public boolean hasMore() {
        return hasMore;
    }
}
