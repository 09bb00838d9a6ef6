package io.splashdam.streams.engine.pipeline;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.state.StoreSpec;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.Topology;
import io.splashdam.streams.engine.app.FoundSources;
import io.splashdam.streams.engine.changes.Announcements;
import io.splashdam.streams.engine.changes.MissedTombstones;
import io.splashdam.streams.engine.changes.TopologySummary;
import io.splashdam.streams.engine.delay.Retrying;
import io.splashdam.streams.engine.dsl.Graph;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.operator.ChangedKeys;
import io.splashdam.streams.engine.plan.ProcessingGuarantee;
import io.splashdam.streams.engine.plan.Semantics;
import io.splashdam.streams.engine.plan.TaskLimit;
import io.splashdam.streams.engine.plan.order.Upstream;
import io.splashdam.streams.engine.serde.Codecs;
import io.splashdam.streams.engine.serde.InheritedSerde;
import io.splashdam.streams.engine.serde.OwnRegistries;
import io.splashdam.streams.engine.serde.RegistrySerde;
import io.splashdam.streams.engine.settings.AppSettings;
import io.splashdam.streams.engine.task.DefaultSerdes;
import io.splashdam.streams.engine.task.TaskOrder;
import io.splashdam.streams.engine.topology.CallSite;
import io.splashdam.streams.engine.topology.CallStore;
import io.splashdam.streams.engine.topology.Copartition;
import io.splashdam.streams.engine.topology.OperatorKind;
import io.splashdam.streams.engine.topology.ProcessorNode;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.Repartition;
import io.splashdam.streams.engine.topology.SinkNode;
import io.splashdam.streams.engine.topology.SourceNode;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.engine.topology.TopologyNode;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.StringSerializer;
import org.jspecify.annotations.Nullable;

/**
 * Answers questions about one topology that has not started, in plain values. The answers apply to the topology as it was when
 * this object was created. Thread-safe, except for {@link #convertStringKeys}.
 */
public final class TopologyOutline {
    final StreamsConfig config;
    final ProcessorTopology topology;
    private final Graph graph;

    public TopologyOutline(Topology definition, StreamsConfig config) {
        this.config = config;
        this.graph = definition.unwrap(Graph.class);
        this.topology = definition.unwrap(ProcessorTopology.class).immutableCopy();
    }

    /** Throws the exception with which an application would refuse these settings. */
    public static void checkSettings(StreamsConfig config) {
        var _ = new AppSettings(config);
    }

    /**
     * Reads the outputs that applications have announced to their readers, by application id. This needs no topology.
     *
     * @param isWanted selects an application by its id and one of its outputs
     */
    public static Map<String, Set<String>> announcedOutputs(LogClient logClient, BiPredicate<String, String> isWanted) {
        Map<String, Set<String>> outputs = new TreeMap<>();
        for (TopologySummary summary : Announcements.matching(
                logClient, each -> each.topics("outputs").anyMatch(topic -> isWanted.test(each.id(), topic)))) {
            outputs.put(summary.id(), sorted(summary.topics("outputs")));
        }
        return outputs;
    }

    // ---------------------------------------------------------------- topics

    /** Returns the topics that are read by name, also by global stores. Repartition topics are no inputs. */
    public Set<String> inputs() {
        return topology.sourceTopics();
    }

    /** Returns the patterns by which further topics are read. */
    public List<Pattern> patterns() {
        return FoundSources.patterns(topology);
    }

    /** Returns true if a topic is read by a pattern. No pattern selects the topics of the engine. */
    public boolean matches(String topic) {
        return sources().anyMatch(source -> matches(source, topic));
    }

    /** Returns the inputs of global stores. */
    public Set<String> globalInputs() {
        return sorted(globalSources().flatMap(source -> source.topics().stream()));
    }

    /** Returns the inputs from which stores are restored. */
    public Set<String> restoredInputs() {
        return topology.restoredTopics();
    }

