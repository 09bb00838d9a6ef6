package io.splashdam.streams.engine.metrics;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Estimates for how long the next record of a partition has been waiting. It has arrived after its timestamp, and after
 * the last measurement at which the log ended before it. The second bound keeps old event times from counting as lag.
 *
 * <p>Thread-safe. The lock is needed because the reader and the measurements are on different threads.
 */
final class InputLag {
    private static final int MAX_ENDS = 64;

    /** The measured ends of the log that the reader has not passed, the oldest first. */
    private final Deque<End> ends = new ArrayDeque<>();

    private long nextOffset;
    private long timestampMs = InputLags.UNKNOWN_TIME;
    private long arrivedAfterMs = InputLags.UNKNOWN_TIME;

    private record End(long offset, long measuredMs) {}

    synchronized void advance(long offset, long recordTimestampMs) {
        nextOffset = offset;
        timestampMs = recordTimestampMs < 0 ? timestampMs : recordTimestampMs;
    }

    /** Returns the lag for an end offset that was measured at the given time. */
    synchronized InputLags.Lag measure(long endOffset, long measuredMs, long nowMs) {
        if (ends.size() == MAX_ENDS) {
            ends.removeLast();
        }
        ends.add(new End(endOffset, measuredMs));
        while (!ends.isEmpty() && ends.element().offset() <= nextOffset) {
            arrivedAfterMs = ends.remove().measuredMs();
        }
        if (endOffset <= nextOffset) {
            return new InputLags.Lag(0, 0);
        }
        long boundMs = Math.max(timestampMs, arrivedAfterMs);
        // The record was in the log at this time, even if its timestamp is unknown or in the future.
        long seenMs = ends.element().measuredMs();
        long sinceMs = boundMs < 0 ? seenMs : Math.min(boundMs, seenMs);
        return new InputLags.Lag(endOffset - nextOffset, Math.max(0, nowMs - sinceMs));
    }
}
