package io.splashdam.broker.replication;

/**
 * Limits how far a leader appends ahead of one set of replicas: by as many bytes as they have recently copied
 * in one interval. With an interval of 2 s and followers that copy 5 MB/s, about 10 MB may be uncommitted. Not
 * thread-safe.
 */
public final class ReplicationWindow {
    private final Limits limits;
    private long uncommittedBytes;
    private long intervalStartMs;
    private long copiedBytes;
    private long previouslyCopiedBytes;

    /**
     * Holds the limits of all windows of a broker.
     *
     * @param minBytes the size after a pause. It doubles with each fetch while the followers keep up
     * @param maxBytes limits the backlog if fast followers suddenly become slow
     */
    public record Limits(long intervalMs, long minBytes, long maxBytes) {
        /** Derives the limits from the settings of followers. The defaults result in 2 s, 1 MiB and 60 MiB. */
        public static Limits of(long maxLagMs, int partitionMaxBytes, int responseMaxBytes) {
            long minBytes = Math.min(1 << 20, partitionMaxBytes);
            return new Limits(Math.max(1, Math.min(2_000, maxLagMs / 15)), minBytes, 6L * responseMaxBytes);
        }

        /**
         * Returns the limits for appends that are acknowledged before they are copied. Their backlog takes at most a third of
         * the lag time, so the followers stay in sync.
         */
        public Limits forAcksOne() {
            return new Limits(5 * intervalMs, 5 * minBytes, 5 * maxBytes);
        }
    }

    /** Creates a window of the smallest size. */
    public ReplicationWindow(Limits limits, long nowMs) {
        this.limits = limits;
        intervalStartMs = nowMs;
    }

    /** Returns whether less than the given part of the window is in use. A request of any size may then be appended. */
    public boolean isBelow(double fraction, long nowMs) {
        roll(nowMs);
        long recentBytes = Math.min(limits.maxBytes(), Math.max(copiedBytes, previouslyCopiedBytes));
        return uncommittedBytes < fraction * Math.max(limits.minBytes(), recentBytes);
    }

    /** Counts bytes that are about to be appended. */
    public void reserve(int bytes) {
        uncommittedBytes += bytes;
    }

    /** Releases reserved bytes. They only enlarge the window if the replicas have stored them. */
    public void release(int bytes, boolean isCopied, long nowMs) {
        roll(nowMs);
        uncommittedBytes -= bytes;
        copiedBytes += isCopied ? bytes : 0;
    }

    private void roll(long nowMs) {
        long elapsedMs = nowMs - intervalStartMs;
        if (elapsedMs >= limits.intervalMs()) {
            previouslyCopiedBytes = elapsedMs < 2 * limits.intervalMs() ? copiedBytes : 0;
            copiedBytes = 0;
            intervalStartMs = nowMs - elapsedMs % limits.intervalMs();
        }
    }
}
