package io.splashdam.streams.engine.input;

import io.splashdam.streams.engine.metrics.TaskMetrics;

/** Sums up the records of one partition that have been processed in a time slice. Owned by the stream thread. */
final class InputProgress {
    private long nextOffset = -1;
    private long lastOffset;
    private int count;
    private long minTimestampMs = Long.MAX_VALUE;
    private long maxTimestampMs = Long.MIN_VALUE;
    private double sumOfTimestampsMs;

    void add(long offset, long timestampMs) {
        lastOffset = offset;
        count++;
        minTimestampMs = Math.min(minTimestampMs, timestampMs);
        maxTimestampMs = Math.max(maxTimestampMs, timestampMs);
        sumOfTimestampsMs += (double) timestampMs;
    }

    void advance(long offset) {
        nextOffset = offset;
    }

    /** Returns the offset to commit. */
    long nextOffset() {
        return nextOffset;
    }

    /** Returns the offset of the last record. There must be one. */
    long lastOffset() {
        // A block counts when its last row has been processed.
        return Math.min(lastOffset, nextOffset - 1);
    }

    /** Returns the highest timestamp, which is negative if there are no records. */
    long maxTimestampMs() {
        return maxTimestampMs;
    }

    int count() {
        return count;
    }

    /** Adds the records to the metrics of their task. There must be some. */
    void report(TaskMetrics metrics, String topic, long nowMs) {
        double averageAgeMs = (double) nowMs - sumOfTimestampsMs / count;
        metrics.consumed(topic, count, nowMs - maxTimestampMs, averageAgeMs, nowMs - minTimestampMs);
    }
}
