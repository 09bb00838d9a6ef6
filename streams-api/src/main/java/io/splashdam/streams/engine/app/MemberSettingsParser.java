package io.splashdam.streams.engine.app;

import io.splashdam.streams.AppConfig;
import io.splashdam.streams.GroupProtocol;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.engine.kafka.KafkaCluster;
import io.splashdam.streams.engine.runtime.MemberSettings;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.processor.assignment.AssignmentConfigs;
import io.splashdam.streams.processor.assignment.TaskAssignor;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.jspecify.annotations.Nullable;

/** Parses the settings of an application's group. */
public final class MemberSettingsParser {
    /** Kafka Streams also notices new topics whenever its consumer has another reason to refresh its metadata. */
    private static final long MAX_TOPIC_CHECK_INTERVAL_MS = 30_000;

    private static final long MIN_TOPIC_CHECK_INTERVAL_MS = 50;

    private final AppConfig config;
    private final Map<String, ConfigDef.ConfigKey> known =
            StreamsConfig.configDef().configKeys();

    private MemberSettingsParser(AppConfig config) {
        this.config = config;
    }

    /**
     * Returns the settings of the group.
     *
     * @throws ConfigException if one is invalid
     * @throws UnsupportedOperationException if the protocol does not support the topology
     */
    public static MemberSettings parse(AppConfig config, ProcessorTopology topology) {
        MemberSettingsParser parser = new MemberSettingsParser(config);
        AssignmentConfigs assignment = parser.assignment();
        return new MemberSettings(
                parser.protocol(topology),
                assignment,
                parser.assignor(),
                parser.tags(assignment.rackAwareAssignmentTags()));
    }

    /** Returns the time between two checks of the source topics. */
    static long topicCheckIntervalMs(AppConfig config) {
        return new MemberSettingsParser(config).topicCheckIntervalMs();
    }

    private GroupProtocol protocol(ProcessorTopology topology) {
        String key = StreamsConfig.GROUP_PROTOCOL_CONFIG;
        String text = String.valueOf(value(key));
        if (text.equalsIgnoreCase("classic")) {
            return GroupProtocol.CLASSIC;
        }
        if (!text.equalsIgnoreCase("streams")) {
            throw new ConfigException(key, text, "expected classic or streams");
        }
        if (!FoundSources.patterns(topology).isEmpty()) {
            throw new UnsupportedOperationException(
                    "group.protocol=streams cannot read topics by a pattern. Set group.protocol=classic, or name the topics.");
        }
        KafkaCluster.checkStreamsProtocol();
        return GroupProtocol.STREAMS;
    }

    private AssignmentConfigs assignment() {
        List<?> tagKeys = (List<?>) Objects.requireNonNull(value(StreamsConfig.RACK_AWARE_ASSIGNMENT_TAGS_CONFIG));
        return new AssignmentConfigs(
                number(StreamsConfig.ACCEPTABLE_RECOVERY_LAG_CONFIG),
                (int) number(StreamsConfig.MAX_WARMUP_REPLICAS_CONFIG),
                config.standbyReplicas(),
                number(StreamsConfig.PROBING_REBALANCE_INTERVAL_MS_CONFIG),
                tagKeys.stream().map(String::valueOf).toList(),
                cost(StreamsConfig.RACK_AWARE_ASSIGNMENT_TRAFFIC_COST_CONFIG),
                cost(StreamsConfig.RACK_AWARE_ASSIGNMENT_NON_OVERLAP_COST_CONFIG),
                String.valueOf(value(StreamsConfig.RACK_AWARE_ASSIGNMENT_STRATEGY_CONFIG)));
    }

    private @Nullable Supplier<TaskAssignor> assignor() {
        String key = StreamsConfig.TASK_ASSIGNOR_CLASS_CONFIG;
        Object chosen = config.given().get(key);
        if (chosen == null) {
            return null;
        }
        String name = chosen instanceof Class<?> type
                ? type.getName()
                : chosen.toString().trim();
        try {
            HandlerSettings.instantiate(key, name, TaskAssignor.class);
        } catch (IllegalArgumentException e) {
            throw new ConfigException(e.getMessage());
        }
        return () -> {
            TaskAssignor assignor = HandlerSettings.instantiate(key, name, TaskAssignor.class);
            assignor.configure(config.given());
            return assignor;
        };
    }

    private Map<String, String> tags(List<String> requiredKeys) {
        Map<String, String> tags = new TreeMap<>();
        config.given().forEach((key, value) -> {
            if (key.startsWith(StreamsConfig.CLIENT_TAG_PREFIX)) {
                tags.put(key.substring(StreamsConfig.CLIENT_TAG_PREFIX.length()), value.toString());
            }
        });
        for (String key : requiredKeys) {
            if (!tags.containsKey(key)) {
                throw new ConfigException(
                        StreamsConfig.RACK_AWARE_ASSIGNMENT_TAGS_CONFIG,
                        requiredKeys,
                        "set " + StreamsConfig.CLIENT_TAG_PREFIX + key + " too");
            }
        }
        return tags;
    }

    private long topicCheckIntervalMs() {
        String key = StreamsConfig.METADATA_MAX_AGE_CONFIG;
        long maxAgeMs = Stream.of(StreamsConfig.mainConsumerPrefix(key), StreamsConfig.consumerPrefix(key))
                .filter(config.given()::containsKey)
                .findFirst()
                .map(name -> (Long) ConfigDef.parseType(name, config.given().get(name), ConfigDef.Type.LONG))
                .orElse(number(key));
        return Math.max(MIN_TOPIC_CHECK_INTERVAL_MS, Math.min(MAX_TOPIC_CHECK_INTERVAL_MS, maxAgeMs));
    }

    private OptionalInt cost(String key) {
        return value(key) instanceof Integer cost ? OptionalInt.of(cost) : OptionalInt.empty();
    }

    private long number(String key) {
        return ((Number) Objects.requireNonNull(value(key))).longValue();
    }

    private @Nullable Object value(String key) {
        ConfigDef.ConfigKey definition = Objects.requireNonNull(known.get(key));
        return ConfigDef.parseType(key, config.given().getOrDefault(key, definition.defaultValue), definition.type);
    }
}
