package io.splashdam.streams.engine.kafka;

/**
 * Measures how long the cluster has not responded, and decides what to do. Owned by a stream thread. The caller passes
 * the time.
 */
final class ClusterTimeout {
    private static final long PROBE_AFTER_MS = 10_000;
    private static final long PROBE_AGAIN_AFTER_MS = 5_000;

    private final long timeoutMs;
    private final long probeAfterMs;
    private long respondedMs;
    private long probedMs;

    /** The next step. */
    enum Action {
        /** Do nothing. */
        WAIT,
        /** Send a request to check whether the cluster responds. */
        PROBE,
        /** Stop, because the timeout has been exceeded. */
        STOP
    }

    ClusterTimeout(long timeoutMs, long nowMs) {
        this.timeoutMs = timeoutMs;
        this.probeAfterMs = Math.min(PROBE_AFTER_MS, timeoutMs / 3);
        this.respondedMs = nowMs;
        this.probedMs = nowMs;
    }

    /** Called when the cluster has responded. */
    void onResponse(long nowMs) {
        respondedMs = nowMs;
        probedMs = nowMs;
    }

    /** Called when the cluster has not responded to a check. */
    void onProbeFailed(long nowMs) {
        probedMs = nowMs;
    }

    /** Returns what to do now. */
    Action nextAction(long nowMs) {
        if (nowMs < respondedMs) {
            // The system clock was set back.
            onResponse(nowMs);
        }
        boolean wasProbed = probedMs > respondedMs;
        if (wasProbed && nowMs - respondedMs >= timeoutMs) {
            return Action.STOP;
        }
        long sinceMs = wasProbed ? nowMs - probedMs : nowMs - respondedMs;
        return sinceMs >= (wasProbed ? Math.min(PROBE_AGAIN_AFTER_MS, probeAfterMs) : probeAfterMs)
                ? Action.PROBE
                : Action.WAIT;
    }

    /** Returns the time since the last response in milliseconds. */
    long sinceResponseMs(long nowMs) {
        return nowMs - respondedMs;
    }
}
