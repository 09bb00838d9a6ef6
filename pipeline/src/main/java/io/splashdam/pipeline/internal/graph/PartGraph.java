package io.splashdam.pipeline.internal.graph;

import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.PipelineException.Reason;
import io.splashdam.pipeline.connector.KeyedSinkConnector;
import io.splashdam.pipeline.connector.SinkConnector;
import io.splashdam.pipeline.connector.SourceConnector.Readers;
import io.splashdam.pipeline.connector.SourceConnector.Repeats;
import io.splashdam.pipeline.connector.SourceConnector.Trait;
import io.splashdam.pipeline.internal.remedy.PipelineRemedies;
import io.splashdam.pipeline.internal.row.TopicReaders;
import io.splashdam.pipeline.internal.row.TopicWriters;
import io.splashdam.streams.engine.graph.WritersFirst;
import io.splashdam.streams.engine.pipeline.RecordPaths;
import io.splashdam.streams.engine.pipeline.SerdeFormat;
import io.splashdam.streams.serde.JsonSerde;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Holds the parts of a pipeline, which their topics connect to a graph (docs/internals/design/pipelines.md). Immutable.
 *
 * <pre>
 *   source.orders ─► orders ─► app.daily ─► totals ─► sink.totals
 * </pre>
 *
 * Lists of parts have the sources first, then the applications, and then the sinks, unless a method says otherwise.
 */
public final class PartGraph {
    private final String id;
    private final List<Part> defined;
    private final List<Part> parts;
    private final List<TopicDefinition> topics;

    /**
     * Throws an {@link IllegalArgumentException} if two parts would store their progress under the same name.
     *
     * @param id the name under which the progress of the connectors is stored
     * @param topics the declared topics
     */
    public PartGraph(String id, List<? extends Part> parts, List<TopicDefinition> topics) {
        this.id = id;
        this.defined = List.copyOf(parts);
        this.parts = defined.stream().sorted(Comparator.comparing(Part::kind)).toList();
        this.topics = List.copyOf(topics);
        expectOwnProgress();
    }

