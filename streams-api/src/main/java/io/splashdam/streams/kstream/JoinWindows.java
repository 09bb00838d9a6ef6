package io.splashdam.streams.kstream;

import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Defines windows that determine which records of two streams are joined. A record with timestamp t is joined with
 * records of the other stream from {@code t - before} to {@code t + after}, both inclusive.
 *
 * <pre>{@code
 * JoinWindows.ofTimeDifferenceAndGrace(Duration.ofMinutes(5), Duration.ofSeconds(10)).before(Duration.ZERO)
 * }</pre>
 *
 * <p>A late record is never reported as having no partner. The exception is {@code processing.order=arrival} without
 * watermarks or {@code withLateRecords}, where it is joined with null, as in Kafka Streams.
 *
 * <p>A record is late if either side has passed the end of the record's window plus the grace period. With a window of one minute, a
 * ride of 12:00 is late after a ride or a payment of 12:02. A late record is still joined with the remaining partners, and is dropped
 * or saved only if there are none. It is never reported as having no partner, because its partner may have been deleted.
 */
public class JoinWindows extends Windows<Window> {
    /** How much earlier a record of the other stream may be, in milliseconds. */
    public final long beforeMs;

    /** How much later a record of the other stream may be, in milliseconds. */
    public final long afterMs;

    /** False if a left or outer join emits a record without a match at once (KAFKA-10847). */
    protected final boolean enableSpuriousResultFix;

    private final long graceMs;

    /** Creates a copy. */
    protected JoinWindows(JoinWindows other) {
        this(other.beforeMs, other.afterMs, other.graceMs, other.enableSpuriousResultFix);
    }

    private JoinWindows(long beforeMs, long afterMs, long graceMs, boolean enableSpuriousResultFix) {
        this.enableSpuriousResultFix = enableSpuriousResultFix;
        this.beforeMs = beforeMs;
        this.afterMs = afterMs;
        this.graceMs = graceMs;
        if (beforeMs + afterMs < 0) {
            throw new IllegalArgumentException("A join window of " + beforeMs + " ms before and " + afterMs
                    + " ms after is empty; their sum must be at least 0");
        }
        if (graceMs < 0) {
            throw new IllegalArgumentException("Grace period must not be negative.");
        }
    }

    /** Joins records whose timestamps differ by at most {@code timeDifference}. Late records are not joined. */
    public static JoinWindows ofTimeDifferenceWithNoGrace(Duration timeDifference) {
        return ofTimeDifferenceAndGrace(timeDifference, Duration.ZERO);
    }

    /**
     * Joins records whose timestamps differ by at most {@code timeDifference}. Late records are accepted until stream
     * time has passed the end of their window by {@code afterWindowEnd}.
     */
    public static JoinWindows ofTimeDifferenceAndGrace(Duration timeDifference, Duration afterWindowEnd) {
        long differenceMs = ms(timeDifference, "timeDifference");
        return new JoinWindows(differenceMs, differenceMs, ms(afterWindowEnd, "afterWindowEnd"), true);
    }

    /**
     * Joins records whose timestamps differ by at most {@code timeDifference}. The grace period is 24 hours minus the
     * size of the window. Left and outer joins emit a record without a match at once, even if a match arrives later.
     *
     * @deprecated Use {@link #ofTimeDifferenceAndGrace}, which emits such a record only when its window has closed.
     */
    @Deprecated
    public static JoinWindows of(Duration timeDifference) {
        long differenceMs = ms(timeDifference, "timeDifference");
        long graceMs = Math.max(0, DEPRECATED_DEFAULT_24_HR_GRACE_PERIOD - 2 * differenceMs);
        return new JoinWindows(differenceMs, differenceMs, graceMs, false);
    }

    /**
     * Returns windows with another grace period.
     *
     * @throws IllegalStateException if these windows were not created by {@link #of}
     * @deprecated Use {@link #ofTimeDifferenceAndGrace}.
     */
    @Deprecated
    public JoinWindows grace(Duration afterWindowEnd) {
        if (enableSpuriousResultFix) {
            throw new IllegalStateException("These windows already have a grace period of " + graceMs
                    + " ms; set it with ofTimeDifferenceAndGrace() instead of grace()");
        }
        return new JoinWindows(beforeMs, afterMs, ms(afterWindowEnd, "afterWindowEnd"), false);
    }

    /**
     * Returns true if left and outer joins hold a record without a match until its window has closed. Kafka Streams
     * does not have this method.
     */
    public boolean waitsForMatches() {
        return enableSpuriousResultFix;
    }

    /**
     * Returns windows in which records of the other stream may be earlier by at most {@code timeDifference}. With a
     * negative value they must be later.
     */
    public JoinWindows before(Duration timeDifference) {
        return new JoinWindows(ms(timeDifference, "timeDifference"), afterMs, graceMs, enableSpuriousResultFix);
    }

    /**
     * Returns windows in which records of the other stream may be later by at most {@code timeDifference}. With a
     * negative value they must be earlier.
     */
    public JoinWindows after(Duration timeDifference) {
        return new JoinWindows(beforeMs, ms(timeDifference, "timeDifference"), graceMs, enableSpuriousResultFix);
    }

    /** Returns how much earlier a record of the other stream may be, in milliseconds. */
    public long beforeMs() {
        return beforeMs;
    }

    /** Returns how much later a record of the other stream may be, in milliseconds. */
    public long afterMs() {
        return afterMs;
    }

    /**
     * Not supported: the window depends on the timestamps of both records.
     *
     * @throws UnsupportedOperationException always
     */
    @Override
    public Map<Long, Window> windowsFor(long timestampMs) {
        throw new UnsupportedOperationException("JoinWindows can only be used with join(). Use TimeWindows,"
                + " SlidingWindows, SessionWindows or UnlimitedWindows with windowedBy()");
    }

    @Override
    public long size() {
        return beforeMs + afterMs;
    }

    @Override
    public long gracePeriodMs() {
        return graceMs;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof JoinWindows windows
                && windows.beforeMs == beforeMs
                && windows.afterMs == afterMs
                && windows.graceMs == graceMs;
    }

    @Override
    public int hashCode() {
        return Objects.hash(beforeMs, afterMs, graceMs);
    }

    @Override
    public String toString() {
        return "JoinWindows{beforeMs=" + beforeMs + ", afterMs=" + afterMs + ", graceMs=" + graceMs + "}";
    }
}
