package io.splashdam.broker.config;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.config.TopicSettings.TopicSetting;
import io.splashdam.broker.config.setting.ConfigChange;
import io.splashdam.broker.config.setting.ConfigDescription;
import io.splashdam.broker.config.setting.ConfigException;
import io.splashdam.broker.config.setting.NearestKey;
import io.splashdam.broker.config.setting.Setting;
import io.splashdam.broker.config.setting.Settings;
import io.splashdam.broker.config.setting.Unit;
import io.splashdam.broker.log.CompactionConfig;
import io.splashdam.broker.log.Durability;
import io.splashdam.broker.log.LogConfig;
import io.splashdam.broker.log.TimestampType;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Holds the validated settings of a topic: its own settings, and the defaults of the broker for all others. Immutable.
 */
public final class TopicConfig {
    private static final Pattern THROTTLED_REPLICAS = Pattern.compile("([0-9]+:[0-9]+(,[0-9]+:[0-9]+)*)?");

    private final Settings settings;
    private final Settings broker;
    private final Map<String, String> overrides;

    // These values are needed for each batch, so they are stored as numbers.
    private final int maxMessageBytes;
    private final int minInSyncReplicas;
    private final int maxDecompressedMessageBytes;
    private final long timestampBeforeMaxMs;
    private final long timestampAfterMaxMs;

    private TopicConfig(Settings settings, Settings broker, Map<String, String> overrides) {
        this.settings = settings;
        this.broker = broker;
        this.overrides = Map.copyOf(overrides);
        this.maxMessageBytes = settings.int32(TopicSettings.MAX_MESSAGE_BYTES);
        this.minInSyncReplicas = settings.int32(TopicSettings.MIN_INSYNC_REPLICAS);
        this.maxDecompressedMessageBytes = settings.int32(TopicSettings.MAX_DECOMPRESSED_BYTES);
        this.timestampBeforeMaxMs = settings.int64(TopicSettings.TIMESTAMP_BEFORE_MAX_MS);
        this.timestampAfterMaxMs = settings.int64(TopicSettings.TIMESTAMP_AFTER_MAX_MS);
        check(settings);
    }

    /**
     * Returns the configuration of a topic.
     *
     * @param overrides the settings of the topic itself
     * @throws ConfigException for the first invalid or unknown setting, in the order of the keys
     */
    public static TopicConfig of(BrokerConfig broker, Map<String, String> overrides) {
        return of(broker.settings(), overrides);
    }

    static TopicConfig of(Settings broker, Map<String, String> overrides) {
        Map<String, String> canonical = new HashMap<>();
        new TreeMap<>(overrides).forEach((key, value) -> canonical.put(key, canonical(key, value)));
        return new TopicConfig(resolve(broker, canonical), broker, canonical);
    }

    /**
     * Returns the configuration of an existing topic. {@code __transaction_state} does not inherit {@code durability=os}. A
     * coordinator that has lost records issues producer epochs again, and any topic would take the new batches for retries.
     * Neither does {@code __schemas}, because a lost schema makes records unreadable.
     */
    public static TopicConfig ofExisting(BrokerConfig broker, TopicImage topic) {
        Map<String, String> overrides = new HashMap<>(topic.configs());
        if ((topic.name().equals(ClusterImage.TRANSACTIONS_TOPIC)
                        || topic.name().equals(ClusterImage.SCHEMAS_TOPIC))
                && "os".equals(broker.settings().text(TopicSettings.DURABILITY))) {
            overrides.putIfAbsent(TopicSettings.DURABILITY.name(), "fsync");
        }
        return of(broker, overrides);
    }

    /**
     * Returns {@code min.insync.replicas} of a topic with valid settings. This is much faster than {@link #of}
     * (TopicConfigBenchmark).
     */
    public static int minInSyncReplicas(BrokerConfig broker, Map<String, String> overrides) {
        Setting setting = TopicSettings.MIN_INSYNC_REPLICAS;
        String own = overrides.get(setting.name());
        return own == null ? broker.settings().int32(setting) : Integer.parseInt(setting.canonical(own));
    }

    /**
     * Returns the {@code min.insync.replicas} of a cluster that this node founds. Unless it is set, it is 2, so that a
     * replicated partition never has an acknowledged record on one machine only (docs/internals/design/cluster.md).
     */
    public static int minInSyncReplicasOfNewCluster(BrokerConfig broker) {
        return broker.settings().isGiven(TopicSettings.MIN_INSYNC_REPLICAS) ? minInSyncReplicas(broker, Map.of()) : 2;
    }

    /** Returns true if a topic has a setting with this name. */
    public static boolean isSetting(String key) {
        return TopicSettings.all().containsKey(key);
    }

    /** Returns the configuration of a topic without settings, on a broker with default settings. */
    public static TopicConfig defaults() {
        return of(BrokerConfig.defaults(), Map.of());
    }

