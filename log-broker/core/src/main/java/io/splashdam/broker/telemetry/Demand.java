package io.splashdam.broker.telemetry;

/** Derives from the reads of the console how often clients should push. Written by the console, and read by any thread. */
final class Demand {
    static final int WATCHED_INTERVAL_MS = 2_000;
    static final int IDLE_INTERVAL_MS = 10_000;

    /** A console reads this often only while a browser shows it. */
    private static final long WATCHED_GAP_MS = 2_500;

    /** The rare reads of several nodes may follow each other, but not for this long. */
    private static final long WATCHED_AFTER_MS = 5_500;

    /** Each change of the interval causes a line in the log of each client. */
    private static final long HOLD_MS = 60_000;

    private volatile long readMs = Long.MIN_VALUE / 2;
    private volatile long watchedMs = Long.MIN_VALUE / 2;
    private long frequentSinceMs;

    synchronized void onRead(long nowMs) {
        if (nowMs - readMs > WATCHED_GAP_MS) {
            frequentSinceMs = nowMs;
        } else if (nowMs - frequentSinceMs >= WATCHED_AFTER_MS) {
            watchedMs = nowMs;
        }
        readMs = nowMs;
    }

    boolean isRead(long nowMs) {
        return nowMs - readMs < HOLD_MS;
    }

    int intervalMs(long nowMs) {
        return nowMs - watchedMs < HOLD_MS ? WATCHED_INTERVAL_MS : IDLE_INTERVAL_MS;
    }
}
