package io.splashdam.broker.config;

import io.splashdam.broker.config.setting.Settings;

/**
 * Holds the configuration of the share coordinator. {@link ReplicationDefaults} has the replicas of its topic.
 *
 * @param topicPartitions {@code share.coordinator.state.topic.num.partitions}; only used when the topic is created
 * @param topicSegmentBytes {@code share.coordinator.state.topic.segment.bytes}
 * @param updatesPerSnapshot {@code share.coordinator.snapshot.update.records.per.snapshot}
 * @param pruneIntervalMs {@code share.coordinator.state.topic.prune.interval.ms}
 * @param coldSnapshotIntervalMs {@code share.coordinator.cold.partition.snapshot.interval.ms}
 */
public record ShareCoordinatorConfig(
        int topicPartitions,
        int topicSegmentBytes,
        int updatesPerSnapshot,
        int pruneIntervalMs,
        int coldSnapshotIntervalMs) {

    static ShareCoordinatorConfig of(Settings settings) {
        return new ShareCoordinatorConfig(
                settings.int32(ShareSettings.TOPIC_PARTITIONS),
                settings.int32(ShareSettings.TOPIC_SEGMENT_BYTES),
                settings.int32(ShareSettings.UPDATES_PER_SNAPSHOT),
                settings.int32(ShareSettings.PRUNE_INTERVAL_MS),
                settings.int32(ShareSettings.COLD_SNAPSHOT_INTERVAL_MS));
    }
}
