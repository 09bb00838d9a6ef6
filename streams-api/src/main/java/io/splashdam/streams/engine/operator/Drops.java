package io.splashdam.streams.engine.operator;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.console.StepReason;
import io.splashdam.streams.DroppedRecords.Cause;
import io.splashdam.streams.engine.metrics.DropCounts;
import io.splashdam.streams.engine.metrics.OperatorMeter;
import io.splashdam.streams.engine.source.LineHeader;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Counts the records that one operator of a task drops: in the metric {@code dropped-records} of Kafka Streams, and by
 * cause for the application.
 *
 * <p>Owned by the task's thread.
 */
public final class Drops {
    private final String node;
    private final String label;
    private final TaskProgress progress;
    private final OperatorMeter meter;
    private final DropCounts counts;
    private final LateLetters letters;
    private final Map<Cause, Runnable> counters = new EnumMap<>(Cause.class);

    /** Keeps the late records of the operator. */
    @FunctionalInterface
    public interface LateLetters {
        /** Writes a record as a dead letter, and returns the topic. Returns null if late records are not kept. */
        @Nullable
        String write(Row in);
    }

    /** Creates the counters of a node, which messages name with {@code label}. */
    public Drops(
            String node,
            String label,
            TaskProgress progress,
            OperatorMeter meter,
            DropCounts counts,
            LateLetters letters) {
        this.letters = letters;
        this.meter = meter;
        this.node = node;
        this.label = label;
        this.progress = progress;
        this.counts = counts;
    }

    /** Counts a dropped record. */
    public void add(Cause cause, Row in) {
        addToMetric();
        report(cause, in.origin(), in.timestampMs(), () -> "", cause::remedy, in);
    }

    /** Counts a record whose window has expired in the table with which it is to be joined. */
    public void addExpiredWindow(Row in) {
        addToMetric();
        reportLate(
                Cause.LATE,
                in,
                () -> ", whose window has expired in the joined table",
                () -> "Give that table a longer Materialized.withRetention");
    }

    /** Counts a record that is older than the history of a versioned table. */
    public void addBeforeHistory(Row in) {
        addToMetric();
        reportLate(
                Cause.LATE,
                in,
                () -> ", which is older than the history of the versioned table",
                () -> "Give its store a longer history");
    }

    /** Counts a late record only for the application. A pipeline keeps it as a dead letter, unless some windows have taken it. */
    public void reportLate(Cause cause, Row in, Supplier<String> details, Supplier<String> remedy) {
        String topic = cause == Cause.LATE_FOR_SOME_WINDOWS ? null : letters.write(in);
        report(
                cause,
                in.origin(),
                in.timestampMs(),
                details,
                () -> remedy.get() + (topic == null ? "" : ". They are kept in topic " + topic));
    }

    /** Counts a record that is joined with a table which has changed since its timestamp. The record is not dropped. */
    public void addBehindTable(Row in, long changedMs) {
        report(
                Cause.LATE_FOR_TABLE,
                in.origin(),
                in.timestampMs(),
                () -> ", after a change of the table at " + DropCounts.time(changedMs));
    }

    /**
     * Counts a row of a joined table that comes too late for some events. The row is not dropped.
     *
     * @param other what has preceded it: a row or an event
     */
    public void addRowBehind(Row in, String other, long otherMs) {
        report(
                Cause.LATE_FOR_TABLE,
                in.origin(),
                in.timestampMs(),
                () -> ", a row that came after the " + other + " of " + DropCounts.time(otherMs));
    }

    /**
     * Counts a record that could have changed a released result (docs/internals/design/time.md). The record is not
     * dropped.
     *
     * @param result describes that result; called for the first record only
     */
    public void addAfterResult(Row in, Supplier<String> result) {
        addAfterResult(in, result, Cause.LATE_FOR_RESULT.remedy());
    }

    /** Does the same for an operator that has no grace period. */
    public void addAfterResult(Row in, Supplier<String> result, String remedy) {
        report(Cause.LATE_FOR_RESULT, in.origin(), in.timestampMs(), () -> ", " + result.get(), () -> remedy);
    }

    /** Counts a record that lacks the key or the value that the operator requires. */
    public void addIncomplete(Row in) {
        add(!in.key().isNull() && in.value().isNull() ? Cause.NULL_VALUE : Cause.NULL_KEY, in);
    }

    /** Counts a change of a table that has no key, or that a later version has superseded. The latter loses nothing. */
    public void addIgnoredChange(Row in) {
        if (in.key().isNull()) {
            add(Cause.NULL_KEY, in);
        } else {
            addToMetric();
        }
    }

    /** Counts only in the metric of Kafka Streams, which also includes events that lose no record. */
    public void addToMetric() {
        progress.countDropped();
    }

    /**
     * Counts a dropped record only for the application.
     *
     * @param details returns what follows the position in the example; called for the first record only
     */
    public void report(Cause cause, @Nullable Origin origin, long timestampMs, Supplier<String> details) {
        report(cause, origin, timestampMs, details, cause::remedy, null);
    }

    /** Does the same with another remedy than the usual one of the cause. */
    public void report(
            Cause cause, @Nullable Origin origin, long timestampMs, Supplier<String> details, Supplier<String> remedy) {
        report(cause, origin, timestampMs, details, remedy, null);
    }

    private void report(
            Cause cause,
            @Nullable Origin origin,
            long timestampMs,
            Supplier<String> details,
            Supplier<String> remedy,
            @Nullable Row in) {
        Runnable counter = counters.get(cause);
        if (counter == null) {
            counter = counts.counter(
                    node,
                    label,
                    cause,
                    () -> new DropCounts.Example(position(origin, timestampMs) + details.get(), remedy.get()));
            counters.put(cause, counter);
        }
        counter.run();
        meter.onDropped(cause);
        StepReason reason = reasonOf(cause);
        if (reason != null) {
            meter.count(reason, in);
        }
    }

    /** Returns null if the record has a result, is counted as one without a partner, or has never been read. */
    private static @Nullable StepReason reasonOf(Cause cause) {
        return switch (cause) {
            case LATE, LATE_PARTITION_BEHIND -> StepReason.LATE;
            case SAVED_LATE -> StepReason.SAVED_LATE;
            case NULL_KEY -> StepReason.NULL_KEY;
            case NULL_VALUE -> StepReason.NULL_VALUE;
            case NULL_FOREIGN_KEY -> StepReason.NULL_FOREIGN_KEY;
            case INVALID_TIMESTAMP -> StepReason.INVALID_TIMESTAMP;
            case HANDLER -> StepReason.SKIPPED;
            case DEAD_LETTER -> StepReason.DEAD_LETTER;
            case LATE_FOR_SOME_WINDOWS, LATE_FOR_RESULT, LATE_FOR_TABLE, BEFORE_TABLE, DELETED -> null;
        };
    }

    /** Notes the grace period that a dropped record would have needed. */
    void addLateness(long neededGraceMs, boolean wasClosedAtStart) {
        counts.lateness(node).add(neededGraceMs, wasClosedAtStart);
    }

    private static String position(@Nullable Origin origin, long timestampMs) {
        return origin == null
                ? position(null, 0, timestampMs)
                : position(origin.read(), origin.readOffset(), timestampMs) + LineHeader.suffix(origin.line());
    }

    static String position(@Nullable TopicPartition read, long offset, long timestampMs) {
        String place = read == null
                ? "a record without an offset"
                : "topic " + read.topic() + ", partition " + read.partition() + ", offset " + offset;
        return timestampMs < 0 ? place : place + ", timestamp " + DropCounts.time(timestampMs);
    }
}
