package io.splashdam.streams.engine.input;

import java.util.concurrent.TimeUnit;

/**
 * Limits a number of pending items, such as the changes in caches, to what can be processed within a time budget. The
 * cost of an item depends on the application's functions, so the limit begins low and follows the measured time.
 *
 * <p>Has no side effects and reads no clock. Written by one thread; any thread may read the limit.
 */
public final class WorkLimit {
    /** A measurement is trusted for so many times as many items as it has covered. */
    private static final int MAX_GROWTH = 16;

    private final long budgetNs;
    private final int max;
    private volatile int limit;

    public WorkLimit(long budgetMs, int initial, int max) {
        this.budgetNs = TimeUnit.MILLISECONDS.toNanos(budgetMs);
        this.max = max;
        this.limit = initial;
    }

    /** Returns the number of items that may be pending, which is at least 1. */
    int limit() {
        return limit;
    }

    /** Adapts the limit after some items have been processed. */
    void record(int items, long elapsedNs) {
        if (items > 0) {
            double fitting = (double) items * budgetNs / Math.max(1, elapsedNs);
            long trusted = Math.max(limit, (long) items * MAX_GROWTH);
            limit = (int) Math.max(1, Math.min((long) fitting, Math.min(trusted, max)));
        }
    }
}
