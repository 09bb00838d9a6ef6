package io.splashdam.pipeline.internal.task;

import java.util.random.RandomGenerator;

/**
 * Calculates the delay between attempts. The delay doubles with each failure up to a maximum, with a random deviation
 * of 10 %, so that connectors that failed together do not retry together. Used by one thread.
 */
final class Backoff {
    static final long FIRST_DELAY_MS = 100;
    static final long GIVE_UP = -1;

    /** A server with a wrong clock must not stop a connector for days. */
    private static final long MAX_REQUESTED_DELAY_MS = 3_600_000;

    private final long maxDelayMs;
    private final RandomGenerator random;
    private long timeoutMs;
    private long firstFailureMs = -1;
    private long nextDelayMs = FIRST_DELAY_MS;

    /**
     * Creates a backoff.
     *
     * @param timeoutMs how long after the first failure the last attempt may begin; -1 for no limit
     */
    Backoff(long timeoutMs, long maxDelayMs, RandomGenerator random) {
        this.timeoutMs = timeoutMs;
        this.maxDelayMs = maxDelayMs;
        this.random = random;
    }

    /**
     * Returns the delay in milliseconds after a failure at {@code nowMs}, or {@link #GIVE_UP} if the timeout has
     * expired.
     */
    long onFailure(long nowMs) {
        return onFailure(nowMs, 0);
    }

    /**
     * Returns the same, but at least {@code notBeforeMs}, which the external system asked for, up to an hour.
     */
    long onFailure(long nowMs, long notBeforeMs) {
        if (firstFailureMs < 0) {
            firstFailureMs = nowMs;
        }
        long leftMs = timeoutMs < 0 ? Long.MAX_VALUE : firstFailureMs + timeoutMs - nowMs;
        if (leftMs <= 0) {
            return GIVE_UP;
        }
        long delayMs = Math.min(nextDelayMs, maxDelayMs);
        nextDelayMs = Math.min(2 * delayMs, maxDelayMs);
        long jittered = delayMs - delayMs / 10 + random.nextLong(delayMs / 5 + 1);
        return Math.min(
                Math.max(jittered, Math.min(notBeforeMs, Math.max(maxDelayMs, MAX_REQUESTED_DELAY_MS))), leftMs);
    }

    void setTimeoutMs(long timeoutMs) {
        this.timeoutMs = timeoutMs;
    }

    void onSuccess() {
        firstFailureMs = -1;
        nextDelayMs = FIRST_DELAY_MS;
    }
}
