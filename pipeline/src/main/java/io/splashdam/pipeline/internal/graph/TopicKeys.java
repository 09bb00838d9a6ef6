package io.splashdam.pipeline.internal.graph;

import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.config.TopicConfig;
import io.splashdam.broker.config.setting.ConfigDescription;
import io.splashdam.broker.config.setting.ConfigException;
import io.splashdam.broker.config.setting.NumericSetting;
import io.splashdam.streams.engine.log.LogClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Reads the keys {@code topic.NAME.SETTING}. Both parts may contain dots, so a key is split where a known setting
 * begins. If there are two such places, as in {@code topic.a.delete.retention.ms}, the topics of the pipeline decide.
 */
final class TopicKeys {
    private static final String PREFIX = "topic.";
    private static final String PARTITIONS = "partitions";

    private TopicKeys() {}

    /** A key without a name, such as {@code topic.retention.ms}, is Kafka Streams' setting for internal topics. */
    static boolean isDeclaration(String key) {
        return key.startsWith(PREFIX) && !TopicConfig.isSetting(key.substring(PREFIX.length()));
    }

    /**
     * Returns the declared topics.
     *
     * @throws IllegalArgumentException if a key or value is invalid, or the pipeline does not use its topic
     */
    static List<TopicDefinition> parse(Map<String, String> keys, PartGraph graph) {
        Map<String, Map<String, String>> byTopic = new TreeMap<>();
        keys.forEach((key, value) -> {
            String topic = topicOf(key, graph);
            byTopic.computeIfAbsent(topic, any -> new TreeMap<>())
                    .put(key.substring(PREFIX.length() + topic.length() + 1), value);
        });
        List<TopicDefinition> topics = new ArrayList<>();
        byTopic.forEach((topic, settings) -> topics.add(definition(topic, settings)));
        return topics;
    }

    private static String topicOf(String key, PartGraph graph) {
        String rest = key.substring(PREFIX.length());
        List<String> beforeSetting = new ArrayList<>();
        List<String> beforeDot = new ArrayList<>();
        for (int dot = rest.indexOf('.'); dot > 0; dot = rest.indexOf('.', dot + 1)) {
            String setting = rest.substring(dot + 1);
            boolean isKnown = setting.equals(PARTITIONS)
                    || setting.equals(LogClient.REPLICATION_FACTOR)
                    || TopicConfig.isSetting(setting);
            if (isKnown) {
                beforeSetting.add(rest.substring(0, dot));
            }
            beforeDot.add(0, rest.substring(0, dot));
        }
        Set<String> named = graph.namedTopics();
        // Without a known setting, the name of the topic allows a message about the setting.
        return (beforeSetting.isEmpty() ? beforeDot : beforeSetting)
                .stream()
                        .filter(named::contains)
                        .findFirst()
                        .or(() -> beforeSetting.stream().filter(graph::mayUse).findFirst())
                        .orElseThrow(() -> new IllegalArgumentException(key
                                + ": expected topic.NAME.SETTING with a topic that the pipeline reads or writes: "
                                + String.join(", ", named)));
    }

    private static TopicDefinition definition(String topic, Map<String, String> given) {
        String prefix = PREFIX + topic + ".";
        int partitions = count(prefix + PARTITIONS, given.remove(PARTITIONS), Integer.MAX_VALUE);
        int replicas = count(
                prefix + LogClient.REPLICATION_FACTOR, given.remove(LogClient.REPLICATION_FACTOR), Short.MAX_VALUE);
        if (given.keySet().removeIf(key -> key.matches("(num\\.)?partitions?"))) {
            throw new IllegalArgumentException(prefix + "*: the number of partitions is " + prefix + PARTITIONS);
        }
        Map<String, String> settings = new TreeMap<>();
        try {
            // The descriptions have Kafka's notation, without units.
            for (ConfigDescription setting :
                    TopicConfig.of(BrokerConfig.defaults(), given).describe()) {
                if (given.containsKey(setting.name())) {
                    settings.put(setting.name(), Objects.toString(setting.value(), ""));
                }
            }
        } catch (ConfigException e) {
            throw new IllegalArgumentException(prefix + e.getMessage(), e);
        }
        if (replicas > 0) {
            settings.put(LogClient.REPLICATION_FACTOR, Integer.toString(replicas));
        }
        return new TopicDefinition(topic, partitions, settings);
    }

    private static int count(String key, @Nullable String value, int max) {
        int count = NumericSetting.int32(key, value, -1);
        if (value != null && (count < 1 || count > max)) {
            throw new IllegalArgumentException(key + "=" + value + ": expected a number from 1 to " + max);
        }
        return count;
    }
}
