package io.splashdam.streams;

import io.splashdam.streams.engine.dsl.Graph;
import io.splashdam.streams.engine.dsl.UserChoices;
import io.splashdam.streams.engine.processor.ProcessorOperator;
import io.splashdam.streams.engine.serde.Codecs;
import io.splashdam.streams.engine.settings.SettingRules;
import io.splashdam.streams.engine.stores.BuiltInStoreBuilder;
import io.splashdam.streams.engine.topology.OffsetReset;
import io.splashdam.streams.engine.topology.ProcessorNode;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.SinkNode;
import io.splashdam.streams.engine.topology.SinkTopicExtractor;
import io.splashdam.streams.engine.topology.SourceNode;
import io.splashdam.streams.errors.TopologyException;
import io.splashdam.streams.kstream.internals.Arguments;
import io.splashdam.streams.processor.StreamPartitioner;
import io.splashdam.streams.processor.TimestampExtractor;
import io.splashdam.streams.processor.TopicNameExtractor;
import io.splashdam.streams.processor.api.ProcessorSupplier;
import io.splashdam.streams.state.StoreBuilder;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serializer;
import org.jspecify.annotations.Nullable;

/**
 * Represents the processing graph of an application. Nodes can be added to an empty topology, or to one that a
 * {@link StreamsBuilder} has built.
 *
 * <pre>{@code
 * Topology topology = new Topology()
 *         .addSource("orders", Serdes.String().deserializer(), orders.deserializer(), "orders-topic")
 *         .addProcessor("dedup", Dedup::new, "orders")
 *         .addStateStore(Stores.keyValueStoreBuilder(Stores.persistentKeyValueStore("seen"), Serdes.String(), Serdes.Long()), "dedup")
 *         .addSink("out", "once-topic", Serdes.String().serializer(), orders.serializer(), "dedup");
 * }</pre>
 *
 * <p>A null serializer or deserializer means the application's default. A call that makes the topology invalid throws
 * a {@link io.splashdam.streams.errors.TopologyException}. Not thread-safe. An application runs the topology as it is
 * when the application is created.
 *
 * <p>A topology processes its records in the order of time, as docs/guides/time.md#the-rule describes. These are the details:
 *
 * <ul>
 *   <li>The results of a record have the same place in the order as that record. Among these results, those that have passed fewer
 *       topics come first, and then the order in the code decides.
 *   <li>A table forwards every update if a filter, a change of the key or a join follows. Otherwise it forwards only the last update
 *       of a row in each commit.
 *   <li>A stream that is joined with its own total gets the total of the earlier records. If such a loop cannot be split into tasks,
 *       the application runs on one instance or is refused, and {@code plan} says why.
 *   <li>If your timestamps are whole seconds, a record of 12:00:05 can also wait until another partition has reached 12:00:06.
 *   <li>With {@code processing.order.max.wait.ms}, the metric {@code splashdam_task_overtaken_records_total} counts the records that
 *       were overtaken. Watermarks and held records still keep windows open.
 *   <li>If a table has event times, a row that arrives after an event which needed it is reported as {@code late_for_table}. With an
 *       unversioned table, so are events and rows that are out of order. These reports count for {@code late.records.max.percent}.
 *   <li>With watermarks, behind held records and with unsorted input, results are complete, but their order and the times of
 *       punctuations can vary.
 *   <li>A record is not reported as late if its row has expired with a time to live, or if your own processor has deleted its state.
 *   <li>Later windows do not wait for records that your own processor keeps in a store. After a processor or a timestamp extractor,
 *       stream time advances only when records arrive.
 *   <li>A window that follows another window needs a grace period if earlier windows are updated out of order, or if merged sessions
 *       are deleted. It also needs one if records are older than the watermark, or if the first records of a task are out of order.
 *   <li>In-memory stores keep the windows of unsorted input on the heap.
 *   <li>All results that one record releases are written in one transaction. With an embedded broker, they must fit into
 *       {@code uncommitted.max.bytes}. If they take different paths in memory to one operator, they must fit into an eighth of the
 *       heap.
 * </ul>
 *
 * <p>Applications that are started separately find each other through their topics, as docs/guides/time.md#chains-of-applications
 * describes. If the writer is closed, the reader usually continues, but keeps its windows open for the writer's unread input. A reader
 * restarts its tasks when a writer appears, disappears or changes its topology. Kafka's consumers and plugins see the header
 * {@code _sd}, but topologies and our sinks do not.
 *
 * <p>A writer has to be declared with {@code ordered.topics} and {@code upstream.applications} in these cases:
 *
 * <ul>
 *   <li>The reader has windows, joins or filters over the updates of a table. The writer otherwise merges these updates.
 *   <li>Results of {@code Async.perKey} and {@code Async.unordered}, or of final windows before a processor, are written before the
 *       reader runs.
 *   <li>The writer has more than 128 tasks in a stage, or several applications write one table.
 * </ul>
 *
 * <p>The order does not apply to input that a reader has processed before the writer's first start. Records also keep the order of the
 * log if the number of their sub-topology has changed since they were written.
 */
