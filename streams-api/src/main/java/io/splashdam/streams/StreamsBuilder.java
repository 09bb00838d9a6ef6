package io.splashdam.streams;

import io.splashdam.state.StoreShape;
import io.splashdam.state.StoreSpec;
import io.splashdam.state.ValueLayout;
import io.splashdam.streams.engine.dsl.DslGlobalTable;
import io.splashdam.streams.engine.dsl.DslStream;
import io.splashdam.streams.engine.dsl.GeneratedNames;
import io.splashdam.streams.engine.dsl.Graph;
import io.splashdam.streams.engine.dsl.MaterializedStores;
import io.splashdam.streams.engine.dsl.StoredTable;
import io.splashdam.streams.engine.dsl.UserChoices;
import io.splashdam.streams.engine.operator.OperatorFactory;
import io.splashdam.streams.engine.operator.table.AggregateStore;
import io.splashdam.streams.engine.operator.table.TableRequirements;
import io.splashdam.streams.engine.operator.table.TableSource;
import io.splashdam.streams.engine.processor.ProcessorOperator;
import io.splashdam.streams.engine.stores.AddedStore;
import io.splashdam.streams.engine.topology.KeyRoute;
import io.splashdam.streams.engine.topology.OffsetReset;
import io.splashdam.streams.engine.topology.ProcessorNode;
import io.splashdam.streams.engine.topology.Profile;
import io.splashdam.streams.engine.topology.SourceNode;
import io.splashdam.streams.engine.topology.StoreSerdes;
import io.splashdam.streams.errors.TopologyException;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.GlobalKTable;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.internals.Arguments;
import io.splashdam.streams.processor.api.ProcessorSupplier;
import io.splashdam.streams.state.StoreBuilder;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/**
 * Builds a topology with the operators of the DSL.
 *
 * <pre>{@code
 * StreamsBuilder builder = new StreamsBuilder();
 * builder.stream("lines", Consumed.with(Serdes.String(), Serdes.String()))
 *        .flatMapValues(line -> List.of(line.split(" ")))
 *        .groupBy((key, word) -> word, Grouped.with(Serdes.String(), Serdes.String()))
 *        .count(Materialized.as("counts"))
 *        .toStream()
 *        .to("counts", Produced.with(Serdes.String(), Serdes.Long()));
 * Topology topology = builder.build();
 * }</pre>
 *
 * <p>Not thread-safe. {@link #build} throws a {@link TopologyException} if names, topics or stores conflict.
 */
public class StreamsBuilder {
    /** The topology that is being built. */
    protected final Topology topology;

    private final Graph graph;

    /** Creates a builder. */
    public StreamsBuilder() {
        topology = new Topology();
        graph = topology.dslGraph();
        graph.builder().defer();
    }

    /** Creates a builder with settings. */
    // As in Kafka Streams, a subclass may provide the topology.
    @SuppressWarnings("this-escape")
    public StreamsBuilder(TopologyConfig config) {
        topology = newTopology(config);
        graph = topology.dslGraph();
        graph.builder().defer();
        if (TopologyConfig.InternalConfig.getBoolean(
                config.originals(), TopologyConfig.InternalConfig.ENABLE_PROCESS_PROCESSVALUE_FIX, false)) {
            graph.countProcessorsAsChanges();
        }
    }

    /** Creates the empty topology. Called by the constructor. */
    protected Topology newTopology(TopologyConfig config) {
        return new Topology(config);
    }

