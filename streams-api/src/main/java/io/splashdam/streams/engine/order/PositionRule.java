package io.splashdam.streams.engine.order;

import io.splashdam.streams.engine.plan.order.OrderPlan;
import java.util.function.LongPredicate;

/** Gives the records of one writer in a partition their positions. */
public sealed interface PositionRule {
    /**
     * Sets the position of a record.
     *
     * @param row the number of the record in its partition
     * @param logicalTimeMs that of the previous record
     * @param into has the timed position of the record if the rule {@link #needsTimedPositions}
     */
    void locate(long row, long timestampMs, long logicalTimeMs, TimedPosition into);

    /** Returns true if the timed positions that the writer has given its records have to be read. */
    boolean needsTimedPositions();

    /** Returns true if a record is expected not to precede the one before it. */
    default boolean isMonotonic() {
        return true;
    }

    /** Orders records as Kafka Streams does: by the timestamps of the next records of the partitions. */
    record ByTimestamp() implements PositionRule {
        @Override
        public void locate(long row, long timestampMs, long logicalTimeMs, TimedPosition into) {
            into.position().clear().append(timestampMs);
        }

        @Override
        public boolean needsTimedPositions() {
            return false;
        }

        @Override
        public boolean isMonotonic() {
            return false;
        }
    }

    /**
     * Makes the records a source partition, whose logical time is its greatest timestamp so far.
     *
     * @param source see {@link Position#source}
     * @param application the first step of the path
     * @param level see {@link OrderPlan#level}
     * @param needsTimedPositions true if the records have timed positions, whose times apply
     * @param isFuture returns true for a timestamp that must not advance the time
     */
    record OfSource(long source, int application, int level, boolean needsTimedPositions, LongPredicate isFuture)
            implements PositionRule {
        @Override
        public void locate(long row, long timestampMs, long logicalTimeMs, TimedPosition into) {
            long timeMs = timestampMs > logicalTimeMs && !isFuture.test(timestampMs) ? timestampMs : logicalTimeMs;
            into.position().set(timeMs, source, row).append(application).addDepth(-level);
        }
    }

    /**
     * Keeps the positions that the writer has given its records.
     *
     * @param application a further step of the path if the topic can have several readers, or else -1
     * @param level see {@link OrderPlan#level}
     */
    record OfWriter(int application, int level) implements PositionRule {
        @Override
        public boolean needsTimedPositions() {
            return true;
        }

        @Override
        public void locate(long row, long timestampMs, long logicalTimeMs, TimedPosition into) {
            if (application >= 0) {
                into.position().append(application).addDepth(-level);
            }
        }
    }
}
