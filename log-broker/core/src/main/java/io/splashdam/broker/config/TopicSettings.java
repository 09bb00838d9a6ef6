package io.splashdam.broker.config;

import static io.splashdam.broker.config.setting.Unit.BYTES;
import static io.splashdam.broker.config.setting.Unit.HOURS;
import static io.splashdam.broker.config.setting.Unit.MINUTES;
import static io.splashdam.broker.config.setting.Unit.MS;
import static io.splashdam.broker.config.setting.Unit.NONE;

import io.splashdam.broker.config.setting.ConfigType;
import io.splashdam.broker.config.setting.Setting;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Defines all settings of a topic: the 37 public settings of Kafka 4.4, and {@code durability}. Most have a
 * corresponding setting of the broker, which contains the default for all topics. If there are several, the first that
 * is set takes precedence.
 */
final class TopicSettings {
    private static final double ANY = -Double.MAX_VALUE;
    private static final double NO_LIMIT = Double.MAX_VALUE;
    private static final String FOREVER = String.valueOf(Long.MAX_VALUE);
    /** The maximum length of an array. */
    private static final int MAX_ARRAY = Integer.MAX_VALUE - 8;

    private static final String NOT_YET = " Accepted, but has no effect yet.";

    private static final Map<String, TopicSetting> TABLE = new LinkedHashMap<>();

    /**
     * A setting of topics.
     *
     * @param brokerSettings the settings of the broker that contain the default, in order of precedence
     */
    record TopicSetting(Setting setting, List<Setting> brokerSettings) {}

    static final Setting DURABILITY = add(
            Setting.choice(
                    "durability",
                    "fsync",
                    List.of("fsync", "os"),
                    "fsync: records are acknowledged and visible to consumers once they have been forced to disk. os: once they have been passed to the operating system, as in Kafka. The transaction log does not inherit os from the broker."),
            "durability");

    static final Setting CLEANUP_POLICY = add(
            Setting.list(
                    "cleanup.policy",
                    "delete",
                    List.of("compact", "delete"),
                    "delete: delete the segments that exceed the retention. compact: keep the last record of each key. Both can be combined. An empty list keeps all records."),
            "log.cleanup.policy");

    static final Setting COMPRESSION_TYPE = add(
            Setting.choice(
                    "compression.type",
                    "producer",
                    List.of("uncompressed", "zstd", "lz4", "snappy", "gzip", "producer"),
                    "The codec with which batches are stored. producer keeps the codec that the producer used."),
            "compression.type");

    static final Setting GZIP_LEVEL = add(
            Setting.int32(
                    "compression.gzip.level",
                    NONE,
                    "-1",
                    -1,
                    9,
                    "The compression level if the broker compresses with gzip. -1 means gzip's default." + NOT_YET),
            "compression.gzip.level");

    static final Setting LZ4_LEVEL = add(
            Setting.int32(
                    "compression.lz4.level",
                    NONE,
                    "9",
                    1,
                    17,
                    "The compression level if the broker compresses with lz4." + NOT_YET),
            "compression.lz4.level");

    static final Setting ZSTD_LEVEL = add(
            Setting.int32(
                    "compression.zstd.level",
                    NONE,
                    "3",
                    -131_072,
                    22,
                    "The compression level if the broker compresses with zstd." + NOT_YET),
            "compression.zstd.level");

    static final Setting DELETE_RETENTION_MS = add(
            Setting.int64(
                    "delete.retention.ms",
                    MS,
                    "86400000",
                    0,
                    NO_LIMIT,
                    "The minimum time for which a tombstone is kept in a compacted topic."),
            "log.cleaner.delete.retention.ms");

    static final Setting DEAD_LETTERS = add(
            Setting.bool(
                    "errors.deadletterqueue.group.enable",
                    false,
                    "Whether share groups may write undeliverable records to this topic. Has no effect, because dead letter topics are not supported."));

    static final Setting FILE_DELETE_DELAY_MS = add(
            Setting.int64(
                    "file.delete.delay.ms",
                    MS,
                    "60000",
                    0,
                    NO_LIMIT,
                    "The time between the removal of a segment from the log and the deletion of its files."),
            "log.segment.delete.delay.ms");

    static final Setting FLUSH_MESSAGES = add(
            Setting.int64(
                    "flush.messages",
                    NONE,
                    FOREVER,
                    1,
                    NO_LIMIT,
                    "With durability=os, the log is forced to disk after this many records. Ignored with durability=fsync."),
            "log.flush.interval.messages");

    static final Setting FLUSH_MS = add(
            Setting.int64(
                    "flush.ms",
                    MS,
                    FOREVER,
                    0,
                    NO_LIMIT,
                    "With durability=os, the log is forced to disk after a record has waited for this time. Ignored with durability=fsync."),
            "log.flush.interval.ms",
            null,
            "log.flush.scheduler.interval.ms");

    static final Setting FOLLOWER_THROTTLED = add(Setting.list(
            "follower.replication.throttled.replicas",
            "",
            List.of(),
            "The replicas that follower.replication.throttled.rate applies to, as PARTITION:BROKER,… or * for all."));

