package io.splashdam.connect.pipeline;

import io.splashdam.connect.SinkConnector;
import io.splashdam.connect.SourceConnector;
import io.splashdam.connect.runtime.ConnectRunner;
import io.splashdam.connect.runtime.ConnectSettings;
import io.splashdam.streams.engine.runtime.LogClient;
import io.splashdam.streams.kstream.ConnectorRef;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Starts the connectors of {@code splashdam run}. Checks all definitions and creates the missing topics before it
 * starts the first connector.
 */
public final class PipelineConnectors {
    /** A checked definition that is ready to start. */
    private record ConfiguredConnector(ConnectSettings settings, List<String> topics, Consumer<ConnectRunner> start) {}

    private PipelineConnectors() {}

    /**
     * Starts connectors on {@code runner}.
     *
     * @param connectorRefs the connectors of the topology
     * @param definitions the settings that begin with {@code source.} or {@code sink.}
     * @param isOnce true if the sources stop when they have read all existing data
     * @throws IllegalArgumentException if a definition is invalid, with a message of one line
     */
    public static void start(
            ConnectRunner runner,
            LogClient logClient,
            List<ConnectorRef> connectorRefs,
            Map<String, String> definitions,
            boolean isOnce) {
        List<ConfiguredConnector> all = new ArrayList<>();
        byConnector(definitions).forEach((name, keys) -> all.add(read(name, keys, isOnce)));
        for (ConnectorRef connectorRef : connectorRefs) {
            if (!(connectorRef instanceof ConnectedTopic connected)) {
                throw new IllegalArgumentException(
                        "connector " + connectorRef.topic() + ": expected one of Sources.of or Sinks.of, but found a "
                                + connectorRef.getClass().getName());
            }
            ConnectedTopic wanted = isOnce ? connected.once() : connected;
            all.add(new ConfiguredConnector(wanted.settings(), List.of(wanted.topic()), wanted::start));
        }
        for (ConfiguredConnector each : all) {
            for (String topic : each.topics()) {
                logClient.createTopicIfAbsent(
                        topic,
                        each.settings().topicPartitions(),
                        each.settings().topicConfig());
            }
        }
        all.forEach(each -> each.start().accept(runner));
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

    private static ConfiguredConnector read(String prefix, Map<String, String> given, boolean isOnce) {
        Map<String, String> common = new LinkedHashMap<>(given);
        common.keySet().removeIf(key -> !ConnectSettings.isKey(key));
        Map<String, String> own = new LinkedHashMap<>(given);
        own.keySet().removeAll(common.keySet());
        ConnectorProperties connectorProperties = new ConnectorProperties(prefix, own);
        String[] words = prefix.split("\\.", -1);
        try {
            ConnectSettings settings = ConnectSettings.parse(common);
            ConfiguredConnector configuredConnector = words[0].equals("source")
                    ? source(words[1], connectorProperties, settings, isOnce)
                    : sink(words[1], connectorProperties, settings);
            connectorProperties.checkAllRead();
            return configuredConnector;
        } catch (IllegalArgumentException e) {
            String message = String.valueOf(e.getMessage());
            throw new IllegalArgumentException(message.startsWith(prefix) ? message : prefix + message, e);
        }
    }

    private static ConfiguredConnector source(
            String name, ConnectorProperties connectorProperties, ConnectSettings settings, boolean isOnce) {
        String topic = connectorProperties.required("topic");
        SourceConnector read = SourceTypes.of(connectorProperties);
        SourceConnector connector = isOnce ? read.once() : read;
        return new ConfiguredConnector(
                settings, List.of(topic), runner -> runner.source(name, topic, connector, settings));
    }

    private static ConfiguredConnector sink(
            String name, ConnectorProperties connectorProperties, ConnectSettings settings) {
        List<String> topics = connectorProperties.list("topics");
        if (topics.isEmpty()) {
            throw new IllegalArgumentException("topics is missing");
        }
        SinkConnector connector = SinkTypes.of(connectorProperties);
        return new ConfiguredConnector(settings, topics, runner -> runner.sink(name, topics, connector, settings));
    }
}
