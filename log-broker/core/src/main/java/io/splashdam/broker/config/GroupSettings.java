package io.splashdam.broker.config;

import static io.splashdam.broker.config.setting.Unit.MS;
import static io.splashdam.broker.config.setting.Unit.NONE;

import io.splashdam.broker.config.setting.ConfigChange;
import io.splashdam.broker.config.setting.ConfigException;
import io.splashdam.broker.config.setting.NearestKey;
import io.splashdam.broker.config.setting.Setting;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Defines the settings of individual consumer, streams and share groups, with the names, ranges and synonyms of Kafka
 * 4.4. Kafka's settings for dead letters are rejected.
 */
final class GroupSettings {
    private static final Map<String, GroupSetting> TABLE = new LinkedHashMap<>();

    static final Setting SESSION_TIMEOUT_MS = add(
            Setting.int32(
                    "consumer.session.timeout.ms",
                    MS,
                    "45000",
                    1,
                    Double.MAX_VALUE,
                    "The time after which a member of this group is removed if it sends no heartbeat."),
            BrokerSettings.GROUP_CONSUMER_SESSION_TIMEOUT_MS);
    static final Setting HEARTBEAT_INTERVAL_MS = add(
            Setting.int32(
                    "consumer.heartbeat.interval.ms",
                    MS,
                    "5000",
                    1,
                    Double.MAX_VALUE,
                    "The interval at which members of this group send heartbeats."),
            BrokerSettings.GROUP_CONSUMER_HEARTBEAT_INTERVAL_MS);
    static final Setting ASSIGNMENT_INTERVAL_MS = add(
            Setting.int32(
                    "consumer.assignment.interval.ms",
                    MS,
                    "0",
                    0,
                    Double.MAX_VALUE,
                    "The minimum time between two assignments of this group."),
            BrokerSettings.GROUP_CONSUMER_ASSIGNMENT_INTERVAL_MS);
    static final Setting STREAMS_SESSION_TIMEOUT_MS = add(
            Setting.int32(
                    "streams.session.timeout.ms",
                    MS,
                    "45000",
                    1,
                    Double.MAX_VALUE,
                    "The time after which a member of this streams group is removed if it sends no heartbeat."),
            BrokerSettings.GROUP_STREAMS_SESSION_TIMEOUT_MS);
    static final Setting STREAMS_HEARTBEAT_INTERVAL_MS = add(
            Setting.int32(
                    "streams.heartbeat.interval.ms",
                    MS,
                    "5000",
                    1,
                    Double.MAX_VALUE,
                    "The interval at which members of this streams group send heartbeats."),
            BrokerSettings.GROUP_STREAMS_HEARTBEAT_INTERVAL_MS);
    static final Setting STREAMS_ASSIGNMENT_INTERVAL_MS = add(
            Setting.int32(
                    "streams.assignment.interval.ms",
                    MS,
                    "0",
                    0,
                    Double.MAX_VALUE,
                    "The minimum time between two assignments of this streams group."),
            BrokerSettings.GROUP_STREAMS_ASSIGNMENT_INTERVAL_MS);
    static final Setting STREAMS_INITIAL_REBALANCE_DELAY_MS = add(
            Setting.int32(
                    "streams.initial.rebalance.delay.ms",
                    MS,
                    "0",
                    0,
                    Double.MAX_VALUE,
                    "The time that this streams group waits for more members after it was empty."),
            BrokerSettings.GROUP_STREAMS_INITIAL_REBALANCE_DELAY_MS);
    static final Setting STREAMS_NUM_STANDBY_REPLICAS = add(
            Setting.int32(
                    "streams.num.standby.replicas",
                    NONE,
                    "0",
                    0,
                    Double.MAX_VALUE,
                    "The number of standby tasks for each stateful task of this streams group."),
            BrokerSettings.GROUP_STREAMS_NUM_STANDBY_REPLICAS);
    static final Setting STREAMS_RACK_AWARE_ASSIGNMENT_TAGS = add(
            Setting.list(
                    "streams.rack.aware.assignment.tags",
                    "",
                    List.of(),
                    "The keys of the client tags in which the instances with the copies of a task should differ."),
            BrokerSettings.GROUP_STREAMS_RACK_AWARE_ASSIGNMENT_TAGS);
    static final Setting STREAMS_ASSIGNOR_NAME = add(
            Setting.choice(
                    "streams.assignor.name", "sticky", List.of("sticky"), "The task assignor of this streams group."),
            BrokerSettings.GROUP_STREAMS_ASSIGNORS);

