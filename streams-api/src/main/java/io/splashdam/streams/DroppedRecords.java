package io.splashdam.streams;

import java.util.Locale;

/**
 * Counts the records that one operator has dropped for one cause. Kafka Streams does not have this class.
 *
 * <p>These are the causes:
 *
 * <ul>
 *   <li>{@code late}: the record found all its windows closed, or was older than the history of a versioned store.
 *   <li>{@code late_partition_behind}: it was in time for its own partition, but another partition had closed its windows. Watermarks
 *       prevent that.
 *   <li>{@code late_for_some_windows}: it is missing in some of its overlapping windows, or may have missed some of its partners in a
 *       join.
 *   <li>{@code late_for_result}: it was not dropped, but came after a result that it could have changed.
 *   <li>{@code late_for_table}: it was not dropped, but was out of order for a table with event times.
 *   <li>{@code before_table}: it found no partner in an inner join, because the table was still empty.
 *   <li>{@code null_key}, {@code null_value}, {@code null_foreign_key}: it lacked what a join, a table or an aggregation requires.
 *   <li>{@code deleted}: it was deleted from its topic before it was read.
 *   <li>{@code invalid_timestamp}: it got -1 from a timestamp extractor, or outside of a pipeline any negative timestamp.
 *   <li>{@code handler}, {@code dead_letter}: it caused an exception and was skipped, without or with a dead letter.
 * </ul>
 *
 * <p>Metrics such as {@code dropped-records-total} can be higher, because they count a record again if its thread returns to the last
 * commit.
 *
 * @param operator the name of the node, as in the description of the topology
 * @param label how messages name the operator: with the call that has added it
 * @param firstExample the position and the timestamp of the first such record, without its key and value
 * @param remedy says what to do, as far as the first such record shows it
 */
public record DroppedRecords(
        String operator, String label, Cause cause, long count, String firstExample, String remedy) {
    /** The reasons for which a record does not reach the results. */
    public enum Cause {
        /** All windows of the record were closed, or it was older than the history or the retention of a store. */
        LATE("arrived too late", "Use a longer grace period, or keep such records with withLateRecords"),

        /** The record was in time for its own partition, but a partition that is ahead had closed its windows. */
        LATE_PARTITION_BEHIND(
                "arrived too late because another partition is ahead",
                "To wait for all partitions, use"
                        + " Consumed.withWatermarks(Watermarks.outOfOrderness(Duration.ZERO))"),

        /** Some of the record's overlapping windows were closed. The others contain it. In a join, some of its partners may have been deleted. */
        LATE_FOR_SOME_WINDOWS("arrived too late for some of their windows", "Use a longer grace period, or watermarks"),

        /**
         * A table with event times had already passed the timestamp of the record. The record was not dropped, but was joined with a later
         * row, or may have missed a row that was deleted or has expired. Or the record is a row of that table, and came after a newer row or
         * event of its key.
         */
        LATE_FOR_TABLE(
                "were out of order for a join with a table",
                "Give the table a versioned store, with Stores.persistentVersionedKeyValueStore"),

        /**
         * The record was not dropped, but a result that it could have changed had been released. Its partner in a join had been forwarded
         * as unmatched, a session that it extends had closed, or {@code deduplicate} had forgotten the records of its time.
         */
        LATE_FOR_RESULT("arrived after a result that they could have changed", "Use a longer grace period"),

        /** The record was late, and {@code withLateRecords} has received it. Only {@link KafkaStreams#savedRecords} has this cause. */
        SAVED_LATE("arrived too late", "They have given no results"),

        /** A stream was joined with a table that got its first row only afterwards. */
        BEFORE_TABLE(
                "came before the first row of their table",
                "If the table is valid for all times, read it with Consumed.withTimestampExtractor((record, previous) -> 0L), and fill its topic first"),

        /** The operator requires a key. */
        NULL_KEY("had no key", "Give them one with selectKey, or remove them with filter"),

        /** The operator requires a value. */
        NULL_VALUE("had no value", "Give them one with mapValues, or remove them with filter"),

        /** An inner join by foreign key got none for a row. */
        NULL_FOREIGN_KEY("had no foreign key", "leftJoin keeps such rows"),

        /** The timestamp extractor returned a negative timestamp. */
        INVALID_TIMESTAMP("had no valid timestamp", "Check the timestamp extractor"),

        /** An exception handler continued without a dead letter. */
        HANDLER("were skipped by an exception handler", "Set errors.dead.letter.queue.topic.name to keep them"),

        /** An exception handler or {@code retry} has written the record as a dead letter. */
        DEAD_LETTER("became dead letters", "The headers __streams.errors.* of each dead letter describe its error"),
        /**
         * Retention or a tool has deleted input before it was read. The count is that of the skipped offsets, which can
         * include transaction markers and aborted records.
         */
        DELETED(
                "were deleted before they were read",
                "To prevent further losses, raise retention.ms and retention.bytes of the topic");

        private final String reason;
        private final String remedy;

        Cause(String reason, String remedy) {
            this.reason = reason;
            this.remedy = remedy;
        }

        /** Returns the usual remedy, as a sentence without a final period. */
        public String remedy() {
            return remedy;
        }

        /** Returns the name in lower case, as in metrics. */
        public String id() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Returns a line with the operator, the count, the cause, the first example and a remedy. */
    @Override
    public String toString() {
        return String.format(
                Locale.ROOT,
                "Operator %s has %s records that %s: %,d so far. The first: %s. %s",
                label,
                verb(),
                cause.reason,
                count,
                firstExample,
                remedy);
    }

    private String verb() {
        return switch (cause) {
            case SAVED_LATE -> "set aside";
            case DELETED -> "missed";
            case LATE_FOR_TABLE -> "joined";
            case LATE_FOR_RESULT -> "processed";
            default -> "dropped";
        };
    }
}
