package io.splashdam.streams.kstream;

import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Defines windows that move with the records. Two records are in the same window if their timestamps differ by at most
 * the time difference. Both ends of a window are inclusive.
 *
 * <pre>{@code
 * SlidingWindows.ofTimeDifferenceAndGrace(Duration.ofMinutes(10), Duration.ofMinutes(1))
 * }</pre>
 */
public final class SlidingWindows {
    private final long timeDifferenceMs;
    private final long graceMs;

    /** The field must not be final, because the fingerprint of a pipeline includes all final fields. */
    private boolean hasGracePeriod;

    private SlidingWindows(long timeDifferenceMs, long graceMs, boolean hasGracePeriod) {
        this.timeDifferenceMs = timeDifferenceMs;
        this.graceMs = graceMs;
        this.hasGracePeriod = hasGracePeriod;
        if (timeDifferenceMs < 0) {
            throw new IllegalArgumentException("Window time difference must not be negative.");
        }
        if (graceMs < 0) {
            throw new IllegalArgumentException("Window grace period must not be negative.");
        }
    }

    /** Creates sliding windows of this length. Late records are dropped, unless the windows {@linkplain #hasGracePeriod stay open}. */
    public static SlidingWindows ofTimeDifferenceWithNoGrace(Duration timeDifference) {
        return new SlidingWindows(Windows.ms(timeDifference, "timeDifference"), 0, false);
    }

    /**
     * Creates sliding windows of this length. Late records are accepted until stream time has passed the end of their
     * window by {@code afterWindowEnd}.
     */
    public static SlidingWindows ofTimeDifferenceAndGrace(Duration timeDifference, Duration afterWindowEnd) {
        return new SlidingWindows(
                Windows.ms(timeDifference, "timeDifference"), Windows.ms(afterWindowEnd, "afterWindowEnd"), true);
    }

    /** Returns the length of a window in milliseconds. */
    public long timeDifferenceMs() {
        return timeDifferenceMs;
    }

    /** Returns the grace period in milliseconds. */
    public long gracePeriodMs() {
        return graceMs;
    }

    /**
     * Returns false if these windows come from {@link #ofTimeDifferenceWithNoGrace}. A pipeline then keeps them open, unless the
     * topology needs them to close. Kafka Streams does not have this method.
     */
    public boolean hasGracePeriod() {
        return hasGracePeriod;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof SlidingWindows windows
                && windows.timeDifferenceMs == timeDifferenceMs
                && windows.graceMs == graceMs;
    }

    @Override
    public int hashCode() {
        return Objects.hash(timeDifferenceMs, graceMs);
    }

    @Override
    public String toString() {
        return "SlidingWindows{timeDifferenceMs=" + timeDifferenceMs + ", graceMs=" + graceMs + "}";
    }
}
