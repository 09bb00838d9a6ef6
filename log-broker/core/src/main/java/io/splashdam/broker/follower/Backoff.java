package io.splashdam.broker.follower;

/**
 * Delays retries exponentially. The first delays are short, because a follower often learns of an election a moment before
 * the leader does. Not thread-safe.
 */
final class Backoff {
    private static final long FIRST_DELAY_MS = 10;
    private static final long MAX_DELAY_MS = 500;

    /** Failures are expected during an election, so they are reported only when they have lasted this long. */
    private static final long REPORT_AFTER_MS = 5_000;

    private long delayMs;
    private long failures;
    private long dueMs;
    private long firstFailureMs;
    private boolean isReported;

    /** Notes a failure. Returns whether it should be logged, which is the case once in a series. */
    boolean onFailure(long nowMs) {
        firstFailureMs = failures == 0 ? nowMs : firstFailureMs;
        delayMs = failures == 0 ? FIRST_DELAY_MS : Math.min(MAX_DELAY_MS, 2 * delayMs);
        dueMs = nowMs + delayMs;
        failures++;
        return onWaiting(nowMs, nowMs);
    }

    /**
     * Notes that a response is missing since {@code expectedMs}. Returns whether that should be logged, like a failure.
     */
    boolean onWaiting(long expectedMs, long nowMs) {
        boolean isDue = !isReported && nowMs - (failures == 0 ? expectedMs : firstFailureMs) >= REPORT_AFTER_MS;
        isReported |= isDue;
        return isDue;
    }

    void reset() {
        failures = 0;
        isReported = false;
    }

    /** Returns the time until the next attempt, or 0 if it is due. */
    long remainingMs(long nowMs) {
        return failures == 0 ? 0 : Math.max(0, dueMs - nowMs);
    }
}
