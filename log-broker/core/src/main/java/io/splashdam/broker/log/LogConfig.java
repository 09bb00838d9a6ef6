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
        CompactionConfig compaction)
        implements SegmentLimits {
    private static final long DAY_MS = 24 * 60 * 60 * 1000L;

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

    /** Returns Kafka's defaults, with {@code durability=fsync}. */
    public static LogConfig defaults() {
        return new LogConfig(
                Durability.FSYNC,
                1 << 30,
                7 * DAY_MS,
                0,
                4096,
                10 << 20,
                7 * DAY_MS,
                -1,
                1024 * 1024 + 12,
                60_000,
                Long.MAX_VALUE,
                Long.MAX_VALUE,
                TimestampType.CREATE_TIME,
                false,
                true,
                CompactionConfig.defaults());
    }

    /** Returns a copy with another durability. */
    public LogConfig withDurability(Durability changed) {
        return new LogConfig(
                changed,
                segmentBytes,
                segmentMs,
                segmentJitterMs,
                indexIntervalBytes,
                segmentIndexBytes,
                retentionMs,
                retentionBytes,
                maxMessageBytes,
                fileDeleteDelayMs,
                flushMessages,
                flushMs,
                timestampType,
                compact,
                delete,
                compaction);
    }

    /** Returns a copy with other limits of a segment. */
    public LogConfig withSegments(int bytes, long ms, long jitterMs, int indexBytes) {
        return new LogConfig(
                durability,
                bytes,
                ms,
                jitterMs,
                indexIntervalBytes,
                indexBytes,
                retentionMs,
                retentionBytes,
                maxMessageBytes,
                fileDeleteDelayMs,
                flushMessages,
                flushMs,
                timestampType,
                compact,
                delete,
                compaction);
    }

    /** Returns a copy with another {@code segment.bytes}. */
    public LogConfig withSegmentBytes(int bytes) {
        return withSegments(bytes, segmentMs, segmentJitterMs, segmentIndexBytes);
    }

    /** Returns a copy with another {@code index.interval.bytes}. */
    public LogConfig withIndexIntervalBytes(int bytes) {
        return new LogConfig(
                durability,
                segmentBytes,
                segmentMs,
                segmentJitterMs,
                bytes,
                segmentIndexBytes,
                retentionMs,
                retentionBytes,
                maxMessageBytes,
                fileDeleteDelayMs,
                flushMessages,
                flushMs,
                timestampType,
                compact,
                delete,
                compaction);
    }

    /** Returns a copy with other retention settings. */
    public LogConfig withRetention(long ms, long bytes, long deleteDelayMs) {
        return new LogConfig(
                durability,
                segmentBytes,
                segmentMs,
                segmentJitterMs,
                indexIntervalBytes,
                segmentIndexBytes,
                ms,
                bytes,
                maxMessageBytes,
                deleteDelayMs,
                flushMessages,
                flushMs,
                timestampType,
                compact,
                delete,
                compaction);
    }

    /** Returns a copy with {@code cleanup.policy=compact}, or {@code compact,delete}. */
    public LogConfig withCompaction(CompactionConfig changed, boolean alsoDelete) {
        return new LogConfig(
                durability,
                segmentBytes,
                segmentMs,
                segmentJitterMs,
                indexIntervalBytes,
                segmentIndexBytes,
                retentionMs,
                retentionBytes,
                maxMessageBytes,
                fileDeleteDelayMs,
                flushMessages,
                flushMs,
                timestampType,
                true,
                alsoDelete,
                changed);
    }
}
