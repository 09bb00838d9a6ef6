package io.splashdam.streams.engine.order;

import io.splashdam.broker.cluster.TopicPartition;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Holds the logical times that keep the inputs of a replay in the order of the runs that first read them
 * (docs/internals/design/start-order.md). Timestamps do not change. The pipeline sets the times before its applications
 * read a record. Thread-safe.
 */
public final class ReplayTimes {
    private volatile Map<TopicPartition, Ranges> partitions = Map.of();
    private volatile boolean isAwaited;

    /** Says how a time applies to the records of a range. */
    public enum Rule {
        /** The records have at least this time. */
        AT_LEAST,

        /** The records are rows that have exactly this time. */
        EXACTLY,

        /** The records have at least the time at which they were written, but need not pass this time. */
        AS_WRITTEN
    }

    /** Describes the records up to the next range. */
    public record Range(long start, Rule rule, long timeMs) {
        /** Returns the least logical time of a record that has this timestamp in the log. */
        public long leastMs(long logTimestampMs) {
            return rule == Rule.AS_WRITTEN ? Math.min(timeMs, logTimestampMs) : timeMs;
        }
    }

    /**
     * Holds the ranges of one partition in ascending order.
     *
     * @param startAtTimestamps true if the ranges start at timestamps of the log, because a replay changes the offsets of the topic
     */
    public record Ranges(List<Range> all, boolean startAtTimestamps) {
        @Nullable
        Range find(long offset, long logTimestampMs) {
            long place = startAtTimestamps ? logTimestampMs : offset;
            int low = 0;
            int high = all.size();
            while (low < high) {
                int middle = (low + high) >>> 1;
                if (all.get(middle).start() <= place) {
                    low = middle + 1;
                } else {
                    high = middle;
                }
            }
            return low == 0 ? null : all.get(low - 1);
        }
    }

    /** Lets the application fetch no records until {@link #set} is called. Even a paused task finds the position of its next record. */
    public void await() {
        isAwaited = true;
    }

    public boolean isAwaited() {
        return isAwaited;
    }

    public void set(Map<TopicPartition, Ranges> ranges) {
        partitions = Map.copyOf(ranges);
        isAwaited = false;
    }

    /** Returns false outside of a replay. */
    public boolean isSet() {
        return !partitions.isEmpty();
    }

    /** Returns the range of a record, or null if the record has only its own time. */
    public @Nullable Range find(TopicPartition partition, long offset, long logTimestampMs) {
        Ranges ranges = partitions.get(partition);
        return ranges == null ? null : ranges.find(offset, logTimestampMs);
    }
}
