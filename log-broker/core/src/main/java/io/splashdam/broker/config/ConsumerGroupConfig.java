package io.splashdam.broker.config;

import io.splashdam.broker.config.setting.ConfigException;
import io.splashdam.broker.config.setting.Settings;
import java.util.List;
import java.util.Map;

/**
 * Holds the configuration of groups that use the consumer protocol (KIP-848). The minimum and maximum values limit the
 * settings of individual groups.
 *
 * @param sessionTimeoutMs {@code group.consumer.session.timeout.ms}
 * @param minSessionTimeoutMs {@code group.consumer.min.session.timeout.ms}
 * @param maxSessionTimeoutMs {@code group.consumer.max.session.timeout.ms}
 * @param heartbeatIntervalMs {@code group.consumer.heartbeat.interval.ms}
 * @param minHeartbeatIntervalMs {@code group.consumer.min.heartbeat.interval.ms}
 * @param maxHeartbeatIntervalMs {@code group.consumer.max.heartbeat.interval.ms}
 * @param maxSize {@code group.consumer.max.size}
 * @param assignors {@code group.consumer.assignors}; the first is the default
 * @param migrationPolicy {@code group.consumer.migration.policy}: bidirectional, upgrade, downgrade or disabled
 * @param assignmentIntervalMs {@code group.consumer.assignment.interval.ms}; the default is 0, but 1,000 in Kafka
 * @param minAssignmentIntervalMs {@code group.consumer.min.assignment.interval.ms}
 * @param maxAssignmentIntervalMs {@code group.consumer.max.assignment.interval.ms}
 */
public record ConsumerGroupConfig(
        int sessionTimeoutMs,
        int minSessionTimeoutMs,
        int maxSessionTimeoutMs,
        int heartbeatIntervalMs,
        int minHeartbeatIntervalMs,
        int maxHeartbeatIntervalMs,
        int maxSize,
        List<String> assignors,
        String migrationPolicy,
        int assignmentIntervalMs,
        int minAssignmentIntervalMs,
        int maxAssignmentIntervalMs) {
    private static final String SESSION = GroupSettings.SESSION_TIMEOUT_MS.name();
    private static final String HEARTBEAT = GroupSettings.HEARTBEAT_INTERVAL_MS.name();
    private static final String ASSIGNMENT = GroupSettings.ASSIGNMENT_INTERVAL_MS.name();

    /** Validates the settings, including each interval against its minimum and maximum. */
    public ConsumerGroupConfig {
        GroupDefault.checkHeartbeat(
                new GroupDefault(SESSION, sessionTimeoutMs, minSessionTimeoutMs, maxSessionTimeoutMs),
                new GroupDefault(HEARTBEAT, heartbeatIntervalMs, minHeartbeatIntervalMs, maxHeartbeatIntervalMs));
        GroupDefault.checkWithin(ASSIGNMENT, assignmentIntervalMs, minAssignmentIntervalMs, maxAssignmentIntervalMs);
        if (assignors.isEmpty()) {
            throw new ConfigException("group.consumer.assignors", "", "expected at least one of uniform and range");
        }
        assignors = List.copyOf(assignors);
    }

    GroupDefault session() {
        return new GroupDefault(SESSION, sessionTimeoutMs, minSessionTimeoutMs, maxSessionTimeoutMs);
    }

    GroupDefault heartbeat() {
        return new GroupDefault(HEARTBEAT, heartbeatIntervalMs, minHeartbeatIntervalMs, maxHeartbeatIntervalMs);
    }

    GroupDefault assignment() {
        return new GroupDefault(ASSIGNMENT, assignmentIntervalMs, minAssignmentIntervalMs, maxAssignmentIntervalMs);
    }

    /** Checks the settings of one group against the limits. */
    void check(Map<String, String> own) {
        List.of(session(), heartbeat(), assignment()).forEach(each -> each.check(own));
        GroupDefault.checkSession(session(), heartbeat(), own);
    }

    static ConsumerGroupConfig of(Settings settings) {
        return new ConsumerGroupConfig(
                settings.int32(BrokerSettings.GROUP_CONSUMER_SESSION_TIMEOUT_MS),
                settings.int32(BrokerSettings.GROUP_CONSUMER_MIN_SESSION_TIMEOUT_MS),
                settings.int32(BrokerSettings.GROUP_CONSUMER_MAX_SESSION_TIMEOUT_MS),
                settings.int32(BrokerSettings.GROUP_CONSUMER_HEARTBEAT_INTERVAL_MS),
                settings.int32(BrokerSettings.GROUP_CONSUMER_MIN_HEARTBEAT_INTERVAL_MS),
                settings.int32(BrokerSettings.GROUP_CONSUMER_MAX_HEARTBEAT_INTERVAL_MS),
                settings.int32(BrokerSettings.GROUP_CONSUMER_MAX_SIZE),
                settings.list(BrokerSettings.GROUP_CONSUMER_ASSIGNORS),
                settings.required(BrokerSettings.GROUP_CONSUMER_MIGRATION_POLICY),
                settings.int32(BrokerSettings.GROUP_CONSUMER_ASSIGNMENT_INTERVAL_MS),
                settings.int32(BrokerSettings.GROUP_CONSUMER_MIN_ASSIGNMENT_INTERVAL_MS),
                settings.int32(BrokerSettings.GROUP_CONSUMER_MAX_ASSIGNMENT_INTERVAL_MS));
    }

    /** Returns whether a classic group can be converted to the consumer protocol while it has members. */
    public boolean isUpgradeEnabled() {
        return migrationPolicy.equals("bidirectional") || migrationPolicy.equals("upgrade");
    }

    /** Returns whether a group can be converted back to the classic protocol while it has members. */
    public boolean isDowngradeEnabled() {
        return migrationPolicy.equals("bidirectional") || migrationPolicy.equals("downgrade");
    }

    /** Returns whether members with different protocols can belong to the same group. */
    public boolean isMigrationEnabled() {
        return !migrationPolicy.equals("disabled");
    }
}
