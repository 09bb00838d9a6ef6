package io.splashdam.streams;

import io.splashdam.engine.dsl.Graph;
import io.splashdam.engine.dsl.UserChoices;
import io.splashdam.engine.processor.ProcessorOperator;
import io.splashdam.engine.topology.ProcessorNode;
import io.splashdam.engine.topology.SinkNode;
import io.splashdam.engine.topology.SinkTopicExtractor;
import io.splashdam.engine.topology.SourceNode;
import io.splashdam.state.serde.Deserializer;
import io.splashdam.state.serde.Serde;
import io.splashdam.state.serde.Serdes;
import io.splashdam.state.serde.Serializer;
import io.splashdam.streams.processor.StreamPartitioner;
import io.splashdam.streams.processor.TimestampExtractor;
import io.splashdam.streams.processor.TopicNameExtractor;
import io.splashdam.streams.processor.api.ProcessorSupplier;
import io.splashdam.streams.state.StoreBuilder;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A topology that grows node by node, from nothing or from what a {@link StreamsBuilder} has built.
 *
 * <pre>{@code
 * Topology topology = new Topology()
 *         .addSource("orders", Serdes.String().deserializer(), orders.deserializer(), "orders-topic")
 *         .addProcessor("dedup", Dedup::new, "orders")
 *         .addStateStore(Stores.keyValueStoreBuilder(Stores.persistentKeyValueStore("seen"), Serdes.String(), Serdes.Long()), "dedup")
 *         .addSink("out", "once-topic", Serdes.String().serializer(), orders.serializer(), "dedup");
 * }</pre>
 *
 * Where no serializer is named, the application's default counts. Every call may throw a
 * {@link io.splashdam.streams.errors.TopologyException}. Owned by the thread that builds; who runs it takes it as it is then.
 */
public final class Topology extends io.splashdam.engine.topology.ProcessorTopology {
    private final Graph graph;

    public Topology() {
        this(new Graph());
    }

    Topology(Graph graph) {
        super(graph.builder()::graph);
        this.graph = graph;
    }

    public Topology addSource(String name, String... topics) {
        return source(name, null, null, null, null, null, topics);
    }

    public Topology addSource(AutoOffsetReset offsetReset, String name, String... topics) {
        return source(name, offsetReset, null, null, null, null, topics);
    }

    public Topology addSource(TimestampExtractor timestampExtractor, String name, String... topics) {
        return source(name, null, timestampExtractor, null, null, null, topics);
    }

    public Topology addSource(
            AutoOffsetReset offsetReset, TimestampExtractor timestampExtractor, String name, String... topics) {
        return source(name, offsetReset, timestampExtractor, null, null, null, topics);
    }

    public Topology addSource(
            String name,
            @Nullable Deserializer<?> keyDeserializer,
            @Nullable Deserializer<?> valueDeserializer,
            String... topics) {
        return source(name, null, null, keyDeserializer, valueDeserializer, null, topics);
    }

    public Topology addSource(
            @Nullable AutoOffsetReset offsetReset,
            String name,
            @Nullable Deserializer<?> keyDeserializer,
            @Nullable Deserializer<?> valueDeserializer,
            String... topics) {
        return source(name, offsetReset, null, keyDeserializer, valueDeserializer, null, topics);
    }

    public Topology addSource(
            @Nullable AutoOffsetReset offsetReset,
            String name,
            @Nullable TimestampExtractor timestampExtractor,
            @Nullable Deserializer<?> keyDeserializer,
            @Nullable Deserializer<?> valueDeserializer,
            String... topics) {
        return source(name, offsetReset, timestampExtractor, keyDeserializer, valueDeserializer, null, topics);
    }

    /** Reads all topics whose names match. */
    public Topology addSource(String name, Pattern topicPattern) {
        return source(name, null, null, null, null, topicPattern);
    }

    public Topology addSource(AutoOffsetReset offsetReset, String name, Pattern topicPattern) {
        return source(name, offsetReset, null, null, null, topicPattern);
    }

    public Topology addSource(TimestampExtractor timestampExtractor, String name, Pattern topicPattern) {
        return source(name, null, timestampExtractor, null, null, topicPattern);
    }

    public Topology addSource(
            AutoOffsetReset offsetReset, TimestampExtractor timestampExtractor, String name, Pattern topicPattern) {
        return source(name, offsetReset, timestampExtractor, null, null, topicPattern);
    }

    public Topology addSource(
            String name,
            @Nullable Deserializer<?> keyDeserializer,
            @Nullable Deserializer<?> valueDeserializer,
            Pattern topicPattern) {
        return source(name, null, null, keyDeserializer, valueDeserializer, topicPattern);
    }

    public Topology addSource(
            @Nullable AutoOffsetReset offsetReset,
            String name,
            @Nullable Deserializer<?> keyDeserializer,
            @Nullable Deserializer<?> valueDeserializer,
            Pattern topicPattern) {
        return source(name, offsetReset, null, keyDeserializer, valueDeserializer, topicPattern);
    }

    public Topology addSource(
            @Nullable AutoOffsetReset offsetReset,
            String name,
            @Nullable TimestampExtractor timestampExtractor,
            @Nullable Deserializer<?> keyDeserializer,
            @Nullable Deserializer<?> valueDeserializer,
            Pattern topicPattern) {
        return source(name, offsetReset, timestampExtractor, keyDeserializer, valueDeserializer, topicPattern);
    }