    private static String canonical(String key, @Nullable String value) {
        if (value == null) {
            throw new ConfigException(key, "null", "specify a value, or leave the key out for the default");
        }
        TopicSetting known = TopicSettings.all().get(key);
        if (known != null) {
            return known.setting().canonical(value);
        }
        if (key.equals(TopicSettings.INTERNAL_SEGMENT_BYTES.name())) {
            return TopicSettings.INTERNAL_SEGMENT_BYTES.canonical(value);
        }
        throw new ConfigException(key, value, unknown(key));
    }

    private static String unknown(String key) {
        for (TopicSetting candidate : TopicSettings.all().values()) {
            for (Setting brokerSetting : candidate.brokerSettings()) {
                if (brokerSetting.name().equals(key)) {
                    return "this is the broker's setting; a topic's is "
                            + candidate.setting().name();
                }
            }
        }
        String nearest = NearestKey.find(key, TopicSettings.all().keySet());
        return nearest == null
                ? "topics have no such setting; remove it"
                : "topics have no such setting; did you mean " + nearest + "?";
    }

    private static Settings resolve(Settings broker, Map<String, String> overrides) {
        Map<String, String> values = new HashMap<>(overrides);
        for (TopicSetting topicSetting : TopicSettings.all().values()) {
            Setting setting = topicSetting.setting();
            String inherited = inherited(topicSetting.brokerSettings(), broker);
            if (inherited != null) {
                values.putIfAbsent(setting.name(), inherited);
            }
        }
        String internal = broker.text(TopicSettings.INTERNAL_SEGMENT_BYTES);
        if (internal != null && !overrides.containsKey(TopicSettings.SEGMENT_BYTES.name())) {
            values.putIfAbsent(TopicSettings.INTERNAL_SEGMENT_BYTES.name(), internal);
        }
        return new Settings(values);
    }

    /**
     * Returns the value of the broker, or null if none is set. The default of the topic setting, which is the same as
     * the broker's, then applies.
     */
    private static @Nullable String inherited(List<Setting> names, Settings broker) {
        Settings.Given first = broker.first(names);
        return first == null ? null : inBaseUnit(first.setting(), first.value());
    }

    private static String inBaseUnit(Setting name, String text) {
        if (name.unit() != Unit.MINUTES && name.unit() != Unit.HOURS) {
            return text;
        }
        long value = Long.parseLong(text);
        return String.valueOf(value < 0 ? -1 : value * name.unit().ms());
    }

    private static void check(Settings settings) {
        if (settings.bool(TopicSettings.REMOTE_STORAGE)) {
            throw new ConfigException(
                    TopicSettings.REMOTE_STORAGE.name(), "true", "remote storage is not supported yet; remove it");
        }
        if (settings.int32(TopicSettings.GZIP_LEVEL) == 0) {
            throw new ConfigException(
                    TopicSettings.GZIP_LEVEL.name(), "0", "expected 1 to 9, or -1 for gzip's own default");
        }
        checkThrottled(settings, TopicSettings.FOLLOWER_THROTTLED);
        checkThrottled(settings, TopicSettings.LEADER_THROTTLED);
        long least = settings.int64(TopicSettings.MIN_COMPACTION_LAG_MS);
        long most = settings.int64(TopicSettings.MAX_COMPACTION_LAG_MS);
        if (least > most) {
            throw new ConfigException(
                    TopicSettings.MIN_COMPACTION_LAG_MS.name(),
                    String.valueOf(least),
                    "expected at most max.compaction.lag.ms, which is " + most);
        }
    }

    private static void checkThrottled(Settings settings, Setting setting) {
        String replicas = settings.required(setting);
        if (!replicas.equals("*") && !THROTTLED_REPLICAS.matcher(replicas).matches()) {
            throw new ConfigException(
                    setting.name(), replicas, "expected PARTITION:BROKER,… such as 0:1,1:1, or * for all replicas");
        }
    }

    /**
     * Returns a copy with some changes, which are applied in their order.
     *
     * @throws ConfigException if a change or the resulting combination is invalid
     */
    public TopicConfig with(List<ConfigChange> changes) {
        Map<String, String> changed = new HashMap<>(overrides);
        for (ConfigChange change : changes) {
            String name = change.name();
            switch (change.op()) {
                case SET -> changed.put(name, canonical(name, change.value()));
                case DELETE -> changed.remove(name);
                case APPEND, SUBTRACT -> changed.put(name, changedList(change, changed));
            }
        }
        return of(broker, changed);
    }

    private static void requireKnown(String name) {
        if (!TopicSettings.all().containsKey(name) && !name.equals(TopicSettings.INTERNAL_SEGMENT_BYTES.name())) {
            throw new ConfigException(name, "", unknown(name));
        }
    }