public class Topology {
    private final Graph graph;
    private final ProcessorTopology processors;
    private final Set<String> optimizations = new HashSet<>();
    private final @Nullable TopologyConfig config;

    /**
     * Specifies where a source starts if there is no committed offset.
     *
     * @deprecated Use {@link io.splashdam.streams.AutoOffsetReset}.
     */
    @Deprecated
    public enum AutoOffsetReset {
        EARLIEST,
        LATEST
    }

    /** Creates an empty topology. */
    public Topology() {
        this(new Graph(null), null);
    }

    /** Creates an empty topology with settings. */
    public Topology(TopologyConfig config) {
        this(new Graph(config.processorWrapper()), config);
    }

    private Topology(Graph graph, @Nullable TopologyConfig config) {
        this.processors = new ProcessorTopology(graph.builder()::graph);
        this.graph = graph;
        this.config = config;
    }

    ProcessorTopology processors() {
        return processors;
    }

    Graph dslGraph() {
        return graph;
    }

    void optimize(Set<String> chosen) {
        optimizations.addAll(chosen);
        graph.complete(chosen);
    }

    boolean requiresExplicitNames() {
        return config != null && config.ensureExplicitInternalResourceNaming;
    }

    /** Parses the settings of an application that runs a topology, which may override some of them. */
    static StreamsConfig settingsFor(Topology topology, Map<?, ?> settings) {
        Map<String, Object> all = StreamsConfig.flattened(settings);
        if (topology.graph.declaredSerde(true, null) != null) {
            all.put(StreamsConfig.DEFAULT_KEY_SERDE_CLASS_CONFIG, topology.graph.declaredSerde(true, null));
            all.put(StreamsConfig.DEFAULT_VALUE_SERDE_CLASS_CONFIG, topology.graph.declaredSerde(false, null));
        }
        if (topology.config != null) {
            all.putAll(topology.config.taskOverrides());
        }
        if (topology.graph.needsTransactions()) {
            all.replace(StreamsConfig.PROCESSING_GUARANTEE_CONFIG, "at_least_once", StreamsConfig.EXACTLY_ONCE_V2);
        }
        if (!topology.processors.globals().isEmpty()
                && topology.processors.subTopologies().isEmpty()) {
            // No stream thread is started, so the setting has no effect. Applications often set it to 0.
            all.put(StreamsConfig.NUM_STREAM_THREADS_CONFIG, 1);
        }
        StreamsConfig parsed = new StreamsConfig(all);
        SettingRules.warnOfUnusedByBuilder(parsed, topology.optimizations, topology.config);
        return parsed;
    }

    /** Adds a source that reads topics. */
    public Topology addSource(String name, String... topics) {
        return source(name, null, null, null, null, null, topics);
    }

    /** Adds a source that reads topics. */
    public Topology addSource(
            io.splashdam.streams.@Nullable AutoOffsetReset offsetReset, String name, String... topics) {
        return source(name, offsetReset, null, null, null, null, topics);
    }

    /**
     * Adds a source with an offset reset policy.
     *
     * @deprecated Use {@link io.splashdam.streams.AutoOffsetReset}.
     */
    @Deprecated
    public Topology addSource(@Nullable AutoOffsetReset offsetReset, String name, String... topics) {
        return addSource(io.splashdam.streams.AutoOffsetReset.of(offsetReset), name, topics);
    }

    /** Adds a source that reads topics. */
    public Topology addSource(TimestampExtractor timestampExtractor, String name, String... topics) {
        return source(name, null, timestampExtractor, null, null, null, topics);
    }

    /** Adds a source that reads topics. */
    public Topology addSource(
            io.splashdam.streams.@Nullable AutoOffsetReset offsetReset,
            TimestampExtractor timestampExtractor,
            String name,
            String... topics) {
        return source(name, offsetReset, timestampExtractor, null, null, null, topics);
    }

