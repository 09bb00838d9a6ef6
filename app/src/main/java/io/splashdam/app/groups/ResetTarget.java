package io.splashdam.app.groups;

import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.TimeText;
import java.time.Instant;
import java.time.InstantSource;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.jspecify.annotations.Nullable;

/**
 * The target of an offset reset. Pure.
 *
 * @param lookup the offset to look up at the broker; null if the target is relative to the committed offset or a fixed
 *     offset
 * @param shift number of records to move the committed offset, negative for backwards
 * @param fixed a fixed offset, or null
 */
record ResetTarget(
        @Nullable OffsetSpec lookup, long shift, @Nullable Long fixed) {

    static ResetTarget earliest() {
        return new ResetTarget(OffsetSpec.earliest(), 0, null);
    }

    static ResetTarget latest() {
        return new ResetTarget(OffsetSpec.latest(), 0, null);
    }

    static ResetTarget current() {
        return new ResetTarget(null, 0, null);
    }

    static ResetTarget shiftedBy(long records) {
        return new ResetTarget(null, records, null);
    }

    static ResetTarget offset(long offset) {
        return new ResetTarget(null, 0, offset);
    }

    /**
     * Returns a target for a time in Kafka's format {@code 2026-11-21T02:30:00.000}. The time is in UTC unless the text
     * contains an offset.
     */
    static ResetTarget at(String dateTime) {
        return time(TimeText.dateTime(dateTime)
                .orElseThrow(() -> CommandFailure.usage(
                        "--to-datetime " + dateTime + " is not a valid time", "write it as 2026-11-21T02:30:00.000")));
    }

    /**
     * Returns a target that lies the given time in the past. The duration has the ISO 8601 format, such as {@code
     * PT1H30M} or {@code P2D}.
     */
    static ResetTarget ago(String duration, InstantSource clock) {
        return time(TimeText.ago(duration, clock)
                .orElseThrow(() -> CommandFailure.usage(
                        "--by-duration " + duration + " is not a valid duration", "write it as PT1H30M or P2D")));
    }

    /** Returns true if the target is defined by the committed offset. */
    boolean isRelative() {
        return lookup == null && fixed == null;
    }

    /** Returns the new offset of a partition, limited to the start and end of its log. */
    long within(long start, long end, long committed, long found) {
        long wanted = fixed != null ? fixed : lookup == null ? committed + shift : found < 0 ? end : found;
        return Math.max(start, Math.min(end, wanted));
    }

    private static ResetTarget time(Instant instant) {
        return new ResetTarget(OffsetSpec.forTimestamp(instant.toEpochMilli()), 0, null);
    }
}