    static final Setting INDEX_INTERVAL_BYTES = add(
            Setting.int32(
                    "index.interval.bytes",
                    BYTES,
                    "4096",
                    0,
                    NO_LIMIT,
                    "The number of bytes in the log between two entries of the offset index. Values below 4096 apply"
                            + " only to the first 32 entries of a segment."),
            "log.index.interval.bytes");

    static final Setting LEADER_THROTTLED = add(Setting.list(
            "leader.replication.throttled.replicas",
            "",
            List.of(),
            "The replicas that leader.replication.throttled.rate applies to, as PARTITION:BROKER,… or * for all."));

    static final Setting LOCAL_RETENTION_BYTES = add(
            Setting.int64(
                    "local.retention.bytes",
                    BYTES,
                    "-2",
                    -2,
                    NO_LIMIT,
                    "The maximum size of the segments that are kept locally in addition to remote storage. -2 means retention.bytes."
                            + NOT_YET),
            "log.local.retention.bytes");

    static final Setting LOCAL_RETENTION_MS = add(
            Setting.int64(
                    "local.retention.ms",
                    MS,
                    "-2",
                    -2,
                    NO_LIMIT,
                    "The time for which segments are kept locally in addition to remote storage. -2 means retention.ms."
                            + NOT_YET),
            "log.local.retention.ms");

    static final Setting MAX_COMPACTION_LAG_MS = add(
            Setting.int64(
                    "max.compaction.lag.ms",
                    MS,
                    FOREVER,
                    1,
                    NO_LIMIT,
                    "The maximum time that a record can remain uncompacted."),
            "log.cleaner.max.compaction.lag.ms");

    static final Setting MAX_DECOMPRESSED_BYTES = add(
            Setting.int32(
                    "max.decompressed.message.bytes",
                    BYTES,
                    String.valueOf(MAX_ARRAY),
                    1,
                    MAX_ARRAY,
                    "The maximum size of a compressed batch after decompression. It is capped at an eighth of the broker's maximum heap size."),
            "max.decompressed.message.bytes");

    static final Setting MAX_MESSAGE_BYTES = add(
            Setting.int32(
                    "max.message.bytes",
                    BYTES,
                    "1048588",
                    0,
                    NO_LIMIT,
                    "The maximum size of a record batch, as sent by the client."),
            "message.max.bytes");

    static final Setting TIMESTAMP_AFTER_MAX_MS = add(
            Setting.int64(
                    "message.timestamp.after.max.ms",
                    MS,
                    "3600000",
                    0,
                    NO_LIMIT,
                    "The maximum time by which the timestamp of a record can be later than the broker's clock."),
            "log.message.timestamp.after.max.ms");

    static final Setting TIMESTAMP_BEFORE_MAX_MS = add(
            Setting.int64(
                    "message.timestamp.before.max.ms",
                    MS,
                    FOREVER,
                    0,
                    NO_LIMIT,
                    "The maximum time by which the timestamp of a record can be earlier than the broker's clock."),
            "log.message.timestamp.before.max.ms");

    static final Setting TIMESTAMP_TYPE = add(
            Setting.choice(
                    "message.timestamp.type",
                    "CreateTime",
                    List.of("CreateTime", "LogAppendTime"),
                    "CreateTime: records keep the timestamp of the producer. LogAppendTime: the broker sets the timestamp when it appends them."),
            "log.message.timestamp.type");

    static final Setting MIN_CLEANABLE_RATIO = add(
            new Setting(
                    "min.cleanable.dirty.ratio",
                    ConfigType.DOUBLE,
                    NONE,
                    "0.5",
                    0,
                    1,
                    List.of(),
                    "The minimum ratio of uncompacted bytes to the size of the log for the log to be compacted."),
            "log.cleaner.min.cleanable.ratio");

    static final Setting MIN_COMPACTION_LAG_MS = add(
            Setting.int64(
                    "min.compaction.lag.ms",
                    MS,
                    "0",
                    0,
                    NO_LIMIT,
                    "The minimum time that a record remains uncompacted."),
            "log.cleaner.min.compaction.lag.ms");

    static final Setting MIN_INSYNC_REPLICAS = add(
            Setting.int32(
                    "min.insync.replicas",
                    NONE,
                    "1",
                    1,
                    NO_LIMIT,
                    "With acks=all, a write is rejected if fewer replicas are in sync. The value is capped at the number of replicas of the partition. A new cluster has the default 2."),
            "min.insync.replicas");

    static final Setting PREALLOCATE = add(
            Setting.bool(
                    "preallocate",
                    false,
                    "Whether the file of a new segment is allocated with its full size." + NOT_YET),
            "log.preallocate");

    static final Setting REMOTE_COPY_LAG_BYTES = add(
            Setting.int64(
                    "remote.copy.lag.bytes",
                    BYTES,
                    "-1",
                    -1,
                    NO_LIMIT,
                    "The number of newest bytes that are not copied to remote storage yet." + NOT_YET),
            "log.remote.copy.lag.bytes");

