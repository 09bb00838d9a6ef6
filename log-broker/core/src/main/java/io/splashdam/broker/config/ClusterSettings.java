package io.splashdam.broker.config;

import static io.splashdam.broker.config.setting.Unit.BYTES;
import static io.splashdam.broker.config.setting.Unit.MS;
import static io.splashdam.broker.config.setting.Unit.NONE;

import io.splashdam.broker.config.setting.ConfigType;
import io.splashdam.broker.config.setting.Setting;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Defines the settings of a cluster. They have no effect on a single node. */
final class ClusterSettings {
    private static final double NO_LIMIT = Double.MAX_VALUE;

    static final Setting SESSION_TIMEOUT_MS = Setting.int32(
            "broker.session.timeout.ms",
            MS,
            "4000",
            1,
            NO_LIMIT,
            "The time after which the controller fences a broker that sends no heartbeats (Kafka: 9000). A broker"
                    + " whose process has ended is fenced at once.");
    static final Setting HEARTBEAT_INTERVAL_MS = Setting.int32(
            "broker.heartbeat.interval.ms",
            MS,
            "500",
            1,
            NO_LIMIT,
            "The interval at which a broker sends heartbeats to the controller (Kafka: 2000).");
    static final Setting CONTROLLED_SHUTDOWN = Setting.bool(
            "controlled.shutdown.enable",
            true,
            "Whether a broker of a cluster hands its leaderships to other brokers before it stops.");
    static final Setting AUTO_LEADER_REBALANCE = Setting.bool(
            "auto.leader.rebalance.enable",
            true,
            "Whether the controller regularly moves the leadership of each partition back to its first replica.");
    static final Setting LEADER_IMBALANCE_CHECK_SECONDS = Setting.int64(
            "leader.imbalance.check.interval.seconds",
            NONE,
            "300",
            1,
            NO_LIMIT,
            "The number of seconds between two checks for partitions that are not led by their first replica.");

    static final Setting LEADER_THROTTLED_RATE = rate(
            "leader.replication.throttled.rate",
            "The bytes per second that a broker sends for the replicas in leader.replication.throttled.replicas."
                    + " In-sync followers count, but are not delayed.");
    static final Setting FOLLOWER_THROTTLED_RATE = rate(
            "follower.replication.throttled.rate",
            "The bytes per second that a broker fetches for the replicas in follower.replication.throttled.replicas."
                    + " In-sync followers count, but are not delayed.");
    static final Setting LOG_DIRS_THROTTLED_RATE = rate(
            "replica.alter.log.dirs.io.max.bytes.per.second",
            "Accepted for kafka-reassign-partitions. It has no effect, because there is one data directory.");

    static final String RACK_AWARE_SELECTOR = "org.apache.kafka.common.replica.RackAwareReplicaSelector";
    static final Setting REPLICA_SELECTOR = new Setting(
            "replica.selector.class",
            ConfigType.STRING,
            NONE,
            RACK_AWARE_SELECTOR,
            0,
            0,
            List.of(),
            "By default, a consumer reads from an in-sync replica whose broker.rack equals its client.rack. With an"
                    + " empty value, it reads from the leader (Kafka's default). Other classes are not supported.");

    static final Setting LEADER_IMBALANCE_PERCENTAGE = Setting.int32(
            "leader.imbalance.per.broker.percentage",
            NONE,
            "0",
            0,
            100,
            "A broker gets its leaderships back if others lead more than this percentage of the partitions"
                    + " whose first replica it is (Kafka had this setting with ZooKeeper).");
    static final Setting STATE_CHANGE_LOG_BYTES = Setting.int64(
            "state.change.log.bytes",
            BYTES,
            "32mb",
            2 << 20,
            NO_LIMIT,
            "The maximum size of the history that a broker of a cluster keeps for `splashdam state-changes`."
                    + " A change takes about 150 bytes.");

    /** The settings that are passed to Kafka's Raft client and its log as they are. */
    static final List<Setting> RAFT = List.of(
            Setting.int32(
                    "controller.quorum.fetch.timeout.ms",
                    MS,
                    "2000",
                    1000,
                    NO_LIMIT,
                    "The time after which a voter starts an election if the active controller is silent. If the"
                            + " connection is lost, it does so at once."),
            Setting.int32(
                    "controller.quorum.election.timeout.ms",
                    MS,
                    "300",
                    1,
                    NO_LIMIT,
                    "The minimum time after which an election without a winner is repeated (Kafka: 1000)."),
            Setting.int32(
                    "controller.quorum.election.backoff.max.ms",
                    MS,
                    "100",
                    1,
                    NO_LIMIT,
                    "The time over which the voters spread their candidacies when the active controller has"
                            + " stopped (Kafka: 1000)."),
            Setting.int32(
                    "controller.quorum.request.timeout.ms",
                    MS,
                    "2000",
                    1000,
                    NO_LIMIT,
                    "The maximum time that a node waits for a response while it votes or fetches metadata."),
            Setting.int32(
                    "controller.quorum.append.linger.ms",
                    MS,
                    "0",
                    0,
                    NO_LIMIT,
                    "The time that the active controller waits for more changes before it writes them (Kafka: 25)."),
            Setting.bool(
                    "controller.quorum.auto.join.enable",
                    true,
                    "Whether a controller that is not a voter adds itself to the quorum, for example after its disk"
                            + " was replaced (Kafka: false)."),
            Setting.int64(
                    "metadata.log.max.record.bytes.between.snapshots",
                    BYTES,
                    "20971520",
                    1,
                    NO_LIMIT,
                    "The size of the metadata records after which a node of a cluster writes a snapshot."),
            Setting.int64(
                    "metadata.log.max.snapshot.interval.ms",
                    MS,
                    "3600000",
                    0,
                    NO_LIMIT,
                    "The time after which a change of the metadata causes a new snapshot. 0 means never."),
            Setting.int32(
                    "metadata.log.segment.bytes",
                    BYTES,
                    "8mb",
                    8 << 20,
                    NO_LIMIT,
                    "The segment size of a cluster's metadata log (Kafka: 1073741824). Each start reads all segments."),
            Setting.int64(
                    "metadata.max.retention.bytes",
                    BYTES,
                    "104857600",
                    -1,
                    NO_LIMIT,
                    "The size of the metadata log and its snapshots above which old ones are deleted."),
            Setting.int64(
                    "metadata.max.retention.ms",
                    MS,
                    "604800000",
                    -1,
                    NO_LIMIT,
                    "The time after which old snapshots of the metadata, and the log before them, are deleted."));

    private ClusterSettings() {}

    static List<Setting> all() {
        List<Setting> all = new ArrayList<>(RAFT);
        Collections.addAll(
                all,
                LEADER_THROTTLED_RATE,
                FOLLOWER_THROTTLED_RATE,
                LOG_DIRS_THROTTLED_RATE,
                REPLICA_SELECTOR,
                SESSION_TIMEOUT_MS,
                HEARTBEAT_INTERVAL_MS,
                CONTROLLED_SHUTDOWN,
                AUTO_LEADER_REBALANCE,
                LEADER_IMBALANCE_CHECK_SECONDS,
                LEADER_IMBALANCE_PERCENTAGE,
                STATE_CHANGE_LOG_BYTES);
        return all;
    }

    private static Setting rate(String name, String documentation) {
        return Setting.int64(name, BYTES, String.valueOf(Long.MAX_VALUE), 0, NO_LIMIT, documentation);
    }
}
