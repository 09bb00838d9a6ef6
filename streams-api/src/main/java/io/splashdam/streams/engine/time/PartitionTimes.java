package io.splashdam.streams.engine.time;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.watermark.WatermarkInput;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the largest timestamp that an operator has received from each partition of the log, to explain late records.
 *
 * <p>Owned by the task's thread.
 */
public final class PartitionTimes {
    private final Map<TopicPartition, long[]> timesMs = new HashMap<>();
    private @Nullable TopicPartition current;
    private long[] currentMs = {WatermarkInput.NONE};

    /** Notes a record, whose partition becomes the current one. */
    // Consecutive records of a partition have the same instance, and need no lookup.
    @SuppressWarnings("ReferenceEquality")
    public void add(TopicPartition partition, long timestampMs) {
        if (partition != current) {
            current = partition;
            currentMs = timesMs.computeIfAbsent(partition, any -> new long[] {WatermarkInput.NONE});
        }
        currentMs[0] = Math.max(currentMs[0], timestampMs);
    }

    /** Returns a partition that has reached a time which the current one has not, or null if there is none. */
    public @Nullable TopicPartition aheadAt(long timeMs) {
        if (currentMs[0] < timeMs) {
            for (Map.Entry<TopicPartition, long[]> other : timesMs.entrySet()) {
                if (other.getValue()[0] >= timeMs) {
                    return other.getKey();
                }
            }
        }
        return null;
    }
}
