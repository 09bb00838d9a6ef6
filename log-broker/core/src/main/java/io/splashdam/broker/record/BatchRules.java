package io.splashdam.broker.record;

/**
 * Holds the limits that a topic and a request set for the batches of a client.
 *
 * @param maxMessageBytes {@code max.message.bytes}: the maximum size of a batch; 0 rejects all batches
 * @param maxAppendBytes {@code segment.bytes}: the maximum size of all batches of an append, which must fit into a
 *     segment
 * @param isCompacted whether records without a key are rejected
 * @param isLogAppendTime {@code message.timestamp.type}: whether the log replaces the timestamps, so that those of the
 *     client are not checked
 * @param timestampBeforeMaxMs {@code message.timestamp.before.max.ms}
 * @param timestampAfterMaxMs {@code message.timestamp.after.max.ms}
 * @param allowsZstd false for Produce requests before version 7
 * @param allowsTransactional whether the request has a transactional id that is allowed to write
 * @param allowsSeveralBatches false for Produce requests from version 3 on, which contain one batch per partition
 * @param maxDecompressedBytes the maximum size of a compressed batch after decompression
 */
public record BatchRules(
        int maxMessageBytes,
        int maxAppendBytes,
        boolean isCompacted,
        boolean isLogAppendTime,
        long timestampBeforeMaxMs,
        long timestampAfterMaxMs,
        boolean allowsZstd,
        boolean allowsTransactional,
        boolean allowsSeveralBatches,
        int maxDecompressedBytes) {
    /** The default of {@code max.message.bytes} in Kafka: 1 MiB plus the overhead of a log entry. */
    public static final int DEFAULT_MAX_MESSAGE_BYTES = 1024 * 1024 + BatchView.LOG_OVERHEAD_BYTES;

    private static final long DEFAULT_TIMESTAMP_AFTER_MAX_MS = 3_600_000;
    private static final int DEFAULT_SEGMENT_BYTES = 1024 * 1024 * 1024;

    /** Validates the limits. */
    public BatchRules {
        if (maxMessageBytes < 0) {
            throw new IllegalArgumentException(
                    "Expected max.message.bytes of at least 0, but found " + maxMessageBytes);
        }
        requirePositive("segment.bytes", maxAppendBytes);
        requirePositive("max decompressed bytes", maxDecompressedBytes);
        if (timestampBeforeMaxMs < 0 || timestampAfterMaxMs < 0) {
            throw new IllegalArgumentException(
                    "Expected message.timestamp.before.max.ms and message.timestamp.after.max.ms of"
                            + " at least 0, but found " + timestampBeforeMaxMs + " and " + timestampAfterMaxMs);
        }
    }

    /** Returns Kafka's default limits for a Produce request of a current version. */
    public static BatchRules defaults() {
        return new BatchRules(
                DEFAULT_MAX_MESSAGE_BYTES,
                DEFAULT_SEGMENT_BYTES,
                false,
                false,
                Long.MAX_VALUE,
                DEFAULT_TIMESTAMP_AFTER_MAX_MS,
                true,
                false,
                false,
                RecordCursor.DEFAULT_MAX_DECOMPRESSED_BYTES);
    }

    /**
     * Returns the rules for batches that are appended within the broker's process without a producer id. They do not
     * limit sizes and timestamps, because {@code max.message.bytes} and {@code message.timestamp.after.max.ms} protect
     * the broker from remote clients.
     */
    public static BatchRules ofThisProcess(boolean isCompacted) {
        return new BatchRules(
                Integer.MAX_VALUE,
                Integer.MAX_VALUE,
                isCompacted,
                false,
                Long.MAX_VALUE,
                Long.MAX_VALUE,
                true,
                false,
                true,
                RecordCursor.DEFAULT_MAX_DECOMPRESSED_BYTES);
    }

    /** Returns a copy of these rules with the limits of a request. */
    public BatchRules forRequest(boolean allowsZstd, boolean allowsTransactional, boolean allowsSeveralBatches) {
        if (this.allowsZstd == allowsZstd
                && this.allowsTransactional == allowsTransactional
                && this.allowsSeveralBatches == allowsSeveralBatches) {
            return this;
        }
        return new BatchRules(
                maxMessageBytes,
                maxAppendBytes,
                isCompacted,
                isLogAppendTime,
                timestampBeforeMaxMs,
                timestampAfterMaxMs,
                allowsZstd,
                allowsTransactional,
                allowsSeveralBatches,
                maxDecompressedBytes);
    }

    private static void requirePositive(String name, int value) {
        if (value <= 0) {
            throw new IllegalArgumentException("Expected " + name + " above 0, but found " + value);
        }
    }
}