    static final Setting SHARE_SESSION_TIMEOUT_MS = add(
            Setting.int32(
                    "share.session.timeout.ms",
                    MS,
                    "45000",
                    1,
                    Double.MAX_VALUE,
                    "The time after which a member of this share group is removed if it sends no heartbeat."),
            ShareSettings.SESSION_TIMEOUT_MS);
    static final Setting SHARE_HEARTBEAT_INTERVAL_MS = add(
            Setting.int32(
                    "share.heartbeat.interval.ms",
                    MS,
                    "5000",
                    1,
                    Double.MAX_VALUE,
                    "The interval at which members of this share group send heartbeats."),
            ShareSettings.HEARTBEAT_INTERVAL_MS);
    static final Setting SHARE_ASSIGNMENT_INTERVAL_MS = add(
            Setting.int32(
                    "share.assignment.interval.ms",
                    MS,
                    "0",
                    0,
                    Double.MAX_VALUE,
                    "The minimum time between two assignments of this share group."),
            ShareSettings.ASSIGNMENT_INTERVAL_MS);
    static final Setting SHARE_RECORD_LOCK_DURATION_MS = add(
            Setting.int32(
                    "share.record.lock.duration.ms",
                    MS,
                    "30000",
                    1_000,
                    Double.MAX_VALUE,
                    "The time that a member of this share group has to acknowledge a record, before the record is delivered again."),
            ShareSettings.RECORD_LOCK_DURATION_MS);
    static final Setting SHARE_DELIVERY_COUNT_LIMIT = add(
            Setting.int32(
                    "share.delivery.count.limit",
                    NONE,
                    "5",
                    2,
                    Double.MAX_VALUE,
                    "The maximum number of times that a record is delivered to this share group."),
            ShareSettings.DELIVERY_COUNT_LIMIT);
    static final Setting SHARE_RECORD_LOCKS = add(
            Setting.int32(
                    "share.partition.max.record.locks",
                    NONE,
                    "2000",
                    100,
                    Double.MAX_VALUE,
                    "The maximum number of records of one partition that this share group has in flight."),
            ShareSettings.RECORD_LOCKS);
    static final Setting SHARE_AUTO_OFFSET_RESET = add(
            Setting.choice(
                    "share.auto.offset.reset",
                    "latest",
                    List.of(),
                    "Where this share group starts in a partition that it has not read yet: earliest, latest, or by_duration: with a duration in ISO 8601, such as by_duration:PT1H."),
            null);
    static final Setting SHARE_ISOLATION_LEVEL = add(
            Setting.choice(
                    "share.isolation.level",
                    "read_uncommitted",
                    List.of("read_committed", "read_uncommitted"),
                    "With read_committed, this share group receives no records of open or aborted transactions."),
            null);
    static final Setting SHARE_RENEW_ACKNOWLEDGE_ENABLE = add(
            Setting.bool(
                    "share.renew.acknowledge.enable",
                    true,
                    "Whether members of this share group can renew the locks of their records."),
            null);

    /** The prefix of Kafka's settings for dead letters. */
    static final String DEAD_LETTERS = "errors.deadletterqueue.";

    static final String NO_DEAD_LETTERS = "dead letter topics of share groups (KIP-1191) are not supported";

    private GroupSettings() {}

    /**
     * A setting of a group.
     *
     * @param brokerSetting the setting of the broker that applies if the group's own is not set, or null if there is
     *     none
     */
    record GroupSetting(Setting setting, @Nullable Setting brokerSetting) {}

    static Map<String, GroupSetting> all() {
        return TABLE;
    }

    /**
     * Returns the setting with this name.
     *
     * @throws ConfigException if groups have no such setting
     */
    static Setting required(String name, String value) {
        GroupSetting known = TABLE.get(name);
        if (known == null) {
            throw new ConfigException(name, value, unknown(name));
        }
        return known.setting();
    }

    /**
     * Applies changes to the settings of a group, and returns the result.
     *
     * @throws ConfigException if a change is invalid
     */
    static Map<String, String> changed(Map<String, String> own, List<ConfigChange> changes) {
        Map<String, String> changed = new HashMap<>(own);
        for (ConfigChange change : changes) {
            String name = change.name();
            String value = change.value();
            if (change.op() == ConfigChange.Op.DELETE) {
                changed.remove(name);
            } else if (value == null) {
                throw new ConfigException(name, "null", "specify a value, or delete the setting");
            } else if (change.op() == ConfigChange.Op.SET) {
                changed.put(name, required(name, value).canonical(value));
            } else {
                changed.put(
                        name, required(name, value).changedList(changed.getOrDefault(name, ""), change.op(), value));
            }
        }
        return changed;
    }

    private static String unknown(String name) {
        if (name.startsWith(DEAD_LETTERS)) {
            return NO_DEAD_LETTERS + "; remove it";
        }
        for (GroupSetting candidate : TABLE.values()) {
            Setting ofBroker = candidate.brokerSetting();
            if (ofBroker != null && ofBroker.name().equals(name)) {
                return "this is the broker's setting; a group's is "
                        + candidate.setting().name();
            }
        }
        String nearest = NearestKey.find(name, TABLE.keySet());
        return nearest == null
                ? "groups have no such setting; remove it"
                : "groups have no such setting; did you mean " + nearest + "?";
    }

    private static Setting add(Setting setting, @Nullable Setting brokerSetting) {
        TABLE.put(setting.name(), new GroupSetting(setting, brokerSetting));
        return setting;
    }
}
