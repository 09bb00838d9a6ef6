package io.splashdam.pipeline.definition;

import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.PipelineException.Reason;
import io.splashdam.pipeline.connector.SinkConnector;
import io.splashdam.pipeline.row.TopicWriters;
import io.splashdam.state.remedy.Remedy;
import io.splashdam.streams.engine.pipeline.SerdeFormat;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Describes what a pipeline consists of. Immutable.
 *
 * @param id the name under which the progress of the connectors is stored
 * @param topics the declared topics
 * @param plugins the connectors of Kafka Connect. A worker runs them
 */
public record PartGraph(
        String id,
        List<PipelineApplication> applications,
        List<ConnectorDefinition> connectors,
        List<TopicDefinition> topics,
        List<PluginDefinition> plugins) {
    /** Describes a pipeline without plugins. */
    public PartGraph(
            String id,
            List<PipelineApplication> applications,
            List<ConnectorDefinition> connectors,
            List<TopicDefinition> topics) {
        this(id, applications, connectors, topics, List.of());
    }

    /** Throws an {@link IllegalArgumentException} if two parts would store their progress under the same name. */
    public PartGraph {
        applications = List.copyOf(applications);
        connectors = List.copyOf(connectors);
        topics = List.copyOf(topics);
        plugins = List.copyOf(plugins);
        Map<String, Object> byGroup = new HashMap<>();
        Map<String, Object> byName = new HashMap<>();
        for (PipelineApplication application : applications) {
            claim(byGroup, "consumer group", application.config().applicationId(), application);
        }
        plugins.forEach(plugin -> claim(byName, "name", plugin.name(), plugin));
        if (!plugins.isEmpty()) {
            claim(byGroup, "consumer group", PluginDefinition.groupOfWorkers(id), "the worker of Kafka Connect");
        }
        for (ConnectorDefinition connector : connectors) {
            claim(byName, "name", connector.name(), connector);
            if (!connector.isSource()) {
                claim(byGroup, "consumer group", id + "-" + connector.name(), connector);
            }
        }
    }

    private static void claim(Map<String, Object> owners, String kind, String name, Object owner) {
        Object other = owners.putIfAbsent(name, owner);
        if (other != null) {
            throw new IllegalArgumentException(other + " and " + owner + " have the same " + kind + ", " + name
                    + ", so that they would share their progress; rename one of them");
        }
    }

    /** Returns a copy whose sources end when they have read all existing data. Plugins are ended by their worker. */
    public PartGraph once() {
        for (PluginDefinition plugin : plugins) {
            if (PluginDefinition.isIceberg(plugin.config())) {
                throw new IllegalArgumentException(
                        plugin + ": its offsets do not show when its tables have the records; " + Remedy.SERVE);
            }
        }
        return new PartGraph(
                id,
                applications,
                connectors.stream().map(ConnectorDefinition::once).toList(),
                topics,
                plugins);
    }

    /** Returns a copy whose sources know which topics are {@linkplain SourceConnector#asTable only read as tables}. */
    PartGraph withTableSources() {
        List<ConnectorDefinition> marked = connectors.stream()
                .map(each -> each.isSource() && isOnlyTable(each.topic()) ? each.asTable() : each)
                .toList();
        return new PartGraph(id, applications, marked, topics, plugins);
    }

    /** Returns true if a topic is read, and all its readers take it for a table without event times. */
    public boolean isOnlyTable(String topic) {
        List<String> readers = readers().getOrDefault(topic, List.of());
        long tables =
                applications.stream().filter(each -> each.readsOnlyRows(topic)).count();
        return tables > 0 && tables == readers.size() && applications.stream().noneMatch(each -> each.matches(topic));
    }

    /** Returns a copy without connectors, in which their topics are declared. */
    public PartGraph withoutConnectors() {
        Map<String, TopicDefinition> declared = new TreeMap<>();
        new PartGraph(id, List.of(), connectors, topics, plugins)
                .namedTopics()
                .forEach(topic -> declared.put(topic, new TopicDefinition(topic, -1, Map.of())));
        topics.forEach(topic -> declared.put(topic.name(), topic));
        return new PartGraph(id, applications, List.of(), List.copyOf(declared.values()));
    }

    /** Returns the index of the application with this id, or else with this name. */
    public int indexOf(String name) {
        List<String> ids =
                applications.stream().map(each -> each.config().applicationId()).toList();
        List<String> names =
                applications.stream().map(PipelineApplication::name).toList();
        if (!ids.contains(name) && !names.contains(name)) {
            throw new PipelineException(Reason.NOT_FOUND, id + " has no application " + name + "; it has " + ids);
        }
        return (ids.contains(name) ? ids : names).indexOf(name);
    }

    /** Returns a copy with these declared topics. */
    public PartGraph withTopics(List<TopicDefinition> declared) {
        return new PartGraph(id, applications, connectors, declared, plugins);
    }

    /** Returns the sinks by their names, without those of plugins. */
    public Map<String, SinkConnector> sinks() {
        Map<String, SinkConnector> sinks = new TreeMap<>();
        for (ConnectorDefinition each : connectors) {
            if (each.sink() != null) {
                sinks.put(each.name(), each.sink());
            }
        }
        return sinks;
    }

    /** Returns the topics that applications and connectors name. */
    public Set<String> namedTopics() {
        Set<String> named = new TreeSet<>(readers().keySet());
        named.addAll(writers().keySet());
        return named;
    }

    /** Returns true if a part names a topic, reads it by a pattern, or may choose it for a record. */
    public boolean mayUse(String topic) {
        return namedTopics().contains(topic)
                || plugins.stream()
                        .anyMatch(each -> each.topicsAmong(Set.of(topic)).contains(topic))
                || applications.stream().anyMatch(each -> each.choosesTopics() || each.matches(topic));
    }

    /** Returns the names of the parts that read each topic. */
    public Map<String, List<String>> readers() {
        Map<String, List<String>> readers = new TreeMap<>();
        applications.forEach(each -> add(readers, each.topology().sourceTopics(), each));
        connectors.stream().filter(each -> !each.isSource()).forEach(each -> add(readers, each.topics(), each));
        plugins.stream().filter(each -> !each.isSource()).forEach(each -> add(readers, each.topics(), each));
        return readers;
    }

    /** Returns the names of the parts that write each topic. */
    public Map<String, List<String>> writers() {
        Map<String, List<String>> writers = new TreeMap<>();
        for (ConnectorDefinition each : connectors) {
            add(writers, each.isSource() ? each.topics() : List.of(), each);
            add(writers, Stream.ofNullable(each.settings().deadLetterTopic()).toList(), each);
        }
        applications.forEach(each -> add(writers, each.writtenTopics(), each));
        plugins.forEach(each -> add(
                writers,
                each.isSource()
                        ? each.topics()
                        : Stream.ofNullable(each.deadLetterTopic()).toList(),
                each));
        return writers;
    }

    /** Returns what the applications and sources reveal about the keys and values of a topic. */
    public TopicWriters writersOf(String topic) {
        List<SerdeFormat> keys = new ArrayList<>();
        List<SerdeFormat> values = new ArrayList<>();
        for (PipelineApplication application : applications) {
            keys.addAll(application.writersOf(topic, true));
            values.addAll(application.writersOf(topic, false));
        }
        return new TopicWriters(keys, values, hasTextSource(topic));
    }

    /** Returns true if a source writes a topic with keys that are text. */
    boolean hasTextSource(String topic) {
        return connectors.stream()
                .anyMatch(each -> each.source() != null
                        && each.source().hasTextKeys()
                        && each.topic().equals(topic));
    }

    private static void add(Map<String, List<String>> users, Collection<String> topics, Object user) {
        topics.forEach(
                topic -> users.computeIfAbsent(topic, any -> new ArrayList<>()).add(user.toString()));
    }
}