    private Topology source(
            String name,
            @Nullable AutoOffsetReset offsetReset,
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
                offsetReset == null ? null : offsetReset.reset(),
                UserChoices.times(timestampExtractor),
                null));
        return this;
    }

    private static @Nullable Serde<?> reading(@Nullable Deserializer<?> deserializer) {
        return deserializer == null ? null : Serdes.reading(deserializer);
    }

    /** Adds a processor, and the stores that come with it. */
    public <KIn, VIn, KOut, VOut> Topology addProcessor(
            String name, ProcessorSupplier<KIn, VIn, KOut, VOut> supplier, String... parentNames) {
        graph.add(new ProcessorNode(name, List.of(parentNames), ProcessorOperator.of(supplier), List.of()));
        supplier.stores().forEach(store -> addStateStore(store, name));
        return this;
    }

    /** Writes a topic, which must exist. */
    public Topology addSink(String name, String topic, String... parentNames) {
        return sink(name, topic, null, null, null, null, parentNames);
    }

    public <K, V> Topology addSink(
            String name, String topic, StreamPartitioner<? super K, ? super V> partitioner, String... parentNames) {
        return sink(name, topic, null, null, null, partitioner, parentNames);
    }

    public <K, V> Topology addSink(
            String name,
            String topic,
            @Nullable Serializer<K> keySerializer,
            @Nullable Serializer<V> valueSerializer,
            String... parentNames) {
        return sink(name, topic, null, keySerializer, valueSerializer, null, parentNames);
    }

    public <K, V> Topology addSink(
            String name,
            String topic,
            @Nullable Serializer<K> keySerializer,
            @Nullable Serializer<V> valueSerializer,
            @Nullable StreamPartitioner<? super K, ? super V> partitioner,
            String... parentNames) {
        return sink(name, topic, null, keySerializer, valueSerializer, partitioner, parentNames);
    }

    /** Writes the topic that the extractor names for each record, which must exist. */
    public <K, V> Topology addSink(String name, TopicNameExtractor<K, V> topicExtractor, String... parentNames) {
        return sink(name, "", UserChoices.topics(topicExtractor), null, null, null, parentNames);
    }

    public <K, V> Topology addSink(
            String name,
            TopicNameExtractor<K, V> topicExtractor,
            StreamPartitioner<? super K, ? super V> partitioner,
            String... parentNames) {
        return sink(name, "", UserChoices.topics(topicExtractor), null, null, partitioner, parentNames);
    }

    public <K, V> Topology addSink(
            String name,
            TopicNameExtractor<K, V> topicExtractor,
            @Nullable Serializer<K> keySerializer,
            @Nullable Serializer<V> valueSerializer,
            String... parentNames) {
        return sink(name, "", UserChoices.topics(topicExtractor), keySerializer, valueSerializer, null, parentNames);
    }

    public <K, V> Topology addSink(
            String name,
            TopicNameExtractor<K, V> topicExtractor,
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
        Serde<?> keys = keySerializer == null ? null : Serdes.writing(keySerializer);
        graph.add(new SinkNode(
                name,
                List.of(parentNames),
                topic,
                keys,
                valueSerializer == null ? null : Serdes.writing(valueSerializer),
                UserChoices.partitions(partitioner, keys),
                topics));
        return this;
    }

    /** Adds a store and lets processors use it. */
    public Topology addStateStore(StoreBuilder<?> storeBuilder, String... processorNames) {
        graph.addStore(storeBuilder);
        return connect(storeBuilder.name(), processorNames);
    }

    private Topology connect(String store, String... processorNames) {
        for (String processor : processorNames) {
            graph.builder().connect(processor, store);
        }
        return this;
    }

    /** Adds a store that a processor fills from all partitions of a topic, and that every processor may ask. It must not forward. */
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

    /** The same, with records whose times an extractor says. */
    public <KIn, VIn> Topology addGlobalStore(
            StoreBuilder<?> storeBuilder,
            String sourceName,
            @Nullable TimestampExtractor timestampExtractor,
            @Nullable Deserializer<KIn> keyDeserializer,
            @Nullable Deserializer<VIn> valueDeserializer,
            String topic,
            String processorName,
            ProcessorSupplier<KIn, VIn, Void, Void> stateUpdateSupplier) {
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
     * Adds a store that a processor fills from a topic, a partition per task, and that other processors may ask but not write. It is restored
     * from a changelog of its own, and holds what the processor has put.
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

    /** The same, with records whose times an extractor says. */
    public <KIn, VIn> Topology addReadOnlyStateStore(
            StoreBuilder<?> storeBuilder,
            String sourceName,
            @Nullable TimestampExtractor timestampExtractor,
            @Nullable Deserializer<KIn> keyDeserializer,
            @Nullable Deserializer<VIn> valueDeserializer,
            String topic,
            String processorName,
            ProcessorSupplier<KIn, VIn, Void, Void> stateUpdateSupplier) {
        source(
                sourceName,
                AutoOffsetReset.earliest(),
                timestampExtractor,
                keyDeserializer,
                valueDeserializer,
                null,
                topic);
        addProcessor(processorName, stateUpdateSupplier, sourceName);
        return addStateStore(storeBuilder.withLoggingEnabled(Map.of()), processorName);
    }

    /** Lets a processor use stores that others have, too. */
    public Topology connectProcessorAndStateStores(String processorName, String... stateStoreNames) {
        for (String store : stateStoreNames) {
            graph.builder().connect(processorName, store);
        }
        return this;
    }
}
