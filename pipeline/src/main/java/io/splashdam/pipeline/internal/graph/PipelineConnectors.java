package io.splashdam.pipeline.internal.graph;

import io.splashdam.pipeline.ConnectSettings;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Reads the definitions of connectors from settings. It opens nothing. */
public final class PipelineConnectors {
    private PipelineConnectors() {}

    /**
     * Returns the connectors that settings define, the sources first.
     *
     * @param definitions the settings that begin with {@code source.} or {@code sink.}
     * @throws IllegalArgumentException if a definition is invalid, with a message of one line
     */
    public static List<ConnectorDefinition> parse(Map<String, String> definitions) {
        List<ConnectorDefinition> all = new ArrayList<>();
        byConnector(definitions).forEach((prefix, keys) -> {
            if (!keys.containsKey(PluginDefinition.CLASS)) {
                all.add(read(prefix, keys));
            }
        });
        return all;
    }

    /** Returns the connectors that settings define, and then those of a builder. Settings without a type apply to the latter. */
    static List<ConnectorDefinition> combine(Map<String, String> definitions, List<ConnectorDefinition> added) {
        Map<String, String> left = new TreeMap<>(definitions);
        List<ConnectorDefinition> configured = new ArrayList<>();
        for (ConnectorDefinition each : added) {
            configured.add(left.containsKey(each + ".type") ? each : takeSettings(each, left));
        }
        if (!added.isEmpty()) {
            byConnector(left).forEach((prefix, keys) -> {
                if (!keys.containsKey("type") && !keys.containsKey(PluginDefinition.CLASS)) {
                    throw new IllegalArgumentException(prefix
                            + keys.keySet().iterator().next() + ": expected one of " + added + " with one of "
                            + new TreeSet<>(ConnectSettings.KEYS) + ", or a new connector with " + prefix + "type");
                }
            });
        }
        return Stream.concat(parse(left).stream(), configured.stream()).toList();
    }

    private static ConnectorDefinition takeSettings(ConnectorDefinition connector, Map<String, String> definitions) {
        String prefix = connector + ".";
        Map<String, String> own = new TreeMap<>();
        PipelineSettings.take(
                        definitions,
                        key -> key.startsWith(prefix) && ConnectSettings.isKey(key.substring(prefix.length())))
                .forEach((key, value) -> own.put(key.substring(prefix.length()), value));
        try {
            return new ConnectorDefinition(
                    connector.name(),
                    connector.topics(),
                    connector.source(),
                    connector.sink(),
                    connector.settings().with(own));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(prefix + e.getMessage(), e);
        }
    }

    /** Returns the connectors that {@link #parse} leaves out: those with a {@code connector.class} of Kafka Connect. */
    public static List<PluginDefinition> plugins(String pipeline, Map<String, String> definitions) {
        List<PluginDefinition> all = new ArrayList<>();
        byConnector(definitions).forEach((prefix, keys) -> {
            if (keys.containsKey(PluginDefinition.CLASS)) {
                try {
                    all.add(PluginDefinition.parse(
                            pipeline, prefix.split("\\.", -1)[1], prefix.startsWith("source."), keys));
                } catch (IllegalArgumentException e) {
                    throw new IllegalArgumentException(prefix + e.getMessage(), e);
                }
                // The worker replaces the variables itself, but would pass on the placeholder of one that is not set.
                var _ = new ConnectorProperties(prefix, keys).withPrefix("");
            }
        });
        return all;
    }

    /**
     * Groups the settings by connector: {@code source.orders.path=x} becomes {@code path=x} under {@code
     * source.orders.}.
     */
    private static Map<String, Map<String, String>> byConnector(Map<String, String> definitions) {
        // Sources come first, because sinks may read their topics.
        Map<String, Map<String, String>> found = new TreeMap<>((one, other) -> {
            boolean isSameKind = one.startsWith("source.") == other.startsWith("source.");
            return isSameKind ? one.compareTo(other) : other.compareTo(one);
        });
        definitions.forEach((key, value) -> {
            String[] words = key.split("\\.", 3);
            if (words.length < 3 || words[1].isEmpty()) {
                throw new IllegalArgumentException(key + ": expected " + words[0] + ".NAME.KEY");
            }
            found.computeIfAbsent(words[0] + "." + words[1] + ".", any -> new LinkedHashMap<>())
                    .put(words[2], value);
        });
        return found;
    }

    private static ConnectorDefinition read(String prefix, Map<String, String> given) {
        Map<String, String> common = new LinkedHashMap<>(given);
        common.keySet().removeIf(key -> !ConnectSettings.isKey(key));
        Map<String, String> own = new LinkedHashMap<>(given);
        own.keySet().removeAll(common.keySet());
        ConnectorProperties connectorProperties = new ConnectorProperties(prefix, own);
        String[] words = prefix.split("\\.", -1);
        try {
            ConnectSettings settings = ConnectSettings.parse(common);
            ConnectorDefinition connector = words[0].equals("source")
                    ? source(words[1], connectorProperties, settings)
                    : sink(words[1], connectorProperties, settings);
            connectorProperties.checkAllRead();
            return connector;
        } catch (IllegalArgumentException e) {
            String message = String.valueOf(e.getMessage());
            throw new IllegalArgumentException(message.startsWith(prefix) ? message : prefix + message, e);
        }
    }

    private static ConnectorDefinition source(
            String name, ConnectorProperties connectorProperties, ConnectSettings settings) {
        String topic = connectorProperties.required("topic");
        return new ConnectorDefinition(
                name, List.of(topic), ConnectorTypes.installed().source(connectorProperties), null, settings);
    }

    private static ConnectorDefinition sink(
            String name, ConnectorProperties connectorProperties, ConnectSettings settings) {
        List<String> topics = connectorProperties.list("topics");
        if (topics.isEmpty()) {
            throw new IllegalArgumentException("topics is missing");
        }
        return new ConnectorDefinition(
                name, topics, null, ConnectorTypes.installed().sink(connectorProperties), settings);
    }
}
