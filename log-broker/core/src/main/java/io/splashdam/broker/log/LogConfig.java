package io.splashdam.broker.log;

import io.splashdam.broker.log.segment.SegmentLimits;

/**
 * Holds the settings of a topic that concern its logs. The constructor rejects invalid values.
 *
 * @param durability the setting {@code durability}
 * @param segmentBytes the setting {@code segment.bytes}
 * @param segmentMs the setting {@code segment.ms}
 * @param segmentJitterMs the setting {@code segment.jitter.ms}
 * @param indexIntervalBytes the setting {@code index.interval.bytes}
 * @param segmentIndexBytes the setting {@code segment.index.bytes}
 * @param retentionMs the setting {@code retention.ms}, or -1 for no time limit
 * @param retentionBytes the setting {@code retention.bytes}, or -1 for no size limit
 * @param maxMessageBytes the setting {@code max.message.bytes}
 * @param fileDeleteDelayMs the setting {@code file.delete.delay.ms}
 * @param flushMessages the setting {@code flush.messages}, used only with {@code durability=os}
 * @param flushMs the setting {@code flush.ms}, used only with {@code durability=os}
 * @param timestampType the setting {@code message.timestamp.type}
 * @param compact whether {@code cleanup.policy} contains {@code compact}
 * @param delete whether {@code cleanup.policy} contains {@code delete}
 * @param compaction the settings of the log cleaner, used only if {@code compact} is set
 * @param hasEventTimes whether the topic itself has an unlimited {@code message.timestamp.after.max.ms}. Its timestamps then
 *     come from the data, and do not tell when a record was written (docs/internals/design/retention.md)
 */
public record LogConfig(
        Durability durability,
        int segmentBytes,
        long segmentMs,
        long segmentJitterMs,
        int indexIntervalBytes,
        int segmentIndexBytes,
        long retentionMs,
        long retentionBytes,
        int maxMessageBytes,
        long fileDeleteDelayMs,
        long flushMessages,
        long flushMs,
        TimestampType timestampType,
        boolean compact,
        boolean delete,
        CompactionConfig compaction,
        boolean hasEventTimes)
        implements SegmentLimits {
    /** Validates the settings. */
    public LogConfig {
        require(segmentBytes >= 14, "segment.bytes", segmentBytes, "14 or more");
        require(segmentMs >= 1, "segment.ms", segmentMs, "1 or more");
        require(segmentJitterMs >= 0, "segment.jitter.ms", segmentJitterMs, "0 or more");
        require(indexIntervalBytes >= 0, "index.interval.bytes", indexIntervalBytes, "0 or more");
        require(segmentIndexBytes >= 4, "segment.index.bytes", segmentIndexBytes, "4 or more");
        require(retentionMs >= -1, "retention.ms", retentionMs, "-1 or more");
        require(retentionBytes >= -1, "retention.bytes", retentionBytes, "-1 or more");
        require(maxMessageBytes >= 0, "max.message.bytes", maxMessageBytes, "0 or more");
        require(fileDeleteDelayMs >= 0, "file.delete.delay.ms", fileDeleteDelayMs, "0 or more");
        require(flushMessages >= 1, "flush.messages", flushMessages, "1 or more");
        require(flushMs >= 0, "flush.ms", flushMs, "0 or more");
    }

    private static void require(boolean holds, String property, long value, String expected) {
        if (!holds) {
            throw new IllegalArgumentException("Expected " + property + " to be " + expected + ", but it was " + value);
        }
    }
}
