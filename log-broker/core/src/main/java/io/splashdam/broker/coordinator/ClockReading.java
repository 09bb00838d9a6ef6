package io.splashdam.broker.coordinator;

/**
 * Holds the current time on the monotonic clock and on the wall clock. All timeouts are measured with {@code nowMs},
 * which never jumps. {@code wallMs} is only written into records and compared with timestamps in records.
 *
 * @param nowMs monotonic time in milliseconds, from an arbitrary origin
 * @param wallMs milliseconds since 1970; can jump when the system time is changed
 * @param earliestWallMs the earliest that the time can be. It is below {@code wallMs} if the clock is in doubt
 */
public record ClockReading(long nowMs, long wallMs, long earliestWallMs) {
    /** Creates the reading of a reliable clock. */
    public ClockReading(long nowMs, long wallMs) {
        this(nowMs, wallMs, wallMs);
    }

    /**
     * Converts a wall-clock timestamp from a record to monotonic time. A timestamp in the future is treated as the
     * current time.
     */
    public long toMonotonicMs(long recordedWallMs) {
        return nowMs - Math.max(0, wallMs - recordedWallMs);
    }

    /** Converts a timestamp like {@link #toMonotonicMs}, but never overestimates its age. Used for what expires. */
    public long toLatestMonotonicMs(long recordedWallMs) {
        return nowMs - Math.max(0, earliestWallMs - recordedWallMs);
    }

    /** Returns whether a timestamp is recent. One in the far future is not, because a wrong clock has written it. */
    public boolean isWithin(long recordedWallMs, long intervalMs) {
        return Math.abs(wallMs - recordedWallMs) < intervalMs;
    }
}
