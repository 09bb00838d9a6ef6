package io.splashdam.broker.config;

import static io.splashdam.broker.config.setting.Unit.BYTES;
import static io.splashdam.broker.config.setting.Unit.MS;
import static io.splashdam.broker.config.setting.Unit.NONE;

import io.splashdam.broker.config.setting.Setting;
import java.util.ArrayList;
import java.util.List;

/** Defines the broker's settings for share groups and the share coordinator (KIP-932), with the ranges of Kafka 4.4. */
final class ShareSettings {
    private static final double NO_LIMIT = Double.MAX_VALUE;
    private static final List<Setting> ALL = new ArrayList<>();

    static final Setting SESSION_TIMEOUT_MS = add(Setting.int32(
            "group.share.session.timeout.ms",
            MS,
            "45000",
            1,
            NO_LIMIT,
            "The time after which a member of a share group is removed if it sends no heartbeat."));
    static final Setting MIN_SESSION_TIMEOUT_MS = add(Setting.int32(
            "group.share.min.session.timeout.ms",
            MS,
            "45000",
            1,
            NO_LIMIT,
            "The minimum of group.share.session.timeout.ms, and of share.session.timeout.ms of individual groups."));
    static final Setting MAX_SESSION_TIMEOUT_MS = add(Setting.int32(
            "group.share.max.session.timeout.ms",
            MS,
            "60000",
            1,
            NO_LIMIT,
            "The maximum of group.share.session.timeout.ms, and of share.session.timeout.ms of individual groups."));

    static final Setting HEARTBEAT_INTERVAL_MS = add(Setting.int32(
            "group.share.heartbeat.interval.ms",
            MS,
            "5000",
            1,
            NO_LIMIT,
            "The interval at which members of a share group send heartbeats."));
    static final Setting MIN_HEARTBEAT_INTERVAL_MS = add(
            Setting.int32(
                    "group.share.min.heartbeat.interval.ms",
                    MS,
                    "5000",
                    1,
                    NO_LIMIT,
                    "The minimum of group.share.heartbeat.interval.ms, and of share.heartbeat.interval.ms of individual groups."));
    static final Setting MAX_HEARTBEAT_INTERVAL_MS = add(
            Setting.int32(
                    "group.share.max.heartbeat.interval.ms",
                    MS,
                    "15000",
                    1,
                    NO_LIMIT,
                    "The maximum of group.share.heartbeat.interval.ms, and of share.heartbeat.interval.ms of individual groups."));

    static final Setting ASSIGNMENT_INTERVAL_MS = add(Setting.int32(
            "group.share.assignment.interval.ms",
            MS,
            "0",
            0,
            NO_LIMIT,
            "The minimum time between two assignments of a share group (Kafka: 1000)."));
    static final Setting MIN_ASSIGNMENT_INTERVAL_MS = add(
            Setting.int32(
                    "group.share.min.assignment.interval.ms",
                    MS,
                    "0",
                    0,
                    NO_LIMIT,
                    "The minimum of group.share.assignment.interval.ms, and of share.assignment.interval.ms of individual groups."));
    static final Setting MAX_ASSIGNMENT_INTERVAL_MS = add(
            Setting.int32(
                    "group.share.max.assignment.interval.ms",
                    MS,
                    "15000",
                    0,
                    NO_LIMIT,
                    "The maximum of group.share.assignment.interval.ms, and of share.assignment.interval.ms of individual groups."));

    static final Setting RECORD_LOCK_DURATION_MS = add(
            Setting.int32(
                    "group.share.record.lock.duration.ms",
                    MS,
                    "30000",
                    1_000,
                    3_600_000,
                    "The time that a member of a share group has to acknowledge a record, before the record is delivered again."));
    static final Setting MIN_RECORD_LOCK_DURATION_MS = add(
            Setting.int32(
                    "group.share.min.record.lock.duration.ms",
                    MS,
                    "15000",
                    1_000,
                    30_000,
                    "The minimum of group.share.record.lock.duration.ms, and of share.record.lock.duration.ms of individual groups."));
    static final Setting MAX_RECORD_LOCK_DURATION_MS = add(
            Setting.int32(
                    "group.share.max.record.lock.duration.ms",
                    MS,
                    "60000",
                    30_000,
                    3_600_000,
                    "The maximum of group.share.record.lock.duration.ms, and of share.record.lock.duration.ms of individual groups."));

