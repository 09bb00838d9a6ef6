package io.splashdam.streams;

import io.splashdam.engine.topology.OffsetReset;
import java.time.Duration;

/**
 * Where a source begins when its application has committed no offset for a partition:
 * {@code Consumed.with(AutoOffsetReset.byDuration(Duration.ofHours(1)))}. Immutable.
 */
public record AutoOffsetReset(OffsetReset reset) {
    /** With the oldest record that the log still has. */
    public static AutoOffsetReset earliest() {
        return new AutoOffsetReset(OffsetReset.EARLIEST);
    }

    /** With what comes after the start. */
    public static AutoOffsetReset latest() {
        return new AutoOffsetReset(OffsetReset.LATEST);
    }

    /** Not at all: without an offset the application does not start. */
    public static AutoOffsetReset none() {
        return new AutoOffsetReset(OffsetReset.NONE);
    }

    /** With the first record that is not older than {@code duration} (KIP-1106); with what comes after the start where none is. */
    public static AutoOffsetReset byDuration(Duration duration) {
        return new AutoOffsetReset(OffsetReset.byDurationMs(duration.toMillis()));
    }
}
