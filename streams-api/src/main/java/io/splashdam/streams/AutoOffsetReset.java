package io.splashdam.streams;

import io.splashdam.streams.engine.topology.OffsetReset;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Specifies where a source starts if the application has no committed offset for a partition. Immutable. */
public class AutoOffsetReset {
    /** The duration of {@link #byDuration}. It is empty for the other policies. */
    protected final Optional<Duration> duration;

    private final OffsetReset reset;

    @SuppressWarnings("deprecation")
    private final Topology.@Nullable AutoOffsetReset legacy;

    private AutoOffsetReset(OffsetReset reset) {
        this(reset, Optional.empty(), null);
    }

    @SuppressWarnings("deprecation")
    private AutoOffsetReset(OffsetReset reset, Optional<Duration> duration, Topology.@Nullable AutoOffsetReset legacy) {
        this.reset = reset;
        this.duration = duration;
        this.legacy = legacy;
    }

    /** Creates a copy. */
    protected AutoOffsetReset(AutoOffsetReset other) {
        this(other.reset, other.duration, other.legacy);
    }

    /** Starts with the oldest record. */
    public static AutoOffsetReset earliest() {
        return new AutoOffsetReset(OffsetReset.EARLIEST);
    }

    /** Starts at the log end offset. */
    public static AutoOffsetReset latest() {
        return new AutoOffsetReset(OffsetReset.LATEST);
    }

    /** Refuses to start the application. */
    public static AutoOffsetReset none() {
        return new AutoOffsetReset(OffsetReset.NONE);
    }

    /** Starts with the first record that is not older than a duration, which must not be negative (KIP-1106). */
    public static AutoOffsetReset byDuration(Duration duration) {
        if (duration.isNegative()) {
            throw new IllegalArgumentException("Duration cannot be negative");
        }
        return new AutoOffsetReset(OffsetReset.byDurationMs(duration.toMillis()), Optional.of(duration), null);
    }

    /** Converts a deprecated policy. Returns null for null. Kafka Streams does not have this method. */
    @SuppressWarnings("deprecation")
    public static @Nullable AutoOffsetReset of(Topology.@Nullable AutoOffsetReset policy) {
        if (policy == null) {
            return null;
        }
        OffsetReset reset = policy == Topology.AutoOffsetReset.EARLIEST ? OffsetReset.EARLIEST : OffsetReset.LATEST;
        return new AutoOffsetReset(reset, Optional.empty(), policy);
    }

    /** Returns the policy that {@link #of} has converted, or null. Kafka Streams does not have this method. */
    @SuppressWarnings("deprecation")
    public Topology.@Nullable AutoOffsetReset legacy() {
        return legacy;
    }

    /** Returns the engine's description of this policy. */
    public OffsetReset reset() {
        return reset;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof AutoOffsetReset that && Objects.equals(reset, that.reset);
    }

    @Override
    public int hashCode() {
        return Objects.hashCode(reset);
    }
}
