package io.splashdam.streams.kstream;

import io.splashdam.streams.kstream.internals.Arguments;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Specifies the name and the grace period of an operator with timers: {@code Timed.as("unpaid").withGrace(Duration.ofMinutes(1))}. Kafka
 * Streams does not have this class. Immutable.
 *
 * <p>Timers fire as {@code docs/guides/dsl/timers.md#when-timers-fire} describes. An input is one call of
 * {@code builder.stream}. An input without records holds all timers that it could refute. Tables do not count as
 * inputs, and neither do the inputs before your own processor. A timestamp far in the future does not count.
 * {@code --close-windows} passes the waiting records, and then fires the pending timers. If these timers set further
 * timers for later times, those stay pending. With {@code late.records.wait.ms=0}, timers wait neither for a slower
 * input nor for a batch of older records.
 *
 * <p>An application outside of a pipeline always counts as a service. These rules apply in a service:
 *
 * <ul>
 *   <li>An order of 12:00:00 that arrives at 12:00:01, with a deadline of 30 minutes, is reported at 12:30:03. That
 *       adds the second by which records lag, and the wait of two seconds.
 *   <li>Time also passes while the service is stopped or frozen. While records arrive out of order, time advances only
 *       to the oldest of them. A batch of older records is read to its end before their timers fire.
 *   <li>Event time follows the wall clock, but stays behind it by the wait and by the least lag that any record has
 *       had. If the newest record of an old export is from Monday 12:00 and is processed on Friday 09:00, event time is
 *       Monday 13:00 on Friday 10:00.
 *   <li>The wall clock does not advance event time while a source of the process is failing or is copying a backlog.
 *       The same holds for 30 seconds after the start of a pipeline with a source plugin, and after the restart of a
 *       pipeline with an HTTP source.
 *   <li>A source has been read up to its last poll. If the payments come from a database with
 *       {@code poll.interval.ms=60000}, an alert comes up to a minute later.
 *   <li>A late record delays all timers of its task by one wait, and a series of late records delays them by up to two
 *       minutes.
 *   <li>After a start, wall-clock timers wait until the existing input has been processed.
 *   <li>A recalculation fires the event-time timers that the wall clock had fired, so a sink does not send their
 *       results again.
 * </ul>
 *
 * <p>The store {@code NAME-timers} shows up to 16 timers of a key, and counts the others as {@code further}. For
 * {@code notFollowedBy}, it has the waiting records and their deadlines. That operator keeps the latest 64 followers of
 * a key, and those that are at most one duration apart count as one. No follower is removed before the records that it
 * may follow have been read up to it.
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
