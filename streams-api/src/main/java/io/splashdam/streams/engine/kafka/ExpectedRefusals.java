package io.splashdam.streams.engine.kafka;

import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.task.TopicLimits;
import java.time.InstantSource;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.InvalidTimestampException;
import org.jspecify.annotations.Nullable;

/**
 * Predicts from the settings of a topic which records the producer or the broker would refuse. A refusal by them fails
 * the whole transaction, and can fail other records of the same batch (docs/internals/design/errors.md). Owned by a
 * stream thread.
 */
final class ExpectedRefusals {
    /** A record is refused only by settings that are at most this old. */
    private static final long MAX_AGE_MS = 1_000;

    /** The broker decides about timestamps that are this close to a limit, because its clock may differ. */
    private static final long CLOCK_TOLERANCE_MS = 60_000;

    /** The producer estimates a record at up to so many bytes above its size. */
    private static final int ESTIMATE_BYTES = 17;

    // These bound what gzip adds to bytes that it cannot compress.
    private static final int GZIP_FRAME_BYTES = 32;
    private static final int BYTES_PER_GZIP_BYTE = 2_048;

    private final KafkaCluster cluster;
    private final ClientSettings settings;
    private final String topic;
    private final InstantSource clock;
    private TopicLimits limits;
    private long maxBatchBytes;
    private long maxAheadMs;
    private long maxBehindMs;
    private long describedMs;

    ExpectedRefusals(KafkaCluster cluster, ClientSettings settings, String topic, InstantSource clock) {
        this.cluster = cluster;
        this.settings = settings;
        this.topic = topic;
        this.clock = clock;
        describe();
    }

    /** Returns the exception with which a record would be refused, or null. */
    @Nullable
    KafkaException of(Row serialized) {
        KafkaException refusal = check(serialized);
        if (refusal != null && Math.abs(clock.millis() - describedMs) > MAX_AGE_MS) {
            describe();
            return check(serialized);
        }
        return refusal;
    }

    /**
     * Returns true if a tiny record in the same batch could make the batch too large. The producer would send such a batch
     * until it expires, because it never splits one below its estimate of the largest record.
     */
    boolean needsOwnBatch(Row serialized) {
        long bytes = TopicLimits.batchBytes(serialized);
        return bytes + ESTIMATE_BYTES + GZIP_FRAME_BYTES + bytes / BYTES_PER_GZIP_BYTE > maxBatchBytes;
    }

    private @Nullable KafkaException check(Row serialized) {
        long aheadMs = serialized.timestampMs() - describedMs;
        if (aheadMs - CLOCK_TOLERANCE_MS > maxAheadMs || -aheadMs - CLOCK_TOLERANCE_MS > maxBehindMs) {
            boolean isAhead = aheadMs > 0;
            long limitMs = isAhead ? maxAheadMs : maxBehindMs;
            return new InvalidTimestampException(
                    RefusedTimestamps.expected(topic, serialized.timestampMs(), isAhead, limitMs)
                            + TopicLimits.OR_SKIP);
        }
        return limits.refusal(serialized);
    }

    /** Reads the settings of the topic. Returns true if they differ from the previous ones. */
    boolean describe() {
        Config config = cluster.configIfAllowed(topic);
        long maxBatchBytesBefore = maxBatchBytes;
        maxBatchBytes = limit(config, TopicConfig.MAX_MESSAGE_BYTES_CONFIG);
        // The broker's limit applies to the compressed batch.
        long ofBroker = settings.isCompressing() ? Long.MAX_VALUE : maxBatchBytes;
        boolean hasOwnTime =
                value(config, TopicConfig.MESSAGE_TIMESTAMP_TYPE_CONFIG).equals("LogAppendTime");
        TopicLimits before = limits;
        limits = new TopicLimits(
                topic,
                Math.min(ofBroker, settings.maxRequestBytes() - ESTIMATE_BYTES),
                value(config, TopicConfig.CLEANUP_POLICY_CONFIG).contains(TopicConfig.CLEANUP_POLICY_COMPACT));
        maxAheadMs = hasOwnTime ? Long.MAX_VALUE : limit(config, TopicConfig.MESSAGE_TIMESTAMP_AFTER_MAX_MS_CONFIG);
        maxBehindMs = hasOwnTime ? Long.MAX_VALUE : limit(config, TopicConfig.MESSAGE_TIMESTAMP_BEFORE_MAX_MS_CONFIG);
        describedMs = clock.millis();
        return !limits.equals(before) || maxBatchBytes != maxBatchBytesBefore;
    }

    private static long limit(Config config, String name) {
        String value = value(config, name);
        return value.isEmpty() ? Long.MAX_VALUE : Long.parseLong(value);
    }

    private static String value(Config config, String name) {
        ConfigEntry entry = config.get(name);
        return entry == null || entry.value() == null ? "" : entry.value();
    }
}