    /** Returns true if tasks read a topic as a table. */
    public boolean readsAsTable(String topic) {
        return tableSources().anyMatch(source -> source.topics().contains(topic) || matches(source, topic));
    }

    /** Returns true if a topic is read by name, and only as a table without event times. */
    public boolean readsOnlyRows(String topic) {
        boolean hasExtractor = config.originals().containsKey("default.timestamp.extractor");
        List<SourceNode> untimedTables = tableSources()
                .filter(source -> !hasExtractor && source.timestampExtractor() == null)
                .toList();
        return inputs().contains(topic)
                && sources().filter(source -> source.topics().contains(topic)).allMatch(untimedTables::contains);
    }

    /** Returns the topics that are written by name. Repartition topics are no outputs. */
    public Set<String> outputs() {
        return sorted(outputSinks().map(SinkNode::topic));
    }

    /** Returns the outputs to which retries write their dead letters. */
    public Set<String> deadLetterTopicsOfRetries() {
        return sorted(outputSinks()
                .filter(sink -> sink.name().endsWith(Retrying.NODE_SUFFIX))
                .map(SinkNode::topic));
    }

    /** Returns true if a topic is chosen for each record, so that any topic may be written. */
    public boolean choosesTopics() {
        return sinks().anyMatch(sink -> sink.topicExtractor() != null);
    }

    /** Returns the names that the changelogs and the repartition topics have in the log. */
    public Set<String> internalTopics() {
        String id = config.applicationId();
        Stream<String> changelogs = topology.subTopologies().stream()
                .flatMap(subTopology -> subTopology.stores().stream())
                .filter(StoreSpec::hasOwnChangelog)
                .map(store -> topology.changelogTopic(id, store.name()));
        return sorted(Stream.concat(
                changelogs, topology.repartitions().stream().map(each -> topology.logTopic(id, each.topic()))));
    }

    /** Returns the topics of each join, which must have the same number of partitions. Some may be repartition topics. */
    public List<List<String>> copartitionedTopics() {
        return topology.copartitions().stream().map(Copartition::topics).toList();
    }

    /** Returns the most partitions that the program demands for a repartition topic among some topics, or less than 1. */
    public int demandedPartitions(Collection<String> topics) {
        return topology.repartitions().stream()
                .filter(each -> topics.contains(each.topic()))
                .mapToInt(Repartition::partitions)
                .max()
                .orElse(-1);
    }

    /**
     * Returns the most partitions that a repartition topic among some topics would get from the topics before it, or less than 1.
     *
     * @param partitionCount returns the partitions of an input, or -1 if they are unknown
     */
    public int repartitionedPartitions(Collection<String> topics, ToIntFunction<String> partitionCount) {
        Set<String> seen = new HashSet<>();
        int widest = topics.stream()
                .filter(topology::isRepartition)
                .mapToInt(topic -> partitionsOf(topic, partitionCount, seen))
                .reduce(-1, Math::max);
        return Math.min(widest, TaskLimit.MAX_TASKS);
    }

    /** @param seen ends the cycle of a foreign-key join */
    private int partitionsOf(String topic, ToIntFunction<String> partitionCount, Set<String> seen) {
        if (!topology.isRepartition(topic)) {
            return partitionCount.applyAsInt(topic);
        }
        int demanded = demandedPartitions(List.of(topic));
        if (demanded > 0 || !seen.add(topic)) {
            return demanded;
        }
        return topology.subTopologies().stream()
                .filter(subTopology -> subTopology.sinks().stream().anyMatch(sink -> topic.equals(sink.topic())))
                .flatMap(subTopology -> subTopology.sources().stream())
                .flatMap(source -> source.topics().stream())
                .mapToInt(before -> partitionsOf(before, partitionCount, seen))
                .reduce(-1, Math::max);
    }

    // ---------------------------------------------------------------- operators and state

    /** Returns false with {@code processing.order=arrival}. */
    public boolean isOrderedByTime() {
        return TaskOrder.isByTime(config.originals());
    }

