package io.splashdam.engine.task;

import io.splashdam.engine.operator.OperatorFailure;
import io.splashdam.engine.operator.RecordBatch;
import io.splashdam.engine.operator.RowTimestampExtractor;
import io.splashdam.engine.operator.UnreadableRecord;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Sets the timestamps of a source's records, before the records are ordered by them. If the user has provided a
 * timestamp extractor, records with a negative timestamp are dropped. Otherwise they are a failure, as in Kafka
 * Streams.
 *
 * <p>Owned by the task's thread.
 */
final class TimestampAssigner {
    private static final long NONE = -1;

    private final String source;
    private final @Nullable RowTimestampExtractor times;
    /** The highest timestamp so far, by topic and partition. */
    private final Map<String, Long> partitionTimesMs = new HashMap<>();

    TimestampAssigner(String source, @Nullable RowTimestampExtractor times) {
        this.source = source;
        this.times = times;
    }

    /**
     * Sets the timestamps of a batch.
     *
     * @throws OperatorFailure if the user's extractor throws an exception, or there is no extractor and a timestamp is
     *     negative
     */
    void extract(String topic, int partition, long baseOffset, RecordBatch batch) {
        RowTimestampExtractor chosen = times;
        if (chosen == null) {
            for (int row = 0; row < batch.count(); row++) {
                if (batch.timestampMs(row) < 0) {
                    throw new OperatorFailure(source, batch.origin(row), negative(topic, batch.timestampMs(row)));
                }
            }
            return;
        }
        String place = topic + "-" + partition;
        long partitionTimeMs = partitionTimesMs.getOrDefault(place, NONE);
        for (int row = 0; row < batch.count(); row++) {
            if (!isReadable(batch, row)) {
                // The record is passed to the deserialization exception handler when it is processed.
                batch.timestampMs(row, Math.max(0, partitionTimeMs));
                continue;
            }
            try {
                long timeMs =
                        chosen.timeMs(topic, partition, baseOffset + batch.origin(row), batch, row, partitionTimeMs);
                batch.timestampMs(row, timeMs);
                partitionTimeMs = Math.max(partitionTimeMs, timeMs);
            } catch (RuntimeException e) {
                throw new OperatorFailure(source, batch.origin(row), e);
            }
        }
        partitionTimesMs.put(place, partitionTimeMs);
    }

    void resume(String topic, int partition, long partitionTimeMs) {
        partitionTimesMs.put(topic + "-" + partition, partitionTimeMs);
    }

    private static boolean isReadable(RecordBatch batch, int row) {
        try {
            batch.deserialize(row, true);
            return true;
        } catch (UnreadableRecord e) {
            return false;
        }
    }

    private static IllegalArgumentException negative(String topic, long timestampMs) {
        return new IllegalArgumentException("A record of " + topic + " has the negative timestamp " + timestampMs
                + ". Its producer is older than version 0.10, or has set this timestamp. Choose an extractor with"
                + " Consumed.withTimestampExtractor, for example LogAndSkipOnInvalidTimestamp or"
                + " UsePartitionTimeOnInvalidTimestamp");
    }

    static boolean hasNegative(RecordBatch batch) {
        for (int row = 0; row < batch.count(); row++) {
            if (batch.timestampMs(row) < 0) {
                return true;
            }
        }
        return false;
    }
}