    /**
     * Adds a source with an offset reset policy.
     *
     * @deprecated Use {@link io.splashdam.streams.AutoOffsetReset}.
     */
    @Deprecated
    public Topology addSource(
            @Nullable AutoOffsetReset offsetReset,
            TimestampExtractor timestampExtractor,
            String name,
            String... topics) {
        return addSource(io.splashdam.streams.AutoOffsetReset.of(offsetReset), timestampExtractor, name, topics);
    }

    /** Adds a source that reads topics. */
    public Topology addSource(
            String name,
            @Nullable Deserializer<?> keyDeserializer,
            @Nullable Deserializer<?> valueDeserializer,
            String... topics) {
        return source(name, null, null, keyDeserializer, valueDeserializer, null, topics);
    }

    /** Adds a source that reads topics. */
    public Topology addSource(
            io.splashdam.streams.@Nullable AutoOffsetReset offsetReset,
            String name,
            @Nullable Deserializer<?> keyDeserializer,
            @Nullable Deserializer<?> valueDeserializer,
            String... topics) {
        return source(name, offsetReset, null, keyDeserializer, valueDeserializer, null, topics);
    }

    /**
     * Adds a source with an offset reset policy.
     *
     * @deprecated Use {@link io.splashdam.streams.AutoOffsetReset}.
     */
    @Deprecated
    public Topology addSource(
            @Nullable AutoOffsetReset offsetReset,
            String name,
            @Nullable Deserializer<?> keyDeserializer,
            @Nullable Deserializer<?> valueDeserializer,
            String... topics) {
        return addSource(
                io.splashdam.streams.AutoOffsetReset.of(offsetReset), name, keyDeserializer, valueDeserializer, topics);
    }

    /** Adds a source that reads topics. */
    public Topology addSource(
            io.splashdam.streams.@Nullable AutoOffsetReset offsetReset,
            String name,
            @Nullable TimestampExtractor timestampExtractor,
            @Nullable Deserializer<?> keyDeserializer,
            @Nullable Deserializer<?> valueDeserializer,
            String... topics) {
        return source(name, offsetReset, timestampExtractor, keyDeserializer, valueDeserializer, null, topics);
    }

    /**
     * Adds a source with an offset reset policy.
     *
     * @deprecated Use {@link io.splashdam.streams.AutoOffsetReset}.
     */
    @Deprecated
    public Topology addSource(
            @Nullable AutoOffsetReset offsetReset,
            String name,
            @Nullable TimestampExtractor timestampExtractor,
            @Nullable Deserializer<?> keyDeserializer,
            @Nullable Deserializer<?> valueDeserializer,
            String... topics) {
        return addSource(
                io.splashdam.streams.AutoOffsetReset.of(offsetReset),
                name,
                timestampExtractor,
                keyDeserializer,
                valueDeserializer,
                topics);
    }

    /** Adds a source that reads the topics whose names match a pattern. */
    public Topology addSource(String name, Pattern topicPattern) {
        return source(name, null, null, null, null, checked(topicPattern));
    }

    /** Adds a source that reads the topics whose names match a pattern. */
    public Topology addSource(
            io.splashdam.streams.@Nullable AutoOffsetReset offsetReset, String name, Pattern topicPattern) {
        return source(name, offsetReset, null, null, null, checked(topicPattern));
    }

    /**
     * Adds a source with an offset reset policy.
     *
     * @deprecated Use {@link io.splashdam.streams.AutoOffsetReset}.
     */
    @Deprecated
    public Topology addSource(@Nullable AutoOffsetReset offsetReset, String name, Pattern topicPattern) {
        return addSource(io.splashdam.streams.AutoOffsetReset.of(offsetReset), name, topicPattern);
    }

    /** Adds a source that reads the topics whose names match a pattern. */
    public Topology addSource(TimestampExtractor timestampExtractor, String name, Pattern topicPattern) {
        return source(name, null, timestampExtractor, null, null, checked(topicPattern));
    }

    /** Adds a source that reads the topics whose names match a pattern. */
    public Topology addSource(
            io.splashdam.streams.@Nullable AutoOffsetReset offsetReset,
            TimestampExtractor timestampExtractor,
            String name,
            Pattern topicPattern) {
        return source(name, offsetReset, timestampExtractor, null, null, checked(topicPattern));
    }

