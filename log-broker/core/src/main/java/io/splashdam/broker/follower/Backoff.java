package io.splashdam.broker.follower;

/**
 * Delays retries exponentially. The first delays are short, because a follower often learns of an election a moment before
 * the leader does. Not thread-safe.
 */
final class Backoff {
    private static final long FIRST_DELAY_MS = 10;
    private static final long MAX_DELAY_MS = 500;

    /** Failures are expected during an election, so they are reported only after about five seconds. */
    private static final int REPORTED_FAILURE = 16;

    private long delayMs;
    private long failures;
    private long dueMs;

    /** Notes a failure. Returns whether it should be logged, which is the case once in a series. */
    boolean onFailure(long nowMs) {
        delayMs = failures == 0 ? FIRST_DELAY_MS : Math.min(MAX_DELAY_MS, 2 * delayMs);
        dueMs = nowMs + delayMs;
        return ++failures == REPORTED_FAILURE;
    }

    void reset() {
        failures = 0;
    }

    /** Returns the time until the next attempt, or 0 if it is due. */
    long remainingMs(long nowMs) {
        return failures == 0 ? 0 : Math.max(0, dueMs - nowMs);
    }
}
