package io.splashdam.streams.engine.topology;

import io.splashdam.streams.AutoOffsetReset;
import io.splashdam.streams.errors.TopologyException;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Specifies the position at which a source starts to read a partition for which the application has no committed
 * offset, or continues if its offset is out of range.
 *
 * @param kind the rule that determines the position
 * @param backMs for {@link Kind#BY_DURATION}: the distance from the current time back to the start position, in
 *     milliseconds
 */
public record OffsetReset(Kind kind, long backMs) {
    /** Starts with the oldest record. */
    public static final OffsetReset EARLIEST = new OffsetReset(Kind.EARLIEST, 0);

    /** Starts at the log end offset. */
    public static final OffsetReset LATEST = new OffsetReset(Kind.LATEST, 0);

    /** Refuses to start without a committed offset. */
    public static final OffsetReset NONE = new OffsetReset(Kind.NONE, 0);

    /** Specifies the rule that determines the start position. */
    public enum Kind {
        /** Starts with the oldest record that the log still contains. */
        EARLIEST,

        /** Starts with the records that are written after the application has started. */
        LATEST,

        /** Starts with the first record that is not older than a duration (KIP-1106). */
        BY_DURATION,

        /** Does not start, and reports an error. */
        NONE
    }

    /** Checks that the duration is not negative. */
    public OffsetReset {
        if (backMs < 0) {
            throw new TopologyException("the offset reset of a source is " + -backMs
                    + " ms in the future; expected a duration of at least 0");
        }
    }

    /** Starts with the first record whose timestamp is at most {@code backMs} milliseconds before the current time. */
    public static OffsetReset byDurationMs(long backMs) {
        return new OffsetReset(Kind.BY_DURATION, backMs);
    }

    /** Converts a policy of the API. Returns null for null, which stands for the application's default. */
    public static @Nullable OffsetReset of(@Nullable AutoOffsetReset policy) {
        if (policy == null) {
            return null;
        }
        if (policy.durationMs() >= 0) {
            return byDurationMs(policy.durationMs());
        }
        if (AutoOffsetReset.earliest().equals(policy)) {
            return EARLIEST;
        }
        return AutoOffsetReset.latest().equals(policy) ? LATEST : NONE;
    }

    /** Returns the policy in words, for error messages. */
    @Override
    public String toString() {
        return kind == Kind.BY_DURATION
                ? "by duration (" + backMs + " ms)"
                : kind.name().toLowerCase(Locale.ROOT);
    }
}
