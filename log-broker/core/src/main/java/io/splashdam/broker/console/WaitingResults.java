package io.splashdam.broker.console;

import java.time.Instant;
import java.util.Locale;

/**
 * Describes the results that an operator forwards only when event time has advanced
 * (docs/internals/design/operators.md).
 *
 * @param hasMore true if counting has stopped at a limit, so that more than {@code count} results wait
 * @param timeMs the event time that releases the first of the counted results
 */
public record WaitingResults(long count, boolean hasMore, long timeMs, Awaited awaited) {
    /** Stands for an operator in which nothing waits. */
    public static final WaitingResults NONE = new WaitingResults(0, false, 0, Awaited.RECORD);

    /** Lists what the first result can wait for. */
    public enum Awaited {
        /** A record with at least the time. */
        RECORD("a record at %s or later"),
        /** A watermark of at least the time. */
        WATERMARK("a watermark of %s or later"),
        /** The input has reached the time, but the time of the operator is held back. */
        EARLIER_RECORDS("records before %s that may still arrive");

        private final String format;

        Awaited(String format) {
            this.format = format;
        }
    }

    /** Returns the sum, which waits for the earlier one of the two times. */
    public WaitingResults plus(WaitingResults other) {
        boolean isFirst = other.count == 0 || (count > 0 && timeMs <= other.timeMs);
        WaitingResults first = isFirst ? this : other;
        return new WaitingResults(count + other.count, hasMore || other.hasMore, first.timeMs, first.awaited);
    }

    /** Returns a text such as "12 final results wait in daily for a record at 2026-03-04T01:00:00Z or later". */
    public String describe(String operator) {
        return String.format(
                Locale.ROOT,
                "%s%,d final %s in %s for %s",
                hasMore ? "more than " : "",
                count,
                count == 1 ? "result waits" : "results wait",
                operator,
                awaited.format.formatted(Instant.ofEpochMilli(timeMs)));
    }
}
