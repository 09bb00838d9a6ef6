package io.splashdam.broker.config;

import io.splashdam.broker.config.setting.Settings;
import java.util.List;
import java.util.Map;

/**
 * Holds the broker's configuration of groups that use the streams protocol (KIP-1071).
 *
 * @param sessionTimeoutMs {@code group.streams.session.timeout.ms} and its limits
 * @param heartbeatIntervalMs {@code group.streams.heartbeat.interval.ms} and its limits
 * @param assignmentIntervalMs {@code group.streams.assignment.interval.ms} and its limits; the default is 0, but 1,000 in Kafka
 * @param standbyReplicas {@code group.streams.num.standby.replicas} and its limit
 * @param initialRebalanceDelayMs {@code group.streams.initial.rebalance.delay.ms}; the default is 0, but 3,000 in Kafka
 * @param maxSize {@code group.streams.max.size}
 * @param rackAwareTags {@code group.streams.rack.aware.assignment.tags}
 */
public record StreamsGroupConfig(
        GroupDefault sessionTimeoutMs,
        GroupDefault heartbeatIntervalMs,
        GroupDefault assignmentIntervalMs,
        GroupDefault standbyReplicas,
        int initialRebalanceDelayMs,
        int maxSize,
        List<String> rackAwareTags) {

    /** Checks that the heartbeat interval is shorter than the session timeout. */
    public StreamsGroupConfig {
        GroupDefault.checkHeartbeat(sessionTimeoutMs, heartbeatIntervalMs);
        rackAwareTags = List.copyOf(rackAwareTags);
    }

    static StreamsGroupConfig of(Settings settings) {
        return new StreamsGroupConfig(
                new GroupDefault(
                        GroupSettings.STREAMS_SESSION_TIMEOUT_MS.name(),
                        settings.int32(BrokerSettings.GROUP_STREAMS_SESSION_TIMEOUT_MS),
                        settings.int32(BrokerSettings.GROUP_STREAMS_MIN_SESSION_TIMEOUT_MS),
                        settings.int32(BrokerSettings.GROUP_STREAMS_MAX_SESSION_TIMEOUT_MS)),
                new GroupDefault(
                        GroupSettings.STREAMS_HEARTBEAT_INTERVAL_MS.name(),
                        settings.int32(BrokerSettings.GROUP_STREAMS_HEARTBEAT_INTERVAL_MS),
                        settings.int32(BrokerSettings.GROUP_STREAMS_MIN_HEARTBEAT_INTERVAL_MS),
                        settings.int32(BrokerSettings.GROUP_STREAMS_MAX_HEARTBEAT_INTERVAL_MS)),
                new GroupDefault(
                        GroupSettings.STREAMS_ASSIGNMENT_INTERVAL_MS.name(),
                        settings.int32(BrokerSettings.GROUP_STREAMS_ASSIGNMENT_INTERVAL_MS),
                        settings.int32(BrokerSettings.GROUP_STREAMS_MIN_ASSIGNMENT_INTERVAL_MS),
                        settings.int32(BrokerSettings.GROUP_STREAMS_MAX_ASSIGNMENT_INTERVAL_MS)),
                new GroupDefault(
                        GroupSettings.STREAMS_NUM_STANDBY_REPLICAS.name(),
                        settings.int32(BrokerSettings.GROUP_STREAMS_NUM_STANDBY_REPLICAS),
                        0,
                        settings.int32(BrokerSettings.GROUP_STREAMS_MAX_STANDBY_REPLICAS)),
                settings.int32(BrokerSettings.GROUP_STREAMS_INITIAL_REBALANCE_DELAY_MS),
                settings.int32(BrokerSettings.GROUP_STREAMS_MAX_SIZE),
                settings.list(BrokerSettings.GROUP_STREAMS_RACK_AWARE_ASSIGNMENT_TAGS));
    }

    /** Checks the settings of one group against the limits. */
    void check(Map<String, String> own) {
        List.of(sessionTimeoutMs, heartbeatIntervalMs, assignmentIntervalMs, standbyReplicas)
                .forEach(each -> each.check(own));
        GroupDefault.checkSession(sessionTimeoutMs, heartbeatIntervalMs, own);
    }
}
