package io.splashdam.broker.config;

import io.splashdam.broker.config.setting.Settings;

/**
 * Holds the settings of replication between brokers.
 *
 * @param maxLagMs {@code replica.lag.time.max.ms}
 * @param fetchWaitMs {@code replica.fetch.wait.max.ms}, limited so that an idle follower does not appear to lag
 * @param partitionMaxBytes {@code replica.fetch.max.bytes}
 * @param responseMaxBytes {@code replica.fetch.response.max.bytes}
 * @param checkpointIntervalMs {@code replica.high.watermark.checkpoint.interval.ms}
 * @param uncleanRecoveryTimeoutMs {@code unclean.recovery.timeout.ms}
 * @param leaderBytesPerSecond {@code leader.replication.throttled.rate}
 * @param followerBytesPerSecond {@code follower.replication.throttled.rate}
 */
public record ReplicationConfig(
        long maxLagMs,
        int fetchWaitMs,
        int partitionMaxBytes,
        int responseMaxBytes,
        long checkpointIntervalMs,
        long uncleanRecoveryTimeoutMs,
        long leaderBytesPerSecond,
        long followerBytesPerSecond) {
    static ReplicationConfig of(Settings settings) {
        long maxLagMs = settings.int64(BrokerSettings.REPLICA_LAG_TIME_MAX_MS);
        return new ReplicationConfig(
                maxLagMs,
                (int) Math.min(settings.int32(BrokerSettings.REPLICA_FETCH_WAIT_MAX_MS), Math.max(1, maxLagMs / 2)),
                settings.int32(BrokerSettings.REPLICA_FETCH_MAX_BYTES),
                settings.int32(BrokerSettings.REPLICA_FETCH_RESPONSE_MAX_BYTES),
                settings.int64(BrokerSettings.REPLICA_CHECKPOINT_INTERVAL_MS),
                settings.int64(BrokerSettings.UNCLEAN_RECOVERY_TIMEOUT_MS),
                settings.int64(ClusterSettings.LEADER_THROTTLED_RATE),
                settings.int64(ClusterSettings.FOLLOWER_THROTTLED_RATE));
    }
}
