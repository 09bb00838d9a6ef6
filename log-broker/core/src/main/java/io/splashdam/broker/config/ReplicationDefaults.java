package io.splashdam.broker.config;

import io.splashdam.broker.config.setting.Setting;
import io.splashdam.broker.config.setting.Settings;

/**
 * Holds the settings for the replicas of new topics in a cluster. A factor is -1 if it is not set, and then depends on the
 * number of brokers.
 *
 * @param factor {@code default.replication.factor}
 * @param offsetsTopicFactor {@code offsets.topic.replication.factor}
 * @param transactionsTopicFactor {@code transaction.state.log.replication.factor}
 * @param transactionsTopicMinIsr {@code transaction.state.log.min.isr}
 * @param shareStateTopicFactor {@code share.coordinator.state.topic.replication.factor}, or else {@code offsetsTopicFactor}
 * @param shareStateTopicMinIsr {@code share.coordinator.state.topic.min.isr}
 */
public record ReplicationDefaults(
        int factor,
        int offsetsTopicFactor,
        int transactionsTopicFactor,
        int transactionsTopicMinIsr,
        int shareStateTopicFactor,
        int shareStateTopicMinIsr) {
    static ReplicationDefaults of(Settings settings) {
        return new ReplicationDefaults(
                given(settings, BrokerSettings.DEFAULT_REPLICATION_FACTOR),
                given(settings, BrokerSettings.OFFSETS_TOPIC_REPLICATION_FACTOR),
                given(settings, BrokerSettings.TRANSACTION_TOPIC_REPLICATION_FACTOR),
                settings.int32(BrokerSettings.TRANSACTION_TOPIC_MIN_ISR),
                settings.isGiven(ShareSettings.TOPIC_REPLICATION_FACTOR)
                        ? settings.int32(ShareSettings.TOPIC_REPLICATION_FACTOR)
                        : given(settings, BrokerSettings.OFFSETS_TOPIC_REPLICATION_FACTOR),
                settings.int32(ShareSettings.TOPIC_MIN_ISR));
    }

    private static int given(Settings settings, Setting setting) {
        return settings.isGiven(setting) ? settings.int32(setting) : -1;
    }
}
