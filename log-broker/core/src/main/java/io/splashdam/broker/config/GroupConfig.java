package io.splashdam.broker.config;

import io.splashdam.broker.config.setting.ConfigChange;
import io.splashdam.broker.config.setting.ConfigException;
import io.splashdam.broker.config.setting.Settings;
import io.splashdam.broker.config.setting.Unit;
import java.util.List;
import java.util.Map;

/**
 * Holds the configuration of consumer groups and their offsets.
 *
 * @param minSessionTimeoutMs {@code group.min.session.timeout.ms}
 * @param maxSessionTimeoutMs {@code group.max.session.timeout.ms}
 * @param maxSize {@code group.max.size}
 * @param initialRebalanceDelayMs {@code group.initial.rebalance.delay.ms}; the default is 0, but 3,000 in Kafka
 * @param pendingMaxBytes {@code group.coordinator.pending.max.bytes}
 * @param offsetMetadataMaxBytes {@code offset.metadata.max.bytes}
 * @param offsetsRetentionMs {@code offsets.retention.minutes}
 * @param offsetsRetentionCheckIntervalMs {@code offsets.retention.check.interval.ms}
 * @param offsetsTopicPartitions {@code offsets.topic.num.partitions}; only used when the topic is created
 * @param offsetsTopicSegmentBytes {@code offsets.topic.segment.bytes}
 * @param consumer the configuration of groups that use the consumer protocol
 * @param streams the configuration of groups that use the streams protocol
 * @param share the configuration of share groups
 */
public record GroupConfig(
        int minSessionTimeoutMs,
        int maxSessionTimeoutMs,
        int maxSize,
        int initialRebalanceDelayMs,
        long pendingMaxBytes,
        int offsetMetadataMaxBytes,
        long offsetsRetentionMs,
        long offsetsRetentionCheckIntervalMs,
        int offsetsTopicPartitions,
        int offsetsTopicSegmentBytes,
        ConsumerGroupConfig consumer,
        StreamsGroupConfig streams,
        ShareGroupConfig share) {

    /** Checks that the maximum session timeout is not below the minimum. */
    public GroupConfig {
        if (maxSessionTimeoutMs < minSessionTimeoutMs) {
            throw new ConfigException(
                    "group.max.session.timeout.ms",
                    String.valueOf(maxSessionTimeoutMs),
                    "expected at least group.min.session.timeout.ms, which is " + minSessionTimeoutMs);
        }
    }

    static GroupConfig of(Settings settings) {
        return new GroupConfig(
                settings.int32(BrokerSettings.GROUP_MIN_SESSION_TIMEOUT_MS),
                settings.int32(BrokerSettings.GROUP_MAX_SESSION_TIMEOUT_MS),
                settings.int32(BrokerSettings.GROUP_MAX_SIZE),
                settings.int32(BrokerSettings.GROUP_INITIAL_REBALANCE_DELAY_MS),
                settings.int64(BrokerSettings.GROUP_PENDING_MAX_BYTES),
                settings.int32(BrokerSettings.OFFSET_METADATA_MAX_BYTES),
                settings.int64(BrokerSettings.OFFSETS_RETENTION_MINUTES) * Unit.MINUTES.ms(),
                settings.int64(BrokerSettings.OFFSETS_RETENTION_CHECK_INTERVAL_MS),
                settings.int32(BrokerSettings.OFFSETS_TOPIC_PARTITIONS),
                settings.int32(BrokerSettings.OFFSETS_TOPIC_SEGMENT_BYTES),
                ConsumerGroupConfig.of(settings),
                StreamsGroupConfig.of(settings),
                ShareGroupConfig.of(settings));
    }

    /**
     * Applies changes to the settings of one group, and returns the result.
     *
     * @throws ConfigException if a change or the resulting combination is invalid
     */
    public Map<String, String> changed(Map<String, String> own, List<ConfigChange> changes) {
        Map<String, String> changed = GroupSettings.changed(own, changes);
        consumer.check(changed);
        streams.check(changed);
        share.check(changed);
        return changed;
    }
}
