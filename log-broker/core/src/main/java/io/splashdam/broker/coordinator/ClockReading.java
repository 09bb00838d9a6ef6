package io.splashdam.broker.coordinator;

/**
 * Holds the current time on the monotonic clock and on the wall clock. All timeouts are measured with {@code nowMs},
 * which never jumps. {@code wallMs} is only written into records and compared with timestamps in records.
 *
 * @param nowMs monotonic time in milliseconds, from an arbitrary origin
 * @param wallMs milliseconds since 1970; can jump when the system time is changed
 */
public record ClockReading(long nowMs, long wallMs) {
    /**
     * Converts a wall-clock timestamp from a record to monotonic time. A timestamp in the future is treated as the
     * current time.
     */
    public long toMonotonicMs(long recordedWallMs) {
        return nowMs - Math.max(0, wallMs - recordedWallMs);
    }
}
