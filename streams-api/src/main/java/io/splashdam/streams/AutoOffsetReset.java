package io.splashdam.streams;

import io.splashdam.engine.topology.OffsetReset;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Specifies where a source starts if the application has no committed offset for a partition. Immutable. */
public class AutoOffsetReset {
    private final OffsetReset reset;

    private AutoOffsetReset(OffsetReset reset) {
        this.reset = reset;
    }

    /** Creates a copy. */
    protected AutoOffsetReset(AutoOffsetReset other) {
        this(other.reset);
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
        return new AutoOffsetReset(OffsetReset.byDurationMs(duration.toMillis()));
    }

    /** Converts a deprecated policy. Returns null for null. Kafka Streams does not have this method. */
    @SuppressWarnings("deprecation")
    public static @Nullable AutoOffsetReset of(Topology.@Nullable AutoOffsetReset policy) {
        if (policy == null) {
            return null;
        }
        return policy == Topology.AutoOffsetReset.EARLIEST ? earliest() : latest();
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