    /** Returns true if an operator has windows. */
    public boolean hasWindows() {
        return nodes().anyMatch(new Upstream(topology)::hasWindows);
    }

    /** Returns true if windows or buffers can stay open at the end of a run. The period of a deduplication holds no results. */
    public boolean canLeaveWindowsOpen() {
        return nodes().filter(node -> !OperatorKind.DEDUPLICATE.is(node)).anyMatch(new Upstream(topology)::hasWindows);
    }

    /** Returns false if results can be visible before their input is committed. */
    public boolean isExactlyOnce() {
        return new AppSettings(config).guarantee() == ProcessingGuarantee.EXACTLY_ONCE;
    }

    /** Returns the ids in {@code upstream.applications}. */
    public List<String> upstreamApplications() {
        return new AppSettings(config).list("upstream.applications");
    }

    /** Returns true if an operator delays records. */
    public boolean hasDelay() {
        return nodes().anyMatch(OperatorKind.DELAY::is);
    }

    /** Returns the calls of the DSL that exist for their effects on other systems: asynchronous calls and {@code foreach}. */
    public List<String> calls() {
        return nodes().flatMap(node -> topology.nodeCallSite(node.name()).stream()
                        .filter(call -> CallStore.isCall(node) || call.method().equals("foreach")))
                .map(CallSite::toString)
                .distinct()
                .toList();
    }

    /** Returns true if there is a state store or a global store. */
    public boolean hasStores() {
        return !topology.storeNames().isEmpty();
    }

    /**
     * Returns the number of threads that the tasks of the state are to follow (docs/internals/design/exchange.md), or 0
     * if they do not.
     */
    public int followedThreads(LogClient logClient) {
        Semantics semantics = new AppSettings(config).semantics(logClient, null, topology);
        return TaskLimit.followsThreads(topology, semantics)
                ? semantics.threads().count()
                : 0;
    }

    /** Returns the directory in which the application has a subdirectory with its id. */
    public Path stateDirectory(LogClient logClient) {
        return new AppSettings(config).stateDirectory(logClient);
    }

    // ---------------------------------------------------------------- serdes

    /** Returns the format of each node that writes the keys, or else the values, of an output. */
    public List<SerdeFormat> writersOf(String topic, boolean isKey) {
        return outputSinks()
                .filter(sink -> sink.topic().equals(topic))
                .map(sink -> {
                    Serde<?> own = isKey ? sink.keySerde() : sink.valueSerde();
                    Serde<?> byDefault = own == null || own instanceof InheritedSerde ? defaultSerde(isKey) : null;
                    return SerdeFormat.of(byDefault != null ? byDefault : own);
                })
                .toList();
    }

    /** Returns the classes of the serializers that may register schemas whatever the settings say. */
    public Set<String> serializersWithOwnRegistry() {
        Stream<Serde<?>> ofSinks = sinks().flatMap(sink -> both(sink.keySerde(), sink.valueSerde()));
        Stream<Serde<?>> ofStores = topology.storeNames().stream()
                .map(topology::storeSerdes)
                .flatMap(store -> both(store.key(), store.value()));
        return OwnRegistries.among(Stream.of(ofSinks, ofStores, both(defaultSerde(true), defaultSerde(false)))
                .flatMap(serdes -> serdes));
    }

    private static Stream<Serde<?>> both(@Nullable Serde<?> key, @Nullable Serde<?> value) {
        return Stream.concat(Stream.<Serde<?>>ofNullable(key), Stream.<Serde<?>>ofNullable(value));
    }

    /** Returns true if an output may get keys that have changed since the last repartitioning, so that several tasks write one key. */
    public boolean writesNewKeys(String topic) {
        Map<String, TopologyNode> byName = nodes().collect(Collectors.toMap(TopologyNode::name, node -> node));
        Set<String> seen = new HashSet<>();
        return outputSinks().anyMatch(sink -> sink.topic().equals(topic) && mayHaveNewKeys(sink, byName, seen));
    }

