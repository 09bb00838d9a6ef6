package io.splashdam.streams.engine.order;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.plan.order.InputWait;
import io.splashdam.streams.engine.plan.order.OrderPlan;
import java.util.List;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Describes a partition that a task reads, and how its records are ordered.
 *
 * @param topic the name of the topic in the topology
 * @param isOrdered false if the task takes its records by their timestamps, as in Kafka Streams
 * @param writers the tasks whose records are merged; empty if the partition is read like a source
 * @param claimant the writer that owns the records without a {@link WriterHeader}, or {@link PositionHeader#NO_WRITER}
 * @param inputWait null unless the partition holds time
 * @param application see {@link OrderPlan#applicationNumber}
 * @param level see {@link OrderPlan#level}
 */
public record InputOrder(
        String topic,
        TopicPartition partition,
        Kind kind,
        boolean isOrdered,
        List<Long> writers,
        long claimant,
        @Nullable InputWait inputWait,
        boolean extractsTimestamps,
        int application,
        int level,
        long watermarkBoundMs) {
    public enum Kind {
        STREAM,
        TABLE,
        /** A repartition topic with blocks. */
        PACKED,
        /** A repartition topic whose records are passed in memory. It is not read, but its offsets keep the times of its tasks. */
        BYPASSED,

        /** A repartition topic in the format of Kafka Streams. */
        REPARTITION
    }

    /** Describes a partition of a repartition topic whose records are passed in memory. */
    public static InputOrder bypassed(String topic, TopicPartition partition) {
        return new InputOrder(topic, partition, Kind.BYPASSED, false, List.of(), 0, null, false, 0, 0, -1);
    }

    public boolean isBypassed() {
        return kind == Kind.BYPASSED;
    }

    public boolean refusesBlocks() {
        return kind == Kind.REPARTITION;
    }

    /** Returns the entry of {@link #writers} for the writer that records name. */
    public long taskOf(long writer) {
        return writer == PositionHeader.NO_WRITER ? claimant : writer;
    }

    /** Returns true if records have neither a position nor a known writer, so that they keep their place in the log. */
    public boolean isStray(long writer) {
        return writer <= PositionHeader.NO_WRITER && (writer == claimant || !writers.contains(taskOf(writer)));
    }

    /** Returns true if the records of a writer get their positions here, from their timestamps. */
    public boolean hasLogicalTime(long writer) {
        return isOrdered && (writer <= PositionHeader.NO_WRITER || extractsTimestamps || writers.isEmpty());
    }

    public PositionRule rule(long writer, LongPredicate isFuture) {
        if (!isOrdered) {
            return new PositionRule.ByTimestamp();
        }
        if (!hasLogicalTime(writer)) {
            return new PositionRule.OfWriter(kind == Kind.PACKED ? -1 : application, level);
        }
        return new PositionRule.OfSource(
                Position.source(partition.topic(), writer, partition.partition(), kind == Kind.TABLE),
                application,
                level,
                taskOf(writer) != PositionHeader.NO_WRITER,
                isFuture);
    }
}
