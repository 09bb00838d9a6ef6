package io.splashdam.streams.kstream;

import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Defines windows that group records of a key into sessions. A session ends when no record follows within the
 * inactivity gap.
 *
 * <pre>{@code
 * SessionWindows.ofInactivityGapAndGrace(Duration.ofMinutes(30), Duration.ofMinutes(1))
 * }</pre>
 *
 * <p>A record that belongs to a closed session begins a second session. With a longer
 * {@code Materialized.withRetention}, it updates the first session instead.
 */
public final class SessionWindows {
    private final long gapMs;
    private final long graceMs;

    /** The field must not be final, because the fingerprint of a pipeline includes all final fields. */
    private boolean hasGracePeriod;

    private SessionWindows(long gapMs, long graceMs, boolean hasGracePeriod) {
        this.gapMs = gapMs;
        this.graceMs = graceMs;
        this.hasGracePeriod = hasGracePeriod;
        if (gapMs < 0) {
            throw new IllegalArgumentException("Gap time cannot be negative.");
        }
        if (graceMs < 0) {
            throw new IllegalArgumentException("Grace period cannot be negative.");
        }
    }

    /** Creates sessions that end after {@code inactivityGap} without a record. Late records are dropped, unless the sessions {@linkplain #hasGracePeriod stay open}. */
    public static SessionWindows ofInactivityGapWithNoGrace(Duration inactivityGap) {
        return new SessionWindows(Windows.ms(inactivityGap, "inactivityGap"), 0, false);
    }

    /**
     * Creates sessions that end after {@code inactivityGap} without a record. Late records are accepted until stream
     * time has passed the end of their session by {@code afterWindowEnd}.
     */
    public static SessionWindows ofInactivityGapAndGrace(Duration inactivityGap, Duration afterWindowEnd) {
        return new SessionWindows(
                Windows.ms(inactivityGap, "inactivityGap"), Windows.ms(afterWindowEnd, "afterWindowEnd"), true);
    }

    /** Returns the inactivity gap in milliseconds. */
    public long inactivityGap() {
        return gapMs;
    }

    /** Returns the grace period in milliseconds. */
    public long gracePeriodMs() {
        return graceMs;
    }

    /**
     * Returns false if these windows come from {@link #ofInactivityGapWithNoGrace}. A pipeline then keeps them open, unless the
     * topology needs them to close. Kafka Streams does not have this method.
     */
    public boolean hasGracePeriod() {
        return hasGracePeriod;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof SessionWindows windows && windows.gapMs == gapMs && windows.graceMs == graceMs;
    }

    @Override
    public int hashCode() {
        return Objects.hash(gapMs, graceMs);
    }

    @Override
    public String toString() {
        return "SessionWindows{gapMs=" + gapMs + ", graceMs=" + graceMs + "}";
    }
}
