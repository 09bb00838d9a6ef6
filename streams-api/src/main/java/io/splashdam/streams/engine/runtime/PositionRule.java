package io.splashdam.streams.engine.runtime;

import io.splashdam.streams.engine.time.Position;
import io.splashdam.streams.engine.time.Stamp;
import java.util.function.LongPredicate;

/** Gives the records of a {@link Lane} their positions. */
sealed interface PositionRule {
    /**
     * Sets the position of a record.
     *
     * @param logicalTimeMs that of the lane's previous record
     */
    void locate(Lane.Part part, int index, long timestampMs, long logicalTimeMs, Stamp into);

    /** Returns true if a record is expected not to precede the one before it. */
    default boolean isMonotonic() {
        return true;
    }

    /** Orders records as Kafka Streams does: by the timestamps of the next records of the partitions. */
    record ByTimestamp() implements PositionRule {
        @Override
        public void locate(Lane.Part part, int index, long timestampMs, long logicalTimeMs, Stamp into) {
            into.position().clear().append(timestampMs);
        }

        @Override
        public boolean isMonotonic() {
            return false;
        }
    }

    /**
     * Makes the lane a source partition, whose logical time is its greatest timestamp so far.
     *
     * @param source see {@link Position#source}
     * @param application the first step of the path
     * @param hasWriter true if the records have stamps, whose times apply
     * @param isFuture returns true for a timestamp that must not advance the time
     */
    record OfSource(long source, int application, boolean hasWriter, LongPredicate isFuture) implements PositionRule {
        @Override
        public void locate(Lane.Part part, int index, long timestampMs, long logicalTimeMs, Stamp into) {
            if (hasWriter) {
                part.readStamp(index, into);
            }
            long timeMs = timestampMs > logicalTimeMs && !isFuture.test(timestampMs) ? timestampMs : logicalTimeMs;
            into.position().set(timeMs, source, part.row(index)).append(application);
        }
    }

    /**
     * Keeps the positions that the writer has given its records.
     *
     * @param application a further step of the path if the topic can have several readers, or else -1
     */
    record OfWriter(int application) implements PositionRule {
        @Override
        public void locate(Lane.Part part, int index, long timestampMs, long logicalTimeMs, Stamp into) {
            if (!part.readStamp(index, into)) {
                throw new IllegalStateException("Expected a position at offset "
                        + part.batch().offset(index) + " of " + part.batch().partition() + ", but found none");
            }
            if (application >= 0) {
                into.position().append(application);
            }
        }
    }
}