    /**
     * Declares the classes of keys and values, so that only inputs need serdes: {@code new
     * StreamsBuilder().withTypes(Order.class, Total.class)}. The declaration replaces {@code default.key.serde} and
     * {@code default.value.serde}. Kafka Streams does not have this method.
     *
     * <p>A class also declares its nested records, enums and data classes, its permitted subclasses, and the types of
     * its fields. Strings, numbers, instants, dates, lists, sets and maps are always declared. Storing any other class
     * stops the application. Output topics get the formats of {@link Consumed#of(Class, Class)}. A store that
     * already has data must keep its serdes, unless they are those of strings.
     *
     * <p>A value behaves after a store or a repartitioning as it did before, or its first write stops the application
     * and names the field. To store a collection with your own comparator, keep that comparator in a {@code static
     * final} field of a declared class.
     *
     * <p>A store keeps these contents of a field. A value that plain JSON cannot represent is several times slower to write.
     *
     * <ul>
     *   <li>Lists, deques, and sets and maps in the order of insertion. They are still mutable when they are read.
     *   <li>A {@code TreeSet}, {@code TreeMap}, {@code PriorityQueue}, {@code EnumSet} or {@code EnumMap}. Its comparator may be
     *       the natural order, {@code CASE_INSENSITIVE_ORDER}, such a static field, or the reverse of one of these.
     *   <li>A subclass, a {@code Long} in a field of the type {@code Object}, and a map whose keys are records, if the classes are declared.
     *   <li>What Jackson leaves out or changes, for example with {@code @JsonIgnore} or a getter.
     * </ul>
     *
     * <p>A {@code BitSet}, a subclass of a collection, or another class with unreadable fields is refused, unless its JSON
     * loses nothing. A key with a comparator or an ignored component is refused.
     *
     * <p>Splashdam does not check the values of output topics, or those that your own mapper or another serde writes. A
     * {@code transient} field is not stored, and half of a surrogate pair can become a {@code ?}. A key keeps only what {@code equals}
     * compares, except that {@code 7.5} and {@code 7.50} are one {@code BigDecimal} key.
     *
     * @throws IllegalStateException if the builder already has a declaration, a stream or a table
     */
    public StreamsBuilder withTypes(Class<?>... types) {
        graph.declare(List.of(types));
        return this;
    }

    /** Reads a topic as a stream. It uses the application's default serdes. */
    public <K, V> KStream<K, V> stream(String topic) {
        return stream(List.of(topic));
    }

    /** Reads a topic as a stream. */
    public <K, V> KStream<K, V> stream(String topic, Consumed<K, V> consumed) {
        return stream(List.of(topic), consumed);
    }

    /**
     * Reads several topics as one stream, without an order between them. If the same topics are read again, both
     * streams share the source, with the serdes and the timestamp extractor of the first. It uses the application's
     * default serdes.
     */
    public <K, V> KStream<K, V> stream(Collection<String> topics) {
        return stream(topics, Consumed.with(null, null));
    }

    /**
     * Reads several topics as one stream, without an order between them. If the same topics are read again, both
     * streams share the source, with the serdes and the timestamp extractor of the first.
     */
    public <K, V> KStream<K, V> stream(Collection<String> topics, Consumed<K, V> consumed) {
        Objects.requireNonNull(topics, "topics can't be null");
        Objects.requireNonNull(consumed, "consumed can't be null");
        String name = graph.streamSource(topics, consumed);
        return new DslStream<>(graph, name, consumed.keySerde(), consumed.valueSerde(), false);
    }

    /**
     * Reads the topics whose names match a pattern. New topics are found only by instances that share their tasks on a cluster. It uses the application's default
     * serdes.
     */
    public <K, V> KStream<K, V> stream(Pattern topicPattern) {
        return stream(topicPattern, Consumed.with(null, null));
    }

    /** Reads the topics whose names match a pattern. */
    public <K, V> KStream<K, V> stream(Pattern topicPattern, Consumed<K, V> consumed) {
        Objects.requireNonNull(topicPattern, "topicPattern can't be null");
        Objects.requireNonNull(consumed, "consumed can't be null");
        String name = graph.streamSource(topicPattern, consumed);
        return new DslStream<>(graph, name, consumed.keySerde(), consumed.valueSerde(), false);
    }

    /**
     * Reads a topic as a table, which holds the latest value of each key. It uses the application's default serdes.
     */
    public <K, V> KTable<K, V> table(String topic) {
        return table(topic, Consumed.with(null, null));
    }

    /** Reads a topic as a table, which holds the latest value of each key. */
    public <K, V> KTable<K, V> table(String topic, Consumed<K, V> consumed) {
        Objects.requireNonNull(consumed, "consumed can't be null");
        return table(topic, consumed, Materialized.with(consumed.keySerde(), consumed.valueSerde()));
    }

