package io.splashdam.streams.engine.task;

import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.order.TimedPosition;
import io.splashdam.streams.engine.remedy.Remedy;
import io.splashdam.streams.engine.source.LineHeader;
import java.util.List;

/** Writes the records of sinks and changelogs to the log. Used by the task's thread. */
public interface Outputs {
    /**
     * Returns the output for a topic.
     *
     * @throws RuntimeException if the topic does not exist; the message contains the solution
     */
    TopicOutput topic(String topic);

    /**
     * Returns the output of one task for a repartition topic whose rows have positions.
     *
     * @param timedPosition is read for each row
     */
    default TopicOutput topic(String topic, long writer, TimedPosition timedPosition) {
        throw new IllegalStateException("Expected an exchange with positions for " + topic + ", but found none");
    }

    /** Returns true if records reach the log even if no commit follows. */
    default boolean writesWithoutCommit() {
        return false;
    }

    /** Returns the message of a {@linkplain SinkTarget#refusal refusal} without the remedies that only topologies have. */
    static String reasonForConnectors(RuntimeException refusal) {
        Remedy ofBroker = Remedy.flagOrJava(
                "(with --embedded, set broker.message.max.bytes)", "(or message.max.bytes of the broker)");
        return String.valueOf(refusal.getMessage())
                .replace(TopicLimits.OR_SKIP, "")
                .replace(TopicLimits.AND_OF_PRODUCER, ofBroker + ", or");
    }

    /** Writes records to one topic. They are copied, and written with the next commit. */
    interface TopicOutput extends SinkTarget {
        /** Copies a record whose key and value are parts of one array, and whose only header is the present one of some lines. */
        default void append(
                int partition,
                long timestampMs,
                byte[] bytes,
                int keyAt,
                int keyBytes,
                int valueAt,
                int valueBytes,
                LineHeader.MarkedLines line) {
            Row row = Row.reusable().wrap(bytes, keyAt, keyBytes, valueAt, valueBytes, timestampMs);
            row.setHeaders(List.of(line.header()));
            append(partition, row);
        }

        /** Returns true if records pass a network as they are, so that the blocks of an exchange should be compressed. */
        default boolean wantsCompressedBlocks() {
            return false;
        }
    }
}