    private static boolean mayHaveNewKeys(TopologyNode node, Map<String, TopologyNode> byName, Set<String> seen) {
        return changesKeys(node)
                || node.parents().stream()
                        .filter(seen::add)
                        .flatMap(name -> Stream.ofNullable(byName.get(name)))
                        .anyMatch(parent -> mayHaveNewKeys(parent, byName, seen));
    }

    private static boolean changesKeys(TopologyNode node) {
        return Stream.of(OperatorKind.SELECT_KEY, OperatorKind.MAP, OperatorKind.FLAT_MAP, OperatorKind.PROCESSOR)
                .anyMatch(kind -> kind.is(node));
    }

    /** Returns true if a start finds the rows whose tombstones an input has lost, and deletes them. */
    public boolean repairsMissedTombstones(String topic, LogClient logClient) {
        return !MissedTombstones.stepsFor(topic, topology, logClient).isEmpty();
    }

    /**
     * Returns the settings with which joins find the rows whose keys a source has changed, as from {@code 1.0} to {@code 1}.
     *
     * @param isOfSource selects the topics that such a source writes
     * @param isChanged tells whether a topic has a text only under its changed key
     * @param onMissed gets a topic, and a text that a join would miss if the topic gets it later under its changed key
     */
    public StreamsConfig configWithChangedKeys(
            Predicate<String> isOfSource, BiPredicate<String, String> isChanged, BiConsumer<String, String> onMissed) {
        Map<String, String> byStore = new HashMap<>();
        Map<String, String> byNode = new HashMap<>();
        for (SubTopology each : topology.subTopologies()) {
            for (SourceNode source : each.sources()) {
                source.topics().stream()
                        .filter(isOfSource)
                        .forEach(topic -> followKeys(each, source, topic, byNode, byStore));
            }
        }
        for (SubTopology each : topology.globals()) {
            each.sources().stream()
                    .flatMap(source -> source.topics().stream())
                    .filter(isOfSource)
                    .forEach(topic -> each.stores().forEach(store -> byStore.put(store.name(), topic)));
        }
        boolean hasJoin = !topology.joinInputs().isEmpty()
                || !topology.globals().isEmpty()
                || nodes().anyMatch(OperatorKind.TABLE_JOIN::is);
        return !hasJoin || (byStore.isEmpty() && byNode.isEmpty())
                ? config
                : config.with(ChangedKeys.SETTING, new ChangedKeys.Origins(byStore, byNode, isChanged, onMissed));
    }

    /** Finds the nodes and the tables that get the keys of a topic unchanged. */
    private static void followKeys(
            SubTopology subTopology,
            TopologyNode from,
            String topic,
            Map<String, String> byNode,
            Map<String, String> byStore) {
        for (TopologyNode child : subTopology.childrenOf(from.name())) {
            if (child instanceof ProcessorNode node
                    && !changesKeys(node)
                    && byNode.putIfAbsent(node.name(), topic) == null) {
                OperatorKind kind = node.operator().kind();
                // The first node of a join of streams stores its side, and the second one reads the other side.
                boolean isBuffer = kind == OperatorKind.STREAM_JOIN && !OperatorKind.STREAM_JOIN.is(from);
                if (isBuffer
                        || kind == OperatorKind.TABLE_SOURCE
                        || kind == OperatorKind.DERIVED_TABLE
                        || kind.isAggregation()) {
                    node.stores().forEach(store -> byStore.putIfAbsent(store, topic));
                }
                followKeys(subTopology, node, topic, byNode, byStore);
            }
        }
    }

    /** Returns true if the keys or the values of an input are read by a serde of {@code splashdam-schemas}. */
    public boolean readsWithSchema(String topic) {
        return schemaSerde(topic, true).or(() -> schemaSerde(topic, false)).isPresent();
    }

