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
 *
 * <p>These rules apply to all operators with timers:
 *
 * <ul>
 *   <li>For {@code notFollowedBy}, a payment with the same timestamp as its order counts as following it. With the same stream on both
 *       sides of {@code notFollowedBy}, each record would therefore follow itself; use {@code silentFor} for that case.
 *   <li>As with windows, only records that reach the operator advance its time in a bounded run. If a {@code filter} removes all
 *       records after 14:30, a deadline of 14:30 waits for the next run. {@code --close-windows} also makes {@code silentFor} report
 *       the last record of every key.
 *   <li>Records with the same timestamp keep their order of arrival, and precede the timers of that time. A result has the time of its
 *       record or timer, and later windows wait for it.
 *   <li>In a pipeline, {@code notFollowedBy} remembers a payment as long as windows stay open, so a late order still finds it.
 *       {@code keepInput} or {@code windows.open.ms} limits this state. Outside of a pipeline, the default is one duration. An order
 *       whose payment may have been removed is reported as late, and is not forwarded.
 *   <li>A function that throws an exception changes nothing. If the exception handler continues, or after {@code resume --skip}, the
 *       record or timer is skipped.
 *   <li>The stores {@code NAME-waiting}, {@code NAME-timers} and {@code NAME-state} can hold input records, so a changed class of the
 *       input is a change of the state.
 *   <li>For {@code silentFor} and {@code process}, each input can refute an absence.
 *   <li>With {@code withRecordsAtOnce()}, only the timers wait, and records are passed in the order in which they are read.
 * </ul>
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
