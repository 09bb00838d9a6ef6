package io.splashdam.streams.kstream;

import java.time.Duration;

/**
 * Configures how the watermark of a source is computed from the timestamps of its records. The watermark of a partition
 * is its latest timestamp minus the allowed out-of-orderness. The watermark of the source is the minimum of its
 * partitions.
 *
 * <p>A partition that is ahead therefore does not make the records of other partitions late. Stream time, which is the
 * maximum of all timestamps, does.
 *
 * <pre>{@code
 * Consumed.with(Serdes.String(), Serdes.String())
 *         .withWatermarks(Watermarks.outOfOrderness(Duration.ofSeconds(5)).idleAfter(Duration.ofMinutes(1)).thenByWallClock())
 * }</pre>
 *
 * <p>The semantics are those of Apache Flink's bounded out-of-orderness and idleness. Immutable.
 *
 * <p>Without watermarks, stream time advances to 12:06 only after a wait in which no record of 12:06 or earlier has
 * arrived. The wall clock must also have passed 12:06 by the length of the wait. If the wait delays output,
 * {@code awaitCaughtUp} returns only after the wait. A bounded run ends without the wait. If Splashdam repartitions an
 * input because of its keys, a partition that falls silent holds stream time for two minutes. If the input also feeds
 * timers, only the wait applies. The time of processors, and of tables with a time to live, waits only behind held
 * records.
 *
 * <p>With {@code thenByWallClock}, time does not pass the last poll of a source. After a freeze of the process, it
 * stands still for two seconds, so that waiting records are read first.
 *
 * <p>Without watermarks, stream time waits for unsorted input. To find such records, a task first scans its backlog, which is faster
 * if you pass an accessor directly, as in {@code withEventTime(Order::placed)}.
 *
 * <p>Watermarks still apply after a repartitioning. If you write to a topic and read it again, declare them for the reader too.
 * Watermarks are refused for {@code builder.table}, {@code at_least_once} and {@code exchange=topic}.
 *
 * <p>Later windows and joins wait for held records also through topics and restarts. Without watermarks, later windows wait only a
 * minute for a quiet partition. Suppose that final sums by minute are added up by hour, and that {@code clicks-1} falls silent at
 * 12:58. The hour closes a minute after {@code clicks-0} has passed 13:00, and a click of 12:59 is then late.
 *
 * <p>A timestamp that is further ahead of the wall clock than {@code timestamp.ahead.max.ms} does not advance time. Up to three such
 * records in a row do not delay the records after them. Topics that Splashdam creates accept such timestamps, but retention by time
 * then deletes neither that record nor the records after it until it has expired.
 *
 * @param outOfOrdernessMs how much older than the latest record of its partition a record may be, in milliseconds
 * @param idleAfterMs after how many milliseconds without new records a partition is idle and no longer holds the
 *     watermark back, by the wall clock. Only a partition that has been read to its end becomes idle. {@link #NEVER}
 *     disables idleness.
 * @param isByWallClock true if event time advances with the wall clock while all partitions are idle, so that the last
 *     windows close
 */
public record Watermarks(long outOfOrdernessMs, long idleAfterMs, boolean isByWallClock) {
    /**
     * The value of {@link #idleAfterMs} with which partitions never become idle. A partition without new records then
     * keeps windows open.
     */
    public static final long NEVER = Long.MAX_VALUE;

    /** Validates the out-of-orderness and the idle time. */
    public Watermarks {
        if (outOfOrdernessMs < 0) {
            throw new IllegalArgumentException(
                    "Expected an out-of-orderness of at least 0 ms, but found " + outOfOrdernessMs + " ms");
        }
        if (idleAfterMs < 1) {
            throw new IllegalArgumentException(
                    "Expected an idle time of at least 1 ms, but found " + idleAfterMs + " ms");
        }
    }

    /** Creates watermarks for partitions whose records may be older than the latest one by at most {@code bound}. */
    public static Watermarks outOfOrderness(Duration bound) {
        return new Watermarks(Windows.ms(bound, "bound"), NEVER, false);
    }

    /** Creates watermarks for partitions whose timestamps never decrease. */
    public static Watermarks ascending() {
        return outOfOrderness(Duration.ZERO);
    }

    /**
     * Marks a partition as idle if it has been read to its end and has had no new records for {@code duration}. An idle
     * partition does not hold the watermark back.
     */
    public Watermarks idleAfter(Duration duration) {
        return new Watermarks(outOfOrdernessMs, Windows.ms(duration, "duration"), isByWallClock);
    }

    /**
     * Advances event time with the wall clock while all partitions are idle, starting at the latest record. Records
     * that arrive later with earlier timestamps are late.
     */
    public Watermarks thenByWallClock() {
        if (idleAfterMs == NEVER) {
            throw new IllegalArgumentException(
                    "thenByWallClock() requires idleAfter(...): event time follows the wall clock only while all partitions are idle");
        }
        return new Watermarks(outOfOrdernessMs, idleAfterMs, true);
    }

    /** Returns the settings in words, for error messages. */
    @Override
    public String toString() {
        return "(out-of-orderness " + outOfOrdernessMs + " ms"
                + (idleAfterMs == NEVER ? "" : ", idle after " + idleAfterMs + " ms")
                + (isByWallClock ? ", then by wall clock" : "") + ")";
    }
}
