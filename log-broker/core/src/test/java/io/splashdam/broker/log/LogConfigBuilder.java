package io.splashdam.broker.log;

/** Creates the settings of a log for tests. */
public final class LogConfigBuilder {
    private static final long DAY_MS = 24 * 60 * 60 * 1000L;

    private final LogConfig base;
    private Durability durability;
    private int segmentBytes;
    private int indexIntervalBytes;
    private long retentionMs;
    private long retentionBytes;
    private long fileDeleteDelayMs;
    private boolean compact;
    private boolean delete;
    private CompactionConfig compaction;

    private LogConfigBuilder(LogConfig base) {
        this.base = base;
        durability = base.durability();
        segmentBytes = base.segmentBytes();
        indexIntervalBytes = base.indexIntervalBytes();
        retentionMs = base.retentionMs();
        retentionBytes = base.retentionBytes();
        fileDeleteDelayMs = base.fileDeleteDelayMs();
        compact = base.compact();
        delete = base.delete();
        compaction = base.compaction();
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
                CompactionConfig.defaults(),
                false);
    }

    public static LogConfigBuilder from(LogConfig base) {
        return new LogConfigBuilder(base);
    }

    public static LogConfigBuilder fromDefaults() {
        return from(defaults());
    }

    public LogConfigBuilder withDurability(Durability changed) {
        durability = changed;
        return this;
    }

    public LogConfigBuilder withSegmentBytes(int bytes) {
        segmentBytes = bytes;
        return this;
    }

    public LogConfigBuilder withIndexIntervalBytes(int bytes) {
        indexIntervalBytes = bytes;
        return this;
    }

    public LogConfigBuilder withRetention(long ms, long bytes, long deleteDelayMs) {
        retentionMs = ms;
        retentionBytes = bytes;
        fileDeleteDelayMs = deleteDelayMs;
        return this;
    }

    public LogConfigBuilder withCompaction(CompactionConfig changed, boolean alsoDelete) {
        compaction = changed;
        compact = true;
        delete = alsoDelete;
        return this;
    }

    public LogConfig build() {
        return new LogConfig(
                durability,
                segmentBytes,
                base.segmentMs(),
                base.segmentJitterMs(),
                indexIntervalBytes,
                base.segmentIndexBytes(),
                retentionMs,
                retentionBytes,
                base.maxMessageBytes(),
                fileDeleteDelayMs,
                base.flushMessages(),
                base.flushMs(),
                base.timestampType(),
                compact,
                delete,
                compaction,
                base.hasEventTimes());
    }
}