    /**
     * Adds a source with an offset reset policy.
     *
     * @deprecated Use {@link io.splashdam.streams.AutoOffsetReset}.
     */
    @Deprecated
    public Topology addSource(
            @Nullable AutoOffsetReset offsetReset,
            TimestampExtractor timestampExtractor,
            String name,
            Pattern topicPattern) {
        return addSource(io.splashdam.streams.AutoOffsetReset.of(offsetReset), timestampExtractor, name, topicPattern);
    }

    /** Adds a source that reads the topics whose names match a pattern. */
    public Topology addSource(
            String name,
            @Nullable Deserializer<?> keyDeserializer,
            @Nullable Deserializer<?> valueDeserializer,
            Pattern topicPattern) {
        return source(name, null, null, keyDeserializer, valueDeserializer, checked(topicPattern));
    }

    /** Adds a source that reads the topics whose names match a pattern. */
    public Topology addSource(
            io.splashdam.streams.@Nullable AutoOffsetReset offsetReset,
            String name,
            @Nullable Deserializer<?> keyDeserializer,
            @Nullable Deserializer<?> valueDeserializer,
            Pattern topicPattern) {
        return source(name, offsetReset, null, keyDeserializer, valueDeserializer, checked(topicPattern));
    }

    /**
     * Adds a source with an offset reset policy.
     *
     * @deprecated Use {@link io.splashdam.streams.AutoOffsetReset}.
     */
    @Deprecated
    public Topology addSource(
            @Nullable AutoOffsetReset offsetReset,
            String name,
            @Nullable Deserializer<?> keyDeserializer,
            @Nullable Deserializer<?> valueDeserializer,
            Pattern topicPattern) {
        return addSource(
                io.splashdam.streams.AutoOffsetReset.of(offsetReset),
                name,
                keyDeserializer,
                valueDeserializer,
                topicPattern);
    }

    /** Adds a source that reads the topics whose names match a pattern. */
    public Topology addSource(
            io.splashdam.streams.@Nullable AutoOffsetReset offsetReset,
            String name,
            @Nullable TimestampExtractor timestampExtractor,
            @Nullable Deserializer<?> keyDeserializer,
            @Nullable Deserializer<?> valueDeserializer,
            Pattern topicPattern) {
        return source(name, offsetReset, timestampExtractor, keyDeserializer, valueDeserializer, checked(topicPattern));
    }

    /**
     * Adds a source with an offset reset policy.
     *
     * @deprecated Use {@link io.splashdam.streams.AutoOffsetReset}.
     */
    @Deprecated
    public Topology addSource(
            @Nullable AutoOffsetReset offsetReset,
            String name,
            @Nullable TimestampExtractor timestampExtractor,
            @Nullable Deserializer<?> keyDeserializer,
            @Nullable Deserializer<?> valueDeserializer,
            Pattern topicPattern) {
        return addSource(
                io.splashdam.streams.AutoOffsetReset.of(offsetReset),
                name,
                timestampExtractor,
                keyDeserializer,
                valueDeserializer,
                topicPattern);
    }

    private Topology source(
            String name,
            io.splashdam.streams.@Nullable AutoOffsetReset offsetReset,
            @Nullable TimestampExtractor timestampExtractor,
            @Nullable Deserializer<?> keyDeserializer,
            @Nullable Deserializer<?> valueDeserializer,
            @Nullable Pattern topicPattern,
            String... topics) {
        graph.add(new SourceNode(
                name,
                List.of(topics),
                topicPattern,
                reading(keyDeserializer),
                reading(valueDeserializer),
                OffsetReset.of(offsetReset),
                UserChoices.times(timestampExtractor),
                null));
        return this;
    }

    private static Pattern checked(Pattern topicPattern) {
        return Objects.requireNonNull(topicPattern, "topicPattern cannot be null");
    }

    private static @Nullable Serde<?> reading(@Nullable Deserializer<?> deserializer) {
        return deserializer == null ? null : Codecs.sides(null, deserializer);
    }

    /** Adds a processor and the stores that its supplier provides. */
    public <KIn, VIn, KOut, VOut> Topology addProcessor(
            String name, ProcessorSupplier<KIn, VIn, KOut, VOut> supplier, String... parentNames) {
        Arguments.checkSupplier(supplier, "processorSupplier");
        var wrapped = graph.wrapping().wrap(name, supplier);
        graph.add(new ProcessorNode(name, List.of(parentNames), ProcessorOperator.of(wrapped), List.of()));
        BuiltInStoreBuilder.storesOf(wrapped).forEach(store -> addStateStore(store, name));
        return this;
    }