    private String changedList(ConfigChange change, Map<String, String> changed) {
        String name = change.name();
        requireKnown(name);
        TopicSetting known = TopicSettings.all().get(name);
        Setting setting = known == null ? TopicSettings.INTERNAL_SEGMENT_BYTES : known.setting();
        String now = changed.containsKey(name) || known == null ? changed.get(name) : settings.text(setting);
        return setting.changedList(String.valueOf(now), change.op(), change.value());
    }

    /** Returns the settings of the topic itself in canonical form, as they are stored in the metadata. */
    public Map<String, String> overrides() {
        return overrides;
    }

    /** Returns whether {@code cleanup.policy} contains {@code compact}. */
    public boolean isCompacted() {
        return settings.list(TopicSettings.CLEANUP_POLICY).contains("compact");
    }

    /** Returns whether {@code cleanup.policy} contains {@code delete}. */
    public boolean isDeleted() {
        return settings.list(TopicSettings.CLEANUP_POLICY).contains("delete");
    }

    /** Returns {@code compression.type}: the name of a codec, {@code uncompressed} or {@code producer}. */
    public String compressionType() {
        return settings.required(TopicSettings.COMPRESSION_TYPE);
    }

    /** Returns {@code max.message.bytes}: the maximum size of a batch, as sent by the client. */
    public int maxMessageBytes() {
        return maxMessageBytes;
    }

    /** Returns {@code min.insync.replicas}. */
    public int minInSyncReplicas() {
        return minInSyncReplicas;
    }

    /** Returns {@code max.decompressed.message.bytes}. */
    public int maxDecompressedMessageBytes() {
        return maxDecompressedMessageBytes;
    }

    /** Returns {@code message.timestamp.before.max.ms}. Long.MAX_VALUE means no limit. */
    public long timestampBeforeMaxMs() {
        return timestampBeforeMaxMs;
    }

    /** Returns {@code message.timestamp.after.max.ms}. */
    public long timestampAfterMaxMs() {
        return timestampAfterMaxMs;
    }

    /** Returns {@code segment.bytes}, or the smaller value that a test has set with {@code internal.segment.bytes}. */
    public int segmentBytes() {
        return settings.text(TopicSettings.INTERNAL_SEGMENT_BYTES) != null
                ? settings.int32(TopicSettings.INTERNAL_SEGMENT_BYTES)
                : settings.int32(TopicSettings.SEGMENT_BYTES);
    }

    /** Returns all settings of this topic, sorted by name, for a response to DescribeConfigs. */
    public List<ConfigDescription> describe() {
        return ConfigDescriptions.ofTopic(settings, overrides, broker);
    }

    /** Returns the settings that the log of a partition needs. */
    public LogConfig toLogConfig() {
        return new LogConfig(
                settings.required(TopicSettings.DURABILITY).equals("fsync") ? Durability.FSYNC : Durability.OS,
                segmentBytes(),
                segmentMs(),
                settings.int64(TopicSettings.SEGMENT_JITTER_MS),
                settings.int32(TopicSettings.INDEX_INTERVAL_BYTES),
                settings.int32(TopicSettings.SEGMENT_INDEX_BYTES),
                settings.int64(TopicSettings.RETENTION_MS),
                Math.max(-1, settings.int64(TopicSettings.RETENTION_BYTES)),
                maxMessageBytes,
                settings.int64(TopicSettings.FILE_DELETE_DELAY_MS),
                settings.int64(TopicSettings.FLUSH_MESSAGES),
                settings.int64(TopicSettings.FLUSH_MS),
                settings.required(TopicSettings.TIMESTAMP_TYPE).equals("CreateTime")
                        ? TimestampType.CREATE_TIME
                        : TimestampType.LOG_APPEND_TIME,
                isCompacted(),
                isDeleted(),
                new CompactionConfig(
                        settings.real(TopicSettings.MIN_CLEANABLE_RATIO),
                        settings.int64(TopicSettings.MIN_COMPACTION_LAG_MS),
                        settings.int64(TopicSettings.MAX_COMPACTION_LAG_MS),
                        settings.int64(TopicSettings.DELETE_RETENTION_MS)),
                timestampAfterMaxMs == Long.MAX_VALUE
                        && overrides.containsKey(TopicSettings.TIMESTAMP_AFTER_MAX_MS.name()));
    }

    /**
     * Returns the maximum age of the active segment. The active segment is never compacted. In a compacted topic, it is
     * therefore closed after {@code max.compaction.lag.ms} at the latest.
     */
    private long segmentMs() {
        long ms = settings.int64(TopicSettings.SEGMENT_MS);
        return isCompacted() ? Math.min(ms, settings.int64(TopicSettings.MAX_COMPACTION_LAG_MS)) : ms;
    }
}
