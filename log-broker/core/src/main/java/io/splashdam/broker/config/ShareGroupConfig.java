package io.splashdam.broker.config;

import io.splashdam.broker.config.setting.ConfigException;
import io.splashdam.broker.config.setting.Setting;
import io.splashdam.broker.config.setting.Settings;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Holds the broker's configuration of share groups (KIP-932). The parameter {@code own} of the methods holds the
 * settings of one group, as returned by {@link GroupConfig#changed}.
 *
 * @param sessionTimeoutMs {@code group.share.session.timeout.ms} and its limits
 * @param heartbeatIntervalMs {@code group.share.heartbeat.interval.ms} and its limits
 * @param assignmentIntervalMs {@code group.share.assignment.interval.ms} and its limits; the default is 0, but 1,000 in Kafka
 * @param recordLockDurationMs {@code group.share.record.lock.duration.ms} and its limits
 * @param deliveryCountLimit {@code group.share.delivery.count.limit} and its limits
 * @param maxRecordLocks {@code group.share.partition.max.record.locks} and its limits
 * @param maxSize {@code group.share.max.size}
 * @param maxShareSessions {@code group.share.max.share.sessions}
 */
public record ShareGroupConfig(
        GroupDefault sessionTimeoutMs,
        GroupDefault heartbeatIntervalMs,
        GroupDefault assignmentIntervalMs,
        GroupDefault recordLockDurationMs,
        GroupDefault deliveryCountLimit,
        GroupDefault maxRecordLocks,
        int maxSize,
        int maxShareSessions) {

    /** Checks that the heartbeat interval is shorter than the session timeout, and that a full group has sessions. */
    public ShareGroupConfig {
        GroupDefault.checkHeartbeat(sessionTimeoutMs, heartbeatIntervalMs);
        if (maxShareSessions < maxSize) {
            throw new ConfigException(
                    ShareSettings.MAX_SHARE_SESSIONS.name(),
                    String.valueOf(maxShareSessions),
                    "expected at least group.share.max.size, which is " + maxSize);
        }
    }

    static ShareGroupConfig of(Settings settings) {
        return new ShareGroupConfig(
                read(
                        settings,
                        GroupSettings.SHARE_SESSION_TIMEOUT_MS,
                        ShareSettings.SESSION_TIMEOUT_MS,
                        ShareSettings.MIN_SESSION_TIMEOUT_MS,
                        ShareSettings.MAX_SESSION_TIMEOUT_MS),
                read(
                        settings,
                        GroupSettings.SHARE_HEARTBEAT_INTERVAL_MS,
                        ShareSettings.HEARTBEAT_INTERVAL_MS,
                        ShareSettings.MIN_HEARTBEAT_INTERVAL_MS,
                        ShareSettings.MAX_HEARTBEAT_INTERVAL_MS),
                read(
                        settings,
                        GroupSettings.SHARE_ASSIGNMENT_INTERVAL_MS,
                        ShareSettings.ASSIGNMENT_INTERVAL_MS,
                        ShareSettings.MIN_ASSIGNMENT_INTERVAL_MS,
                        ShareSettings.MAX_ASSIGNMENT_INTERVAL_MS),
                read(
                        settings,
                        GroupSettings.SHARE_RECORD_LOCK_DURATION_MS,
                        ShareSettings.RECORD_LOCK_DURATION_MS,
                        ShareSettings.MIN_RECORD_LOCK_DURATION_MS,
                        ShareSettings.MAX_RECORD_LOCK_DURATION_MS),
                read(
                        settings,
                        GroupSettings.SHARE_DELIVERY_COUNT_LIMIT,
                        ShareSettings.DELIVERY_COUNT_LIMIT,
                        ShareSettings.MIN_DELIVERY_COUNT_LIMIT,
                        ShareSettings.MAX_DELIVERY_COUNT_LIMIT),
                read(
                        settings,
                        GroupSettings.SHARE_RECORD_LOCKS,
                        ShareSettings.RECORD_LOCKS,
                        ShareSettings.MIN_RECORD_LOCKS,
                        ShareSettings.MAX_RECORD_LOCKS),
                settings.int32(ShareSettings.MAX_SIZE),
                settings.int32(ShareSettings.MAX_SHARE_SESSIONS));
    }

    private static GroupDefault read(Settings settings, Setting ofGroup, Setting value, Setting min, Setting max) {
        return new GroupDefault(ofGroup.name(), settings.int32(value), settings.int32(min), settings.int32(max));
    }

    /** Returns whether {@code share.isolation.level} of a group is {@code read_committed}. */
    public boolean isReadCommitted(Map<String, String> own) {
        return valueOf(GroupSettings.SHARE_ISOLATION_LEVEL, own).equals("read_committed");
    }

    /** Returns {@code share.renew.acknowledge.enable} of a group. */
    public boolean isRenewalEnabled(Map<String, String> own) {
        return Boolean.parseBoolean(valueOf(GroupSettings.SHARE_RENEW_ACKNOWLEDGE_ENABLE, own));
    }

    /** Returns {@code share.auto.offset.reset} of a group. */
    public ShareOffsetReset offsetReset(Map<String, String> own) {
        return ShareOffsetReset.parse(valueOf(GroupSettings.SHARE_AUTO_OFFSET_RESET, own));
    }

    private static String valueOf(Setting setting, Map<String, String> own) {
        return own.getOrDefault(setting.name(), Objects.requireNonNull(setting.defaultText()));
    }

    /** Checks the settings of one group against the limits. */
    void check(Map<String, String> own) {
        List.of(
                        sessionTimeoutMs,
                        heartbeatIntervalMs,
                        assignmentIntervalMs,
                        recordLockDurationMs,
                        deliveryCountLimit,
                        maxRecordLocks)
                .forEach(each -> each.check(own));
        GroupDefault.checkSession(sessionTimeoutMs, heartbeatIntervalMs, own);
        offsetReset(own);
    }
}