    /** Adds a sink that writes to a topic, which must exist. */
    public Topology addSink(String name, String topic, String... parentNames) {
        return sink(name, topic, null, null, null, null, parentNames);
    }

    /** Adds a sink that writes to a topic, which must exist. */
    public <K, V> Topology addSink(
            String name, String topic, StreamPartitioner<? super K, ? super V> partitioner, String... parentNames) {
        return sink(name, topic, null, null, null, partitioner, parentNames);
    }

    /** Adds a sink that writes to a topic, which must exist. */
    public <K, V> Topology addSink(
            String name,
            String topic,
            @Nullable Serializer<K> keySerializer,
            @Nullable Serializer<V> valueSerializer,
            String... parentNames) {
        return sink(name, topic, null, keySerializer, valueSerializer, null, parentNames);
    }

    /** Adds a sink that writes to a topic, which must exist. */
    public <K, V> Topology addSink(
            String name,
            String topic,
            @Nullable Serializer<K> keySerializer,
            @Nullable Serializer<V> valueSerializer,
            @Nullable StreamPartitioner<? super K, ? super V> partitioner,
            String... parentNames) {
        return sink(name, topic, null, keySerializer, valueSerializer, partitioner, parentNames);
    }

    /** Adds a sink that writes each record to the topic that the extractor returns, which must exist. */
    public <K, V> Topology addSink(
            String name, TopicNameExtractor<? super K, ? super V> topicExtractor, String... parentNames) {
        return sink(name, "", UserChoices.topics(topicExtractor), null, null, null, parentNames);
    }

    /** Adds a sink that writes each record to the topic that the extractor returns, which must exist. */
    public <K, V> Topology addSink(
            String name,
            TopicNameExtractor<? super K, ? super V> topicExtractor,
            StreamPartitioner<? super K, ? super V> partitioner,
            String... parentNames) {
        return sink(name, "", UserChoices.topics(topicExtractor), null, null, partitioner, parentNames);
    }

    /** Adds a sink that writes each record to the topic that the extractor returns, which must exist. */
    public <K, V> Topology addSink(
            String name,
            TopicNameExtractor<? super K, ? super V> topicExtractor,
            @Nullable Serializer<K> keySerializer,
            @Nullable Serializer<V> valueSerializer,
            String... parentNames) {
        return sink(name, "", UserChoices.topics(topicExtractor), keySerializer, valueSerializer, null, parentNames);
    }

    /** Adds a sink that writes each record to the topic that the extractor returns, which must exist. */
    public <K, V> Topology addSink(
            String name,
            TopicNameExtractor<? super K, ? super V> topicExtractor,
            @Nullable Serializer<K> keySerializer,
            @Nullable Serializer<V> valueSerializer,
            @Nullable StreamPartitioner<? super K, ? super V> partitioner,
            String... parentNames) {
        return sink(
                name, "", UserChoices.topics(topicExtractor), keySerializer, valueSerializer, partitioner, parentNames);
    }

    private Topology sink(
            String name,
            String topic,
            @Nullable SinkTopicExtractor topics,
            @Nullable Serializer<?> keySerializer,
            @Nullable Serializer<?> valueSerializer,
            @Nullable StreamPartitioner<?, ?> partitioner,
            String... parentNames) {
        Objects.requireNonNull(topic, "topic cannot be null");
        Serde<?> keys = keySerializer == null ? null : Codecs.sides(keySerializer, null);
        graph.add(new SinkNode(
                name,
                List.of(parentNames),
                topic,
                keys,
                valueSerializer == null ? null : Codecs.sides(valueSerializer, null),
                UserChoices.partitions(partitioner, keys),
                topics));
        return this;
    }

    /** Adds a store and connects it to processors. */
    public Topology addStateStore(StoreBuilder<?> storeBuilder, String @Nullable ... processorNames) {
        graph.addStore(storeBuilder);
        return processorNames == null ? this : connect(storeBuilder.name(), processorNames);
    }

    private Topology connect(String store, String... processorNames) {
        for (String processor : processorNames) {
            graph.builder().connect(Objects.requireNonNull(processor, "processor cannot be null"), store);
        }
        return this;
    }