    private void expectOwnProgress() {
        Map<String, Object> byGroup = new HashMap<>();
        Map<String, Object> byName = new HashMap<>();
        applications().forEach(application -> claim(byGroup, "consumer group", application.id(), application));
        plugins().forEach(plugin -> claim(byName, "name", plugin.name(), plugin));
        if (!plugins().isEmpty()) {
            claim(byGroup, "consumer group", PluginDefinition.groupOfWorkers(id), "the worker of Kafka Connect");
        }
        for (ConnectorDefinition connector : connectors()) {
            claim(byName, "name", connector.name(), connector);
            if (connector.isSink()) {
                claim(byGroup, "consumer group", connector.group(id), connector);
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

    // ---------------------------------------------------------------- parts

    public String id() {
        return id;
    }

    public List<Part> parts() {
        return parts;
    }

    public List<Part> parts(Predicate<Part> isSelected) {
        return parts.stream().filter(isSelected).toList();
    }

    /** Returns the applications whose topologies are known. */
    public List<PipelineApplication> applications() {
        return definedAs(PipelineApplication.class);
    }

    /** Returns the sources and sinks that run without Kafka Connect, in the order of their definitions. */
    public List<ConnectorDefinition> connectors() {
        return definedAs(ConnectorDefinition.class);
    }

    /** Returns the sources and sinks that a worker of Kafka Connect runs. */
    public List<PluginDefinition> plugins() {
        return definedAs(PluginDefinition.class);
    }

    private <T extends Part> List<T> definedAs(Class<T> type) {
        return defined.stream().filter(type::isInstance).map(type::cast).toList();
    }

    /** Returns the sinks by their names, without those of plugins. */
    public Map<String, SinkConnector> sinks() {
        Map<String, SinkConnector> sinks = new TreeMap<>();
        parts.forEach(part -> Stream.ofNullable(part.sink()).forEach(sink -> sinks.put(part.name(), sink)));
        return sinks;
    }

    /** Returns the index among the {@link #applications} of the one with this id, or else with this name. */
    public int indexOf(String name) {
        List<String> ids = applications().stream().map(Part::id).toList();
        List<String> names = applications().stream().map(Part::name).toList();
        if (!ids.contains(name) && !names.contains(name)) {
            throw new PipelineException(Reason.NOT_FOUND, id + " has no application " + name + "; it has " + ids);
        }
        return (ids.contains(name) ? ids : names).indexOf(name);
    }

    // ---------------------------------------------------------------- topics

    /** Returns the declared topics. */
    public List<TopicDefinition> topics() {
        return topics;
    }

    /** Returns the inputs of all parts, sorted. */
    public Set<String> topicsRead() {
        return topicsOf(Part::inputs);
    }

    /** Returns the outputs and the dead letter topics of all parts, sorted. */
    public Set<String> topicsWritten() {
        return topicsOf(Part::writtenTopics);
    }

    /** Returns the topics that are read or written, sorted. */
    public Set<String> namedTopics() {
        Set<String> named = topicsRead();
        named.addAll(topicsWritten());
        return named;
    }

    private Set<String> topicsOf(Function<Part, Set<String>> side) {
        return parts.stream().map(side).flatMap(Set::stream).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns true if a part names a topic, reads it by a pattern, or may choose it for a record. */
    public boolean mayUse(String topic) {
        return namedTopics().contains(topic)
                || parts.stream().anyMatch(part -> part.matches(topic) || part.hasUnknownOutputs());
    }

    /** Returns the parts that have a topic among their {@linkplain Part#inputs inputs}. */
    public List<Part> readersOf(String topic) {
        return parts(part -> part.inputs().contains(topic));
    }

    /** Follows the records of topics through the operators of all applications. */
    public RecordPaths paths() {
        return new RecordPaths(
                applications().stream().map(PipelineApplication::outline).toList());
    }

    /** Returns the parts that write their results to a topic. */
    public List<Part> writersOf(String topic) {
        return parts(part -> part.outputs().contains(topic));
    }

    /** Returns the parts that write their results or their dead letters to a topic. */
    public List<Part> allWritersOf(String topic) {
        return parts(part -> part.writtenTopics().contains(topic));
    }

    /** Returns true if a topic has {@linkplain #writersOf writers}, and all of them pass a test. */
    public boolean isWrittenOnlyBy(String topic, Predicate<Part> test) {
        List<Part> writers = writersOf(topic);
        return !writers.isEmpty() && writers.stream().allMatch(test);
    }

    /** Returns true if a topic is read, and all its readers take it for a table without event times. */
    public boolean isOnlyTable(String topic) {
        List<Part> readers = readersOf(topic);
        return !readers.isEmpty()
                && readers.stream().allMatch(part -> readsOnlyRows(part, topic))
                && applications().stream().noneMatch(each -> each.matches(topic));
    }

    /** Returns what the readers of a topic do with a repeated record. This can ask the targets of sinks. */
    public Repeats repeatsIn(String topic) {
        List<Part> readers = readersOf(topic);
        RecordPaths paths = paths();
        boolean isHarmless = !readers.isEmpty()
                && applications().stream().noneMatch(each -> each.matches(topic))
                && paths.ignoresRepeats(topic)
                && readers.stream()
                        .allMatch(
                                part -> part.isApplication() || upsertKey(part).isPresent());
        if (!isHarmless) {
            return Repeats.COUNT;
        }
        boolean keepsLast =
                readers.stream().anyMatch(Part::isSink) || (paths.isTable(topic) && !paths.passesVersionedTable(topic));
        return keepsLast ? Repeats.REPLACE : Repeats.ARE_RECOGNIZED;
    }

    /** Returns which readers of a topic keep rows. This can ask the targets of sinks. */
    public Readers rowReadersOf(String topic) {
        List<Part> readers = readersOf(topic);
        List<List<String>> keys = readers.stream()
                .flatMap(part -> readsOnlyRows(part, topic) ? Stream.of(List.<String>of()) : upsertKey(part).stream())
                .toList();
        return new Readers(
                keys, keys.size() < readers.size() || applications().stream().anyMatch(each -> each.matches(topic)));
    }

    private static boolean readsOnlyRows(Part part, String topic) {
        return part instanceof PipelineApplication application
                && application.outline().readsOnlyRows(topic);
    }

    private static Optional<List<String>> upsertKey(Part part) {
        try {
            return part.sink() instanceof KeyedSinkConnector sink ? sink.keyFields() : Optional.empty();
        } catch (IOException e) {
            // The sink reports this when it is opened. Until then, a source asks instead of repeating a record.
            return Optional.empty();
        }
    }

    /** Returns what the applications and sources reveal about the keys and values of a topic. */
    public TopicWriters formatsOf(String topic) {
        List<SerdeFormat> keys = new ArrayList<>();
        List<SerdeFormat> values = new ArrayList<>();
        for (PipelineApplication application : applications()) {
            keys.addAll(application.outline().writersOf(topic, true));
            values.addAll(application.outline().writersOf(topic, false));
        }
        boolean hasUnorderedKeys =
                applications().stream().anyMatch(each -> each.outline().writesNewKeys(topic));
        return new TopicWriters(keys, values, !textSourcesOf(topic).isEmpty(), hasUnorderedKeys);
    }

    /** Returns the formats in which the applications and sinks read the values of a topic. */
    public TopicReaders valueReadersOf(String topic) {
        List<SerdeFormat> formats = new ArrayList<>();
        applications()
                .forEach(application -> formats.addAll(application.outline().valueReadersOf(topic)));
        for (Part reader : readersOf(topic)) {
            if (reader instanceof ConnectorDefinition sink && sink.settings().valueClass() instanceof Class<?> type) {
                formats.add(SerdeFormat.of(JsonSerde.of(type)));
            }
        }
        boolean areAll = readersOf(topic).stream().allMatch(PipelineApplication.class::isInstance)
                && parts.stream().noneMatch(part -> part.matches(topic));
        return new TopicReaders(formats, areAll);
    }

    /** Returns the sources that write a topic with keys that are text. */
    public List<Part> textSourcesOf(String topic) {
        return writersOf(topic).stream()
                .filter(part -> part instanceof ConnectorDefinition source && source.has(Trait.TEXT_KEYS))
                .toList();
    }

    // ---------------------------------------------------------------- paths

    /** Returns a part, and all parts that its results reach. Dead letters are not followed. */
    public List<Part> downstream(Part first) {
        return parts(
                WritersFirst.downstream(first, parts, (writer, reader) -> readsAny(reader, writer.outputs()))
                        ::contains);
    }

    /** Returns a part, and all applications whose results or dead letters reach it through applications. */
    public List<Part> upstream(Part last) {
        return parts(WritersFirst.downstream(
                last, parts(Part::isApplication), (reader, writer) -> feeds(writer, reader))::contains);
    }

    /** Returns true if the results of a topic's readers can come back to the topic. */
    public boolean isInLoop(String topic) {
        return readersOf(topic).stream()
                .flatMap(reader -> downstream(reader).stream())
                .anyMatch(writersOf(topic)::contains);
    }

    /** Returns true if a source writes a topic, or if the topic is part of a loop, which something else has to feed. */
    public boolean mayHaveInput(String topic) {
        return isInLoop(topic) || allWritersOf(topic).stream().anyMatch(Part::isSource);
    }

    /**
     * Returns all parts, with writers before their readers, except within a cycle. Patterns and dead letters count. A part
     * with {@linkplain Part#hasUnknownOutputs unknown outputs} precedes all readers that do not feed it.
     */
    public List<Part> writersFirst() {
        return WritersFirst.order(parts, PartGraph::feeds, PartGraph::mayFeed);
    }

    /** Returns true if a single pass in the order {@link #writersFirst} may leave records behind. */
    public boolean hasCycle() {
        List<Part> passed = new ArrayList<>();
        for (Part part : writersFirst()) {
            // An application follows the cycles within itself when it catches up.
            if (passed.stream().anyMatch(reader -> mayFeed(part, reader)) || (part.isSink() && feeds(part, part))) {
                return true;
            }
            passed.add(part);
        }
        return false;
    }

    private static boolean mayFeed(Part writer, Part reader) {
        return feeds(writer, reader) || (writer.hasUnknownOutputs() && !reader.isSource());
    }

    private static boolean feeds(Part writer, Part reader) {
        return readsAny(reader, writer.writtenTopics());
    }

    private static boolean readsAny(Part reader, Set<String> topics) {
        return !Collections.disjoint(reader.inputs(), topics) || topics.stream().anyMatch(reader::matches);
    }

    // ---------------------------------------------------------------- copies

    /** Returns a copy in which a function has replaced each part. */
    public PartGraph map(UnaryOperator<Part> change) {
        return new PartGraph(id, defined.stream().map(change).toList(), topics);
    }

    /** Returns a copy with only some parts, and without declared topics. */
    public PartGraph only(Predicate<Part> isKept) {
        return new PartGraph(id, defined.stream().filter(isKept).toList(), List.of());
    }

    /** Returns a copy with these declared topics. */
    public PartGraph withTopics(List<TopicDefinition> declared) {
        return new PartGraph(id, defined, declared);
    }

    /** Returns a copy without connectors, in which their topics are declared. */
    public PartGraph withoutConnectors() {
        Map<String, TopicDefinition> declared = new TreeMap<>();
        only(part -> !part.isApplication())
                .namedTopics()
                .forEach(topic -> declared.put(topic, new TopicDefinition(topic, -1, Map.of())));
        topics.forEach(topic -> declared.put(topic.name(), topic));
        return new PartGraph(id, applications(), List.copyOf(declared.values()));
    }

    /** Returns a copy whose sources end when they have read all existing data. Plugins are ended by their worker. */
    public PartGraph once() {
        for (PluginDefinition plugin : plugins()) {
            if (PluginDefinition.isIceberg(plugin.config())) {
                throw new IllegalArgumentException(plugin
                        + ": its offsets do not show when its tables have the records; " + PipelineRemedies.SERVE);
            }
        }
        return map(part -> part instanceof ConnectorDefinition connector ? connector.once() : part);
    }
}