    /**
     * Reads a topic as a table, which holds the latest value of each key. It can be queried under the name of its
     * store.
     */
    public <K, V> KTable<K, V> table(String topic, Materialized<K, V, ?> materialized) {
        Objects.requireNonNull(materialized, "materialized can't be null");
        return table(topic, Consumed.with(materialized.keySerde(), materialized.valueSerde()), materialized);
    }

    /**
     * Reads a topic as a table, which holds the latest value of each key. It can be queried under the name of its
     * store.
     */
    public <K, V> KTable<K, V> table(String topic, Consumed<K, V> consumed, Materialized<K, V, ?> materialized) {
        Objects.requireNonNull(topic, "topic can't be null");
        Objects.requireNonNull(consumed, "consumed can't be null");
        Objects.requireNonNull(materialized, "materialized can't be null");
        Serde<K> keys = serdeOfTable(consumed.keySerde(), materialized.keySerde());
        Serde<V> values = serdeOfTable(consumed.valueSerde(), materialized.valueSerde());
        graph.expectSerdes(topic, keys, values);
        expectNoWatermarks(topic, consumed);
        String store = graph.storeName(materialized.named(), topic + "-");
        String source = graph.name(consumed.named(), "-source", "KSTREAM-SOURCE-");
        String name = graph.name(consumed.named(), "KTABLE-SOURCE-");
        graph.add(new SourceNode(
                        source,
                        List.of(topic),
                        keys,
                        values,
                        OffsetReset.of(consumed.resetPolicy()),
                        UserChoices.times(consumed.timestampExtractor()))
                .withRoute(KeyRoute.Direct.of(consumed)));
        // The input has neither the deletions of expired rows, nor the extracted times and the clock of a history.
        StoreShape shape = materialized.unwrap(StoreShape.class);
        boolean hasClock = shape.kind() == StoreShape.Kind.VERSIONED && !Profile.isKafkaStreams();
        if (!shape.isExpiring() && !hasClock) {
            graph.addTopicOfTable(store, topic);
        }
        return graph.sourceTable(
                name, source, StoredTable.of(store, materialized, keys, values), materialized, keys, values);
    }

    /**
     * Reads a topic as a table of which every instance holds all partitions. It uses the application's default
     * serdes.
     */
    public <K, V> GlobalKTable<K, V> globalTable(String topic) {
        return globalTable(topic, Consumed.with(null, null));
    }

    /** Reads a topic as a table of which every instance holds all partitions. */
    public <K, V> GlobalKTable<K, V> globalTable(String topic, Consumed<K, V> consumed) {
        Objects.requireNonNull(consumed, "consumed can't be null");
        return globalTable(topic, consumed, Materialized.with(consumed.keySerde(), consumed.valueSerde()));
    }

    /**
     * Reads a topic as a table of which every instance holds all partitions. It can be queried under the name of its
     * store.
     */
    public <K, V> GlobalKTable<K, V> globalTable(String topic, Materialized<K, V, ?> materialized) {
        Objects.requireNonNull(materialized, "materialized can't be null");
        return globalTable(topic, Consumed.with(materialized.keySerde(), materialized.valueSerde()), materialized);
    }

    /**
     * Reads a topic as a table of which every instance holds all partitions. It can be queried under the name of its
     * store.
     */
    public <K, V> GlobalKTable<K, V> globalTable(
            String topic, Consumed<K, V> consumed, Materialized<K, V, ?> materialized) {
        Objects.requireNonNull(topic, "topic can't be null");
        Objects.requireNonNull(consumed, "consumed can't be null");
        Objects.requireNonNull(materialized, "materialized can't be null");
        if (materialized.unwrap(StoreShape.class).kind() == StoreShape.Kind.VERSIONED) {
            throw new TopologyException("A global table cannot have versions, but " + topic
                    + " is to be kept in a versioned store; take another store, or table()");
        }
        MaterializedStores.withoutTtl(
                materialized,
                "the global table of " + topic,
                "every instance would delete for itself: use table(), or write deletions to the topic");
        Serde<K> keys = serdeOfTable(consumed.keySerde(), materialized.keySerde());
        Serde<V> values = serdeOfTable(consumed.valueSerde(), materialized.valueSerde());
        String store = graph.storeName(materialized.named(), topic + "-");
        TableRequirements demand = new TableRequirements();
        demand.requireStore();
        addGlobal(
                MaterializedStores.withHeadersOfSupplier(
                                materialized, new StoreSpec(store, ValueLayout.TIMESTAMPED, false))
                        .withType(MaterializedStores.keyValueType(materialized, store)),
                new StoreSerdes(keys, values),
                topic,
                consumed.withKeySerde(keys).withValueSerde(values),
                TableSource.of(new AggregateStore(store, keys, values, false), demand));
        return new DslGlobalTable<>(store, materialized.named() != null);
    }