    static final Setting DELIVERY_COUNT_LIMIT = add(Setting.int32(
            "group.share.delivery.count.limit",
            NONE,
            "5",
            2,
            10,
            "The maximum number of times that a record is delivered to a share group."));
    static final Setting MIN_DELIVERY_COUNT_LIMIT = add(
            Setting.int32(
                    "group.share.min.delivery.count.limit",
                    NONE,
                    "2",
                    2,
                    5,
                    "The minimum of group.share.delivery.count.limit, and of share.delivery.count.limit of individual groups."));
    static final Setting MAX_DELIVERY_COUNT_LIMIT = add(
            Setting.int32(
                    "group.share.max.delivery.count.limit",
                    NONE,
                    "10",
                    5,
                    25,
                    "The maximum of group.share.delivery.count.limit, and of share.delivery.count.limit of individual groups."));

    static final Setting RECORD_LOCKS = add(Setting.int32(
            "group.share.partition.max.record.locks",
            NONE,
            "2000",
            100,
            10_000,
            "The maximum number of records of one partition that a share group has in flight."));
    static final Setting MIN_RECORD_LOCKS = add(
            Setting.int32(
                    "group.share.min.partition.max.record.locks",
                    NONE,
                    "100",
                    100,
                    2_000,
                    "The minimum of group.share.partition.max.record.locks, and of share.partition.max.record.locks of individual groups."));
    static final Setting MAX_RECORD_LOCKS = add(
            Setting.int32(
                    "group.share.max.partition.max.record.locks",
                    NONE,
                    "4000",
                    2_000,
                    10_000,
                    "The maximum of group.share.partition.max.record.locks, and of share.partition.max.record.locks of individual groups."));

    static final Setting MAX_SIZE = add(Setting.int32(
            "group.share.max.size", NONE, "200", 1, 1_000, "The maximum number of members in a share group."));
    static final Setting MAX_SHARE_SESSIONS = add(
            Setting.int32(
                    "group.share.max.share.sessions",
                    NONE,
                    "2000",
                    1,
                    NO_LIMIT,
                    "The maximum number of share sessions. Each member of a share group has one on each broker that it fetches from."));
    static final Setting ASSIGNORS = add(Setting.list(
            "group.share.assignors",
            "simple",
            List.of("simple"),
            "The assignor of share groups. Custom assignors are not supported."));

    static final Setting TOPIC_PARTITIONS = add(Setting.int32(
            "share.coordinator.state.topic.num.partitions",
            NONE,
            "4",
            1,
            NO_LIMIT,
            "The number of partitions of __share_group_state when it is created (in a cluster and in Kafka: 50)."));
    static final Setting TOPIC_REPLICATION_FACTOR = add(Setting.int32(
            "share.coordinator.state.topic.replication.factor",
            NONE,
            "3",
            1,
            Short.MAX_VALUE,
            "The replication factor of __share_group_state. If it is not set, it is that of __consumer_offsets."));
    static final Setting TOPIC_MIN_ISR = add(Setting.int32(
            "share.coordinator.state.topic.min.isr",
            NONE,
            "2",
            1,
            Short.MAX_VALUE,
            "The min.insync.replicas of __share_group_state in a cluster."));
    static final Setting TOPIC_SEGMENT_BYTES = add(Setting.int32(
            "share.coordinator.state.topic.segment.bytes",
            BYTES,
            "104857600",
            1 << 20,
            NO_LIMIT,
            "The segment size of __share_group_state."));
    static final Setting UPDATES_PER_SNAPSHOT = add(Setting.int32(
            "share.coordinator.snapshot.update.records.per.snapshot",
            NONE,
            "500",
            0,
            500,
            "The number of changes of a share partition after which its whole state is written again."));
    static final Setting PRUNE_INTERVAL_MS = add(
            Setting.int32(
                    "share.coordinator.state.topic.prune.interval.ms",
                    MS,
                    "300000",
                    1,
                    NO_LIMIT,
                    "The interval at which records that are no longer needed are deleted from __share_group_state, if they are at least half of all. 100,000 such records are deleted earlier."));
    static final Setting COLD_SNAPSHOT_INTERVAL_MS = add(
            Setting.int32(
                    "share.coordinator.cold.partition.snapshot.interval.ms",
                    MS,
                    "300000",
                    1,
                    NO_LIMIT,
                    "The interval at which the state of idle share partitions is written again. That is a part of pruning, so the longer of the two intervals applies."));

    private ShareSettings() {}

    static List<Setting> all() {
        return ALL;
    }

    private static Setting add(Setting setting) {
        ALL.add(setting);
        return setting;
    }
}
