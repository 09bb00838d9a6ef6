package io.splashdam.streams.kstream;

import io.splashdam.streams.kstream.internals.Arguments;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Specifies the name and the grace period of an operator with timers: {@code Timed.as("unpaid").withGrace(Duration.ofMinutes(1))}. Kafka
 * Streams does not have this class. Immutable.
 */
public final class Timed {
    static final Timed DEFAULT = new Timed(null, 0, false);

    private final @Nullable String name;
    private final long graceMs;
    private final boolean passesRecordsAtOnce;

    private Timed(@Nullable String name, long graceMs, boolean passesRecordsAtOnce) {
        this.name = name;
        this.graceMs = graceMs;
        this.passesRecordsAtOnce = passesRecordsAtOnce;
    }

    /** Specifies the name of the operator, or null for a generated one. Its stores are {@code NAME-state}, {@code NAME-timers} and {@code NAME-waiting}. */
    public static Timed as(@Nullable String name) {
        return new Timed(name, 0, false);
    }

    /**
     * Lets records and timers wait until event time has passed them by {@code grace}, so that records may arrive that much later than newer
     * ones. The default is no grace period. Input that exists already needs none, whatever its order.
     *
     * @throws IllegalArgumentException if the duration is null or negative
     */
    public Timed withGrace(Duration grace) {
        return new Timed(name, Arguments.nonNegativeMs(grace, "grace"), passesRecordsAtOnce);
    }

    /**
     * Lets {@link KGroupedStream#process} pass each record to its function as soon as it is read. Timers still wait for older records, and for the
     * grace period. Records are then not sorted, and a record can precede a timer with an earlier time.
     */
    public Timed withRecordsAtOnce() {
        return new Timed(name, graceMs, true);
    }

    /** Returns true after {@link #withRecordsAtOnce}. */
    public boolean passesRecordsAtOnce() {
        return passesRecordsAtOnce;
    }

    /** Returns the name, or null if it is generated. */
    public @Nullable Named named() {
        return name == null ? null : Named.as(name);
    }

    /** Returns the grace period in milliseconds. */
    public long graceMs() {
        return graceMs;
    }
}
