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

    private SlidingWindows(long timeDifferenceMs, long graceMs) {
        this.timeDifferenceMs = timeDifferenceMs;
        this.graceMs = graceMs;
        if (timeDifferenceMs < 0) {
            throw new IllegalArgumentException("Window time difference must not be negative.");
        }
        if (graceMs < 0) {
            throw new IllegalArgumentException("Window grace period must not be negative.");
        }
    }

    /** Creates sliding windows of this length. Late records are dropped. */
    public static SlidingWindows ofTimeDifferenceWithNoGrace(Duration timeDifference) {
        return ofTimeDifferenceAndGrace(timeDifference, Duration.ZERO);
    }

    /**
     * Creates sliding windows of this length. Late records are accepted until stream time has passed the end of their
     * window by {@code afterWindowEnd}.
     */
    public static SlidingWindows ofTimeDifferenceAndGrace(Duration timeDifference, Duration afterWindowEnd) {
        return new SlidingWindows(
                Windows.ms(timeDifference, "timeDifference"), Windows.ms(afterWindowEnd, "afterWindowEnd"));
    }

    /** Returns the length of a window in milliseconds. */
    public long timeDifferenceMs() {
        return timeDifferenceMs;
    }

    /** Returns the grace period in milliseconds. */
    public long gracePeriodMs() {
        return graceMs;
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
