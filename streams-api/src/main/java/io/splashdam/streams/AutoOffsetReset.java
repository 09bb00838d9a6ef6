package io.splashdam.streams;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Specifies where a source starts if the application has no committed offset for a partition. Immutable. */
public class AutoOffsetReset {
    /** The duration of {@link #byDuration}. It is empty for the other policies. */
    protected final Optional<Duration> duration;

    private final Kind kind;
    private final long durationMs;

    @SuppressWarnings("deprecation")
    private final Topology.@Nullable AutoOffsetReset legacy;

    private enum Kind {
        EARLIEST,
        LATEST,
        BY_DURATION,
        NONE
    }

    private AutoOffsetReset(Kind kind) {
        this(kind, Optional.empty(), null);
    }

    @SuppressWarnings("deprecation")
    private AutoOffsetReset(Kind kind, Optional<Duration> duration, Topology.@Nullable AutoOffsetReset legacy) {
        this.kind = kind;
        this.duration = duration;
        this.durationMs = duration.map(Duration::toMillis).orElse(-1L);
        this.legacy = legacy;
    }

    /** Creates a copy. */
    protected AutoOffsetReset(AutoOffsetReset other) {
        this(other.kind, other.duration, other.legacy);
    }

    /** Starts with the oldest record. */
    public static AutoOffsetReset earliest() {
        return new AutoOffsetReset(Kind.EARLIEST);
    }

    /** Starts at the log end offset. */
    public static AutoOffsetReset latest() {
        return new AutoOffsetReset(Kind.LATEST);
    }

    /** Refuses to start the application. */
    public static AutoOffsetReset none() {
        return new AutoOffsetReset(Kind.NONE);
    }

    /** Starts with the first record that is not older than a duration, which must not be negative (KIP-1106). */
    public static AutoOffsetReset byDuration(Duration duration) {
        if (duration.isNegative()) {
            throw new IllegalArgumentException("Duration cannot be negative");
        }
        return new AutoOffsetReset(Kind.BY_DURATION, Optional.of(duration), null);
    }

    /** Converts a deprecated policy. Returns null for null. Kafka Streams does not have this method. */
    @SuppressWarnings("deprecation")
    public static @Nullable AutoOffsetReset of(Topology.@Nullable AutoOffsetReset policy) {
        if (policy == null) {
            return null;
        }
        Kind kind = policy == Topology.AutoOffsetReset.EARLIEST ? Kind.EARLIEST : Kind.LATEST;
        return new AutoOffsetReset(kind, Optional.empty(), policy);
    }

    /** Returns the policy that {@link #of} has converted, or null. Kafka Streams does not have this method. */
    @SuppressWarnings("deprecation")
    public Topology.@Nullable AutoOffsetReset legacy() {
        return legacy;
    }

    /** Returns the duration of {@link #byDuration}, or -1 for other policies. Kafka Streams does not have this method. */
    public long durationMs() {
        return durationMs;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof AutoOffsetReset that && kind == that.kind && durationMs == that.durationMs;
    }

    @Override
    public int hashCode() {
        return Objects.hash(kind, durationMs);
    }
}
