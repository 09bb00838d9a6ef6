package io.splashdam.app.apply;

import io.splashdam.shell.CommandFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MappingIterator;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.dataformat.yaml.YAMLFactory;
import tools.jackson.dataformat.yaml.YAMLMapper;
import tools.jackson.dataformat.yaml.YAMLReadFeature;
import tools.jackson.dataformat.yaml.YAMLSchema;

/**
 * Parses the file of {@code apply}. Pure.
 *
 * <pre>
 *   topics:
 *     orders:
 *       partitions: 6
 *       replication-factor: 1
 *       configs:
 *         retention.ms: 604800000
 *         cleanup.policy: [compact, delete]
 *         segment.ms: null                   # reset to the default
 *     clicks: {}                             # must exist, with any settings
 * </pre>
 */
final class TopicsFile {
    private static final ObjectMapper YAML = YAMLMapper.builder(YAMLFactory.builder()
                    .yamlSchema(YAMLSchema.CORE)
                    .disable(YAMLReadFeature.EMPTY_STRING_AS_NULL)
                    .build())
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .build();
    private static final Set<String> KNOWN = Set.of("partitions", "replication-factor", "configs");
    private static final String EXAMPLE = "write topics: {orders: {partitions: 6, configs: {retention.ms: 60000}}}";

    private final String file;

    private TopicsFile(String file) {
        this.file = file;
    }

    /** Returns the topics, sorted by name. */
    static List<DesiredTopic> parse(String text, String file) {
        return new TopicsFile(file).topics(read(text, file));
    }

    private static JsonNode read(String text, String file) {
        try (MappingIterator<JsonNode> all = YAML.readerFor(JsonNode.class).readValues(YAML.createParser(text))) {
            List<JsonNode> documents = all.readAll();
            documents.removeIf(each -> each.isValueNode() && each.asString("").isEmpty());
            if (documents.size() > 1) {
                throw CommandFailure.usage(
                        file + " contains several documents", "list all topics under one key topics");
            }
            return documents.isEmpty() ? MissingNode.getInstance() : documents.getFirst();
        } catch (JacksonException e) {
            String where = e.getLocation() == null
                    ? ""
                    : " line " + e.getLocation().getLineNr() + " column "
                            + e.getLocation().getColumnNr();
            throw CommandFailure.usage(file + where + ": " + e.getOriginalMessage(), EXAMPLE);
        }
    }

    private List<DesiredTopic> topics(JsonNode root) {
        for (Map.Entry<String, JsonNode> entry : root.properties()) {
            if (!entry.getKey().equals("topics")) {
                throw invalid("unknown key " + entry.getKey(), EXAMPLE);
            }
        }
        JsonNode topics = root.path("topics");
        if (!topics.isObject() || topics.isEmpty()) {
            throw invalid("the file contains no topics", EXAMPLE);
        }
        var wanted = new TreeMap<String, DesiredTopic>();
        topics.properties().forEach(entry -> wanted.put(entry.getKey(), topic(entry.getKey(), entry.getValue())));
        return new ArrayList<>(wanted.values());
    }

    private DesiredTopic topic(String name, JsonNode node) {
        if (!node.isObject() && !node.isNull()) {
            throw invalid("topics." + name + " is " + node + ", but expected keys and values", EXAMPLE);
        }
        for (Map.Entry<String, JsonNode> entry : node.properties()) {
            if (!KNOWN.contains(entry.getKey())) {
                throw invalid(
                        "unknown key topics." + name + "." + entry.getKey(),
                        "use partitions, replication-factor and configs; settings belong under configs");
            }
        }
        Integer replicas = positive(name, node, "replication-factor", Short.MAX_VALUE);
        return new DesiredTopic(
                name,
                positive(name, node, "partitions", Integer.MAX_VALUE),
                replicas == null ? null : replicas.shortValue(),
                configs(name, node.path("configs")));
    }

    private @Nullable Integer positive(String topic, JsonNode node, String key, int most) {
        JsonNode value = node.path(key);
        if (value.isMissingNode() || value.isNull()) {
            return null;
        }
        if (!value.isInt() || value.asInt() < 1 || value.asInt() > most) {
            throw invalid("topics." + topic + "." + key + " is " + value, "expected a number between 1 and " + most);
        }
        return value.asInt();
    }

    private Map<String, @Nullable String> configs(String topic, JsonNode node) {
        var configs = new TreeMap<String, @Nullable String>();
        if (!node.isMissingNode() && !node.isNull() && !node.isObject()) {
            throw invalid("topics." + topic + ".configs is " + node, "write KEY: VALUE on the lines below it");
        }
        for (Map.Entry<String, JsonNode> entry : node.properties()) {
            configs.put(entry.getKey(), setting(topic, entry.getKey(), entry.getValue()));
        }
        return configs;
    }

    private @Nullable String setting(String topic, String key, JsonNode value) {
        if (value.isNull()) {
            return null;
        }
        if (value.isArray()) {
            return StreamSupport.stream(value.spliterator(), false)
                    .map(each -> String.valueOf(setting(topic, key, each)))
                    .collect(Collectors.joining(","));
        }
        if (value.isObject()) {
            throw invalid(
                    "topics." + topic + ".configs." + key + " contains keys",
                    "write the full name of the setting, including dots");
        }
        return value.asString("");
    }

    private CommandFailure invalid(String what, String remedy) {
        return CommandFailure.usage(file + ": " + what, remedy);
    }
}