    /** Adds a global store, which a processor fills from all partitions of a topic. It must not forward records. */
    public <KIn, VIn> Topology addGlobalStore(
            StoreBuilder<?> storeBuilder,
            String sourceName,
            @Nullable Deserializer<KIn> keyDeserializer,
            @Nullable Deserializer<VIn> valueDeserializer,
            String topic,
            String processorName,
            ProcessorSupplier<KIn, VIn, Void, Void> stateUpdateSupplier) {
        return addGlobalStore(
                storeBuilder,
                sourceName,
                null,
                keyDeserializer,
                valueDeserializer,
                topic,
                processorName,
                stateUpdateSupplier);
    }

    /** Adds a global store whose source has a timestamp extractor. */
    public <KIn, VIn> Topology addGlobalStore(
            StoreBuilder<?> storeBuilder,
            String sourceName,
            @Nullable TimestampExtractor timestampExtractor,
            @Nullable Deserializer<KIn> keyDeserializer,
            @Nullable Deserializer<VIn> valueDeserializer,
            String topic,
            String processorName,
            ProcessorSupplier<KIn, VIn, Void, Void> stateUpdateSupplier) {
        Objects.requireNonNull(sourceName, "name cannot be null");
        Objects.requireNonNull(topic, "topic cannot be null");
        Objects.requireNonNull(processorName, "name cannot be null");
        Arguments.checkSupplier(stateUpdateSupplier, "stateUpdateSupplier");
        graph.addGlobal(
                storeBuilder,
                new SourceNode(
                        sourceName,
                        List.of(topic),
                        reading(keyDeserializer),
                        reading(valueDeserializer),
                        null,
                        UserChoices.times(timestampExtractor)),
                processorName,
                ProcessorOperator.of(stateUpdateSupplier));
        return this;
    }

    /**
     * Adds a store that a processor fills from a topic, with one partition for each task. Other processors should only
     * read it. It is restored from its own changelog.
     */
    public <KIn, VIn> Topology addReadOnlyStateStore(
            StoreBuilder<?> storeBuilder,
            String sourceName,
            @Nullable Deserializer<KIn> keyDeserializer,
            @Nullable Deserializer<VIn> valueDeserializer,
            String topic,
            String processorName,
            ProcessorSupplier<KIn, VIn, Void, Void> stateUpdateSupplier) {
        return addReadOnlyStateStore(
                storeBuilder,
                sourceName,
                null,
                keyDeserializer,
                valueDeserializer,
                topic,
                processorName,
                stateUpdateSupplier);
    }

    /** Adds a read-only store whose source has a timestamp extractor. */
    public <KIn, VIn> Topology addReadOnlyStateStore(
            StoreBuilder<?> storeBuilder,
            String sourceName,
            @Nullable TimestampExtractor timestampExtractor,
            @Nullable Deserializer<KIn> keyDeserializer,
            @Nullable Deserializer<VIn> valueDeserializer,
            String topic,
            String processorName,
            ProcessorSupplier<KIn, VIn, Void, Void> stateUpdateSupplier) {
        Objects.requireNonNull(storeBuilder, "storeBuilder cannot be null");
        source(
                sourceName,
                io.splashdam.streams.AutoOffsetReset.earliest(),
                timestampExtractor,
                keyDeserializer,
                valueDeserializer,
                null,
                topic);
        if (!(Objects.requireNonNull(storeBuilder, "storeBuilder cannot be null") instanceof BuiltInStoreBuilder)) {
            // Such a store may not log its changes, and would be empty after a restart.
            throw new TopologyException(
                    "the read-only store " + storeBuilder.name()
                            + " has a builder of the application, but such a store is not restored from its topic; use a builder of the class Stores, which accepts a supplier of the application");
        }
        addProcessor(processorName, stateUpdateSupplier, sourceName);
        return addStateStore(storeBuilder.withLoggingEnabled(Map.of()), processorName);
    }

    /** Connects a processor to stores that have been added. */
    public Topology connectProcessorAndStateStores(String processorName, String... stateStoreNames) {
        Objects.requireNonNull(processorName, "processorName cannot be null");
        if (stateStoreNames.length == 0) {
            throw new TopologyException("no stores are named for processor " + processorName + "; name at least one");
        }
        for (String store : stateStoreNames) {
            graph.builder().connect(processorName, store);
        }
        return this;
    }

    /** Returns a description of the graph. Its text has the format of Kafka Streams, which existing viewers can read. */
    public TopologyDescription describe() {
        return processors.describe();
    }

    @Override
    public String toString() {
        return describe().toString();
    }

    /** Returns the internal side of this object, for Splashdam's own modules. The result is not part of the public API. */
    public <T> T unwrap(Class<T> type) {
        return type.cast(type.isInstance(graph) ? graph : processors);
    }
}