    /**
     * Adds a global store, which every processor can read. The given processor fills it from all partitions of a
     * topic, and must not forward records.
     */
    public <K, V> StreamsBuilder addGlobalStore(
            StoreBuilder<?> store,
            String topic,
            Consumed<K, V> consumed,
            ProcessorSupplier<K, V, Void, Void> supplier) {
        Objects.requireNonNull(store, "storeBuilder can't be null");
        Objects.requireNonNull(topic, "topic can't be null");
        Objects.requireNonNull(consumed, "consumed can't be null");
        Arguments.checkSupplier(supplier, "stateUpdateSupplier");
        addGlobal(
                AddedStore.of(store).spec().withLogging(false),
                AddedStore.of(store).serdes(),
                topic,
                consumed,
                ProcessorOperator.of(supplier));
        return this;
    }

    /** Kafka Streams ignores the serdes of {@code Materialized} beside a {@code Consumed}, even if that has none. */
    private static <T> @Nullable Serde<T> serdeOfTable(@Nullable Serde<T> consumed, @Nullable Serde<T> materialized) {
        return consumed != null || Profile.isKafkaStreams() ? consumed : materialized;
    }

    private static void expectNoWatermarks(String topic, Consumed<?, ?> consumed) {
        if (consumed.watermarks() != null) {
            throw new TopologyException("the table of " + topic + " is read with watermarks, but only streams have"
                    + " such; read it with stream(…, Consumed.withWatermarks(…)).toTable(), or without");
        }
    }

    private void addGlobal(
            StoreSpec store, StoreSerdes serdes, String topic, Consumed<?, ?> consumed, OperatorFactory operator) {
        graph.expectSerdes(topic, consumed.keySerde(), consumed.valueSerde());
        expectNoWatermarks(topic, consumed);
        String source = graph.name(consumed.named(), "-source", "KSTREAM-SOURCE-");
        String name = graph.name(consumed.named(), "KTABLE-SOURCE-");
        graph.builder()
                .addGlobal(
                        store,
                        serdes,
                        new SourceNode(
                                source,
                                List.of(topic),
                                consumed.keySerde(),
                                consumed.valueSerde(),
                                null,
                                UserChoices.times(consumed.timestampExtractor())),
                        new ProcessorNode(name, List.of(source), operator, List.of(store.name())));
    }

    /** Adds a store, which processors can then be connected to by its name. */
    public StreamsBuilder addStateStore(StoreBuilder<?> store) {
        Objects.requireNonNull(store, "builder can't be null");
        graph.addStore(store);
        return this;
    }

    /**
     * Returns the topology like {@link #build()}, with the optimizations that {@code topology.optimization} lists. They
     * change the names of internal topics as they do in Kafka Streams.
     *
     * @param settings may be null
     */
    public Topology build(@Nullable Properties settings) {
        Object chosen = settings == null ? null : settings.get(StreamsConfig.TOPOLOGY_OPTIMIZATION_CONFIG);
        topology.optimize(chosen == null ? Set.of() : StreamsConfig.verifyTopologyOptimizationConfigs((String) chosen));
        if (topology.requiresExplicitNames()) {
            GeneratedNames.expectNone(topology.processors().immutableCopy());
        }
        return topology;
    }

    /**
     * Returns the topology, to which further nodes can be added.
     *
     * @throws TopologyException if the topology is invalid, or lacks names that {@code ensure.explicit.internal.resource.naming}
     *     requires
     */
    public Topology build() {
        return build(null);
    }
}