    static final Setting REMOTE_COPY_LAG_MS = add(
            Setting.int64(
                    "remote.copy.lag.ms",
                    MS,
                    "0",
                    -1,
                    NO_LIMIT,
                    "The minimum age of a segment before it is copied to remote storage." + NOT_YET),
            "log.remote.copy.lag.ms");

    static final Setting REMOTE_COPY_DISABLE = add(Setting.bool(
            "remote.log.copy.disable",
            false,
            "Whether copying further segments to remote storage is disabled." + NOT_YET));

    static final Setting REMOTE_DELETE_ON_DISABLE = add(Setting.bool(
            "remote.log.delete.on.disable",
            false,
            "Whether the remote copy is deleted when remote storage is disabled." + NOT_YET));

    static final Setting REMOTE_STORAGE = add(
            Setting.bool(
                    "remote.storage.enable",
                    false,
                    "Whether old segments are moved to remote storage. Remote storage is not supported yet, so only false is accepted."));

    static final Setting RETENTION_BYTES = add(
            Setting.int64(
                    "retention.bytes",
                    BYTES,
                    "-1",
                    ANY,
                    NO_LIMIT,
                    "The maximum size of a partition before its oldest segments are deleted. -1 means no limit."),
            "log.retention.bytes");

    static final Setting RETENTION_MS = addTimes(
            Setting.int64(
                    "retention.ms",
                    MS,
                    "604800000",
                    -1,
                    NO_LIMIT,
                    "The time after which segments are deleted. -1 means never."),
            "log.retention.ms",
            "log.retention.minutes",
            "log.retention.hours",
            "168");

    static final Setting SEGMENT_BYTES = add(
            Setting.int32(
                    "segment.bytes",
                    BYTES,
                    "1073741824",
                    1 << 20,
                    NO_LIMIT,
                    "The maximum size of a segment before a new one is created."),
            "log.segment.bytes");

    static final Setting SEGMENT_INDEX_BYTES = add(
            Setting.int32(
                    "segment.index.bytes",
                    BYTES,
                    "10485760",
                    4,
                    NO_LIMIT,
                    "The maximum size of the index of a segment before a new segment is created."),
            "log.index.size.max.bytes");

    static final Setting SEGMENT_JITTER_MS = addTimes(
            Setting.int64(
                    "segment.jitter.ms",
                    MS,
                    "0",
                    0,
                    NO_LIMIT,
                    "The maximum random reduction of segment.ms. It prevents all partitions from creating new segments at the same time."),
            "log.roll.jitter.ms",
            null,
            "log.roll.jitter.hours",
            "0");

    static final Setting SEGMENT_MS = addTimes(
            Setting.int64(
                    "segment.ms",
                    MS,
                    "604800000",
                    1,
                    NO_LIMIT,
                    "The maximum age of a segment before a new one is created."),
            "log.roll.ms",
            null,
            "log.roll.hours",
            "168");

    static final Setting UNCLEAN_ELECTION = add(
            Setting.bool(
                    "unclean.leader.election.enable",
                    false,
                    "Whether a replica that is not in sync can become the leader, which can lose records."),
            "unclean.leader.election.enable");

    /**
     * Kafka's internal setting for tests, which need segments below the 1 MiB minimum of {@code segment.bytes}. It is
     * not documented.
     */
    static final Setting INTERNAL_SEGMENT_BYTES = new Setting(
            "internal.segment.bytes",
            ConfigType.INT,
            BYTES,
            null,
            1,
            NO_LIMIT,
            List.of(),
            "segment.bytes without its minimum, for tests.");

    private TopicSettings() {}

    static Map<String, TopicSetting> all() {
        return TABLE;
    }

    private static Setting add(Setting setting) {
        return register(setting, List.of());
    }

    private static Setting add(Setting setting, String brokerName) {
        return register(setting, List.of(setting.named(brokerName)));
    }

    private static Setting add(
            Setting setting, String brokerName, @Nullable String brokerDefault, String fallbackName) {
        return register(
                setting, List.of(setting.named(brokerName).withDefault(brokerDefault), setting.named(fallbackName)));
    }

    /**
     * Adds a duration that the broker also accepts in coarser units. As in Kafka, only the coarsest setting has a
     * default.
     */
    private static Setting addTimes(
            Setting setting, String msName, @Nullable String minutesName, String hoursName, String defaultHours) {
        List<Setting> names = new ArrayList<>();
        names.add(setting.named(msName).withDefault(null));
        if (minutesName != null) {
            names.add(setting.in(MINUTES, ConfigType.INT).named(minutesName));
        }
        names.add(setting.in(HOURS, ConfigType.INT).named(hoursName).withDefault(defaultHours));
        return register(setting, names);
    }

    private static Setting register(Setting setting, List<Setting> brokerSettings) {
        TABLE.put(setting.name(), new TopicSetting(setting, List.copyOf(brokerSettings)));
        return setting;
    }
}
