package io.splashdam.streams.engine.plan.order;

/**
 * Says how an input before windows holds time ({@code InputHold}).
 *
 * @param waitMs for how long an arriving record holds time, or {@link #UNLIMITED}
 * @param graceMs the shortest grace period of the windows. A record that is at most this far behind its partition cannot be late
 * @param delaysOutput true if time triggers output, such as final results, so that users notice the wait
 * @param hasProducers false if the writers are tasks of the pipeline, whose own inputs hold time for the same timestamps
 * @param awaitsWriters true if the writers are tasks of the pipeline, but their records get their timestamps only here
 * @param isExchanged true if an inserted exchange merges the partitions before windows
 * @param readsRowsEarly true for a versioned table. A row that precedes an older row in the log takes the place of that row in the order
 * @param hasTimers true if the records reach timers without passing windows
 */
public record InputWait(
        long waitMs,
        long graceMs,
        boolean delaysOutput,
        boolean hasProducers,
        boolean awaitsWriters,
        boolean isExchanged,
        boolean readsRowsEarly,
        boolean hasTimers) {
    /** The value of {@code late.records.wait.ms} with which the planner chooses the wait. */
    public static final long AUTOMATIC = -1;

    /** The wait of a backfill, which only the end of the input ends. */
    public static final long UNLIMITED = Long.MAX_VALUE;

    /** The wait if it delays output. */
    public static final long SHORT_MS = 2_000;

    /** The wait otherwise. A Java producer retries for this long by default. */
    public static final long LONG_MS = 120_000;
}
