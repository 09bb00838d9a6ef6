package io.splashdam.pipeline.internal.graph;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Describes a source or sink of a pipeline that is a plugin of Kafka Connect.
 *
 * @param topics what a source writes, or what a sink reads by name
 * @param config the settings for Kafka Connect, with their placeholders
 * @param quietMs in a run that ends, a source is stopped when its topics have not grown for this time
 */
public record PluginDefinition(
        String pipeline, String name, boolean isSource, List<String> topics, Map<String, String> config, long quietMs)
        implements Part {
    public static final String CLASS = "connector.class";
    public static final String DEAD_LETTER_TOPIC = "errors.deadletterqueue.topic.name";
    private static final String WRITES = "writes";
    private static final String QUIET = "end.quiet.ms";
    private static final String DEFAULT_QUIET_MS = "30000";
    private static final String REGEX = "topics.regex";
    private static final String GROUP = "consumer.override.group.id";

    /** Only the worker replaces placeholders. */
    private static final List<String> READ_BY_PIPELINE =
            List.of(WRITES, "topics", REGEX, GROUP, DEAD_LETTER_TOPIC, "offsets.storage.topic");

    /**
     * Reads the keys behind {@code source.NAME.} or {@code sink.NAME.}.
     *
     * @throws IllegalArgumentException with a message that begins with the invalid key
     */
    public static PluginDefinition parse(String pipeline, String name, boolean isSource, Map<String, String> keys) {
        for (String key : READ_BY_PIPELINE) {
            if (keys.getOrDefault(key, "").contains("${")) {
                throw new IllegalArgumentException(key + " cannot have a placeholder; give its value directly");
            }
        }
        Map<String, String> config = new TreeMap<>(keys);
        if (config.put("name", pipeline + "-" + name) != null) {
            throw new IllegalArgumentException(
                    "name: the connector is called " + pipeline + "-" + name + "; remove the key");
        }
        List<String> topics = isSource
                ? split(Objects.requireNonNullElse(config.remove(WRITES), ""))
                : topicsOfSink(config, Set.of());
        if (topics.isEmpty() && (isSource || !config.containsKey(REGEX))) {
            throw new IllegalArgumentException(
                    isSource ? WRITES + " is missing; list the topics that the plugin writes" : "topics is missing");
        }
        String quietMs = Objects.requireNonNullElse(isSource ? config.remove(QUIET) : null, DEFAULT_QUIET_MS);
        if (!quietMs.strip().matches("[1-9]\\d{0,11}")) {
            throw new IllegalArgumentException(QUIET + "=" + quietMs + ": expected a whole number of ms, at least 1");
        }
        return new PluginDefinition(
                pipeline, name, isSource, topics, Map.copyOf(config), Long.parseLong(quietMs.strip()));
    }

    /** Returns the topics that a sink with these settings names, and the existing ones that its pattern selects. */
    public static List<String> topicsOfSink(Map<String, String> config, Set<String> existing) {
        try {
            Pattern regex =
                    Pattern.compile(Objects.toString(config.get(REGEX), "").strip());
            return Stream.concat(
                            split(Objects.toString(config.get("topics"), "")).stream(),
                            existing.stream().filter(regex.asMatchPredicate()).sorted())
                    .toList();
        } catch (PatternSyntaxException e) {
            throw new IllegalArgumentException(REGEX + "=" + e.getPattern() + ": " + e.getDescription(), e);
        }
    }

    private static List<String> split(String list) {
        return Stream.of(list.split(",", -1))
                .map(String::strip)
                .filter(topic -> !topic.isEmpty())
                .toList();
    }

    /** Returns the group with the offsets of a sink. */
    public static String groupOfSink(Map<String, String> config) {
        return config.getOrDefault(GROUP, "connect-" + config.get("name"));
    }

    /** Returns the group of a pipeline's workers, with which the names of their topics begin. */
    public static String groupOfWorkers(String pipeline) {
        return pipeline + "-plugins";
    }

    /** Returns the name of a connector's class without its package. */
    public static String system(Map<String, String> config) {
        return config.getOrDefault(CLASS, "").replaceAll(".*[.$]", "");
    }

    /** Returns true for Iceberg's sink, which commits its offsets first and its tables later. */
    public static boolean isIceberg(Map<String, String> config) {
        return system(config).startsWith("IcebergSink");
    }

    /** Returns the name in Kafka Connect. */
    public String connector() {
        return pipeline + "-" + name;
    }

    @Override
    public Kind kind() {
        return isSource ? Kind.SOURCE : Kind.SINK;
    }

    @Override
    public String group(String pipelineId) {
        return groupOfSink(config);
    }

    @Override
    public Set<String> inputs() {
        return isSource ? Set.of() : new LinkedHashSet<>(topics);
    }

    @Override
    public boolean matches(String topic) {
        return !isSource && topicsOfSink(config, Set.of(topic)).contains(topic);
    }

    @Override
    public PluginDefinition withMatches(Set<String> existing) {
        return isSource
                ? this
                : new PluginDefinition(pipeline, name, false, topicsOfSink(config, existing), config, quietMs);
    }

    @Override
    public Set<String> outputs() {
        return isSource ? new LinkedHashSet<>(topics) : Set.of();
    }

    @Override
    public @Nullable String deadLetterTopic() {
        return isSource || config.getOrDefault(DEAD_LETTER_TOPIC, "").isEmpty() ? null : config.get(DEAD_LETTER_TOPIC);
    }

    /** Returns {@code source.NAME} or {@code sink.NAME}. */
    @Override
    public String toString() {
        return (isSource ? "source." : "sink.") + name;
    }
}