    Optional<Serde<?>> schemaSerde(String topic, boolean isKey) {
        return Stream.concat(sources(), globalSources())
                .filter(source -> source.topics().contains(topic))
                .<Serde<?>>flatMap(source -> {
                    Serde<?> own = isKey ? source.keySerde() : source.valueSerde();
                    return Stream.ofNullable(own != null ? own : defaultSerde(isKey));
                })
                .filter(serde -> RegistrySerde.of(serde) != null)
                .findFirst();
    }

    /** Returns the format of each node that reads the values of an input. */
    public List<SerdeFormat> valueReadersOf(String topic) {
        return Stream.concat(sources(), globalSources())
                .filter(source -> source.topics().contains(topic))
                .map(source -> SerdeFormat.of(source.valueSerde() != null ? source.valueSerde() : defaultSerde(false)))
                .toList();
    }

    /** Returns the key serdes that the program gives the tables and global tables of an input. */
    public List<Serde<?>> tableKeySerdes(String topic) {
        return Stream.concat(tableSources(), globalSources())
                .filter(source -> source.topics().contains(topic))
                .<Serde<?>>flatMap(source -> Stream.ofNullable(source.keySerde()))
                .toList();
    }

    /** Edits the topology: the nodes that read only this topic, with strings as keys, convert each key. Repeating it changes nothing. */
    public void convertStringKeys(String topic, UnaryOperator<String> convert) {
        Deserializer<String> reader = (any, key) -> key == null ? null : convert.apply(new String(key, UTF_8));
        Serde<String> converting = Codecs.sides(new StringSerializer(), reader);
        sources()
                .filter(source -> source.topics().equals(List.of(topic)))
                .filter(source -> SerdeFormat.of(source.keySerde() != null ? source.keySerde() : defaultSerde(true))
                        .equals(SerdeFormat.STRING))
                .forEach(source -> graph.builder().edit().replace(withKeySerde(source, converting)));
    }

    private static SourceNode withKeySerde(SourceNode source, Serde<?> keySerde) {
        return new SourceNode(
                source.name(),
                source.topics(),
                source.pattern(),
                keySerde,
                source.valueSerde(),
                source.reset(),
                source.timestampExtractor(),
                source.watermarks(),
                source.route());
    }

    private @Nullable Serde<?> defaultSerde(boolean isKey) {
        Serde<?> declared = graph.declaredSerde(isKey, null);
        if (declared != null) {
            return declared;
        }
        DefaultSerdes defaults = new AppSettings(config).serdes();
        return isKey ? defaults.key() : defaults.value();
    }

    // ---------------------------------------------------------------- nodes

    private boolean matches(SourceNode source, String topic) {
        Pattern pattern = source.pattern();
        return pattern != null
                && pattern.matcher(topic).matches()
                && !FoundSources.isInternal(config.applicationId(), topic);
    }

    private Stream<TopologyNode> nodes() {
        return topology.subTopologies().stream().flatMap(subTopology -> subTopology.nodes().stream());
    }

    private Stream<SourceNode> sources() {
        return topology.subTopologies().stream().flatMap(subTopology -> subTopology.sources().stream());
    }

    private Stream<SourceNode> tableSources() {
        return topology.subTopologies().stream()
                .flatMap(subTopology -> subTopology.sources().stream().filter(subTopology::isReadAsTable));
    }

    private Stream<SourceNode> globalSources() {
        return topology.globals().stream().flatMap(subTopology -> subTopology.sources().stream());
    }

    private Stream<SinkNode> sinks() {
        return topology.subTopologies().stream().flatMap(subTopology -> subTopology.sinks().stream());
    }

    private Stream<SinkNode> outputSinks() {
        return sinks().filter(sink -> sink.topicExtractor() == null && !topology.isRepartition(sink.topic()));
    }

    private static Set<String> sorted(Stream<String> topics) {
        return topics.collect(Collectors.toCollection(TreeSet::new));
    }
}
