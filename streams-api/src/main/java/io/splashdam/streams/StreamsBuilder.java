package io.splashdam.streams;

import io.splashdam.engine.dsl.GlobalKTable;
import io.splashdam.engine.dsl.Graph;
import io.splashdam.engine.dsl.KStream;
import io.splashdam.engine.dsl.KTable;
import io.splashdam.engine.dsl.StoredTable;
import io.splashdam.engine.dsl.UserChoices;
import io.splashdam.engine.operator.OperatorFactory;
import io.splashdam.engine.operator.table.AggregateStore;
import io.splashdam.engine.operator.table.TableRequirements;
import io.splashdam.engine.operator.table.TableSource;
import io.splashdam.engine.processor.ProcessorOperator;
import io.splashdam.engine.topology.ConnectorRef;
import io.splashdam.engine.topology.ProcessorNode;
import io.splashdam.engine.topology.SourceNode;
import io.splashdam.engine.topology.StoreSerdes;
import io.splashdam.state.StoreShape;
import io.splashdam.state.StoreSpec;
import io.splashdam.state.ValueLayout;
import io.splashdam.state.serde.Serde;
import io.splashdam.streams.errors.TopologyException;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.processor.api.ProcessorSupplier;
import io.splashdam.streams.state.StoreBuilder;
import java.util.Collection;
import java.util.List;
import java.util.Properties;
import java.util.regex.Pattern;

/**
 * Begins a topology.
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
 * Owned by the thread that builds.
 */
public final class StreamsBuilder {
    private final Graph graph = new Graph();

    /** Reads a topic with the application's default serdes: {@code builder.stream("lines")}. */
    public <K, V> KStream<K, V> stream(String topic) {
        return stream(List.of(topic));
    }

    /** Reads a topic: {@code builder.stream("lines", Consumed.with(Serdes.String(), Serdes.String()))}. */
    public <K, V> KStream<K, V> stream(String topic, Consumed<K, V> consumed) {
        return stream(List.of(topic), consumed);
    }

    /** Reads what a connector brings in: {@code builder.stream(Sources.of("lines", FileTail.of(path)), Consumed.with(…))}. */
    public <K, V> KStream<K, V> stream(ConnectorRef source, Consumed<K, V> consumed) {
        if (!source.isSource()) {
            throw new TopologyException(source.topic() + " is a sink, and gives nothing to read");
        }
        graph.builder().add(source);
        return stream(source.topic(), consumed);
    }

    /** Reads several topics, without an order between them: {@code builder.stream(List.of("a", "b"))}. */
    public <K, V> KStream<K, V> stream(Collection<String> topics) {
        return stream(topics, Consumed.asUsual(null, null));
    }

    /**
     * Reads several topics, without an order between them. The same topics may be read again: that is one source, with the serdes and
     * the extractor of the first.
     *
     * @throws io.splashdam.streams.errors.TopologyException when a topic is read again with others, or with another reset policy
     */
    public <K, V> KStream<K, V> stream(Collection<String> topics, Consumed<K, V> consumed) {
        String name = graph.streamSource(topics, consumed);
        return new KStream<>(graph, name, consumed.keySerde(), consumed.valueSerde(), false);
    }

    /** Reads all topics whose names match: {@code builder.stream(Pattern.compile("orders-.*"))}. */
    public <K, V> KStream<K, V> stream(Pattern topicPattern) {
        return stream(topicPattern, Consumed.asUsual(null, null));
    }

    /** As {@link #stream(Pattern)}: {@code builder.stream(Pattern.compile("orders-.*"), Consumed.with(Serdes.String(), order))}. */
    public <K, V> KStream<K, V> stream(Pattern topicPattern, Consumed<K, V> consumed) {
        String name = graph.streamSource(topicPattern, consumed);
        return new KStream<>(graph, name, consumed.keySerde(), consumed.valueSerde(), false);
    }

    /** Reads a topic as a table, the last value per key, with the application's default serdes: {@code builder.table("users")}. */
    public <K, V> KTable<K, V> table(String topic) {
        return table(topic, Consumed.asUsual(null, null));
    }

    /** As {@link #table(String)}: {@code builder.table("users", Consumed.with(Serdes.String(), users))}. */
    public <K, V> KTable<K, V> table(String topic, Consumed<K, V> consumed) {
        return table(topic, consumed, Materialized.with(consumed.keySerde(), consumed.valueSerde()));
    }

    /** As {@link #table(String)}, in a store that can be asked by name: {@code builder.table("users", Materialized.as("users"))}. */
    public <K, V> KTable<K, V> table(String topic, Materialized<K, V, ?> materialized) {
        return table(topic, Consumed.asUsual(materialized.keySerde(), materialized.valueSerde()), materialized);
    }

    /** As {@link #table(String, Materialized)}. */
    public <K, V> KTable<K, V> table(String topic, Consumed<K, V> consumed, Materialized<K, V, ?> materialized) {
        Serde<K> keys = consumed.keySerde() != null ? consumed.keySerde() : materialized.keySerde();
        Serde<V> values = consumed.valueSerde() != null ? consumed.valueSerde() : materialized.valueSerde();
        expectNoWatermarks(topic, consumed);
        String store = graph.storeName(materialized.named(), topic + "-");
        String source = graph.name(consumed.named(), "-source", "KSTREAM-SOURCE-");
        String name = graph.name(consumed.named(), "KTABLE-SOURCE-");
        graph.add(new SourceNode(
                source,
                List.of(topic),
                keys,
                values,
                consumed.resetPolicy(),
                UserChoices.times(consumed.timestampExtractor())));
        return graph.sourceTable(
                name, source, StoredTable.of(store, materialized, keys, values), materialized, keys, values);
    }

    /** Reads a topic as a table of which the application holds all partitions: {@code builder.globalTable("cities")}. */
    public <K, V> GlobalKTable<K, V> globalTable(String topic) {
        return globalTable(topic, Consumed.asUsual(null, null));
    }

    /** As {@link #globalTable(String)}: {@code builder.globalTable("cities", Consumed.with(Serdes.String(), city))}. */
    public <K, V> GlobalKTable<K, V> globalTable(String topic, Consumed<K, V> consumed) {
        return globalTable(topic, consumed, Materialized.with(consumed.keySerde(), consumed.valueSerde()));
    }

    /** As {@link #globalTable(String)}, to be asked by name: {@code builder.globalTable("cities", Materialized.as("cities"))}. */
    public <K, V> GlobalKTable<K, V> globalTable(String topic, Materialized<K, V, ?> materialized) {
        return globalTable(topic, Consumed.asUsual(materialized.keySerde(), materialized.valueSerde()), materialized);
    }

    /** As {@link #globalTable(String, Materialized)}. */
    public <K, V> GlobalKTable<K, V> globalTable(
            String topic, Consumed<K, V> consumed, Materialized<K, V, ?> materialized) {
        if (materialized.shape().kind() == StoreShape.Kind.VERSIONED) {
            throw new TopologyException("A global table cannot have versions, but " + topic
                    + " is to be kept in a versioned store; take another store, or table()");
        }
        materialized.withoutTtl(
                "the global table of " + topic,
                "every instance would delete for itself: use table(), or write deletions to the topic");
        Serde<K> keys = consumed.keySerde() != null ? consumed.keySerde() : materialized.keySerde();
        Serde<V> values = consumed.valueSerde() != null ? consumed.valueSerde() : materialized.valueSerde();
        String store = graph.storeName(materialized.named(), topic + "-");
        TableRequirements demand = new TableRequirements();
        demand.requireStore();
        addGlobal(
                new StoreSpec(store, ValueLayout.TIMESTAMPED, false),
                new StoreSerdes(keys, values),
                topic,
                consumed.withSerdes(keys, values),
                TableSource.of(new AggregateStore(store, keys, values, false), demand));
        return new GlobalKTable<>(store, materialized.named() != null);
    }

    /**
     * Adds a store that a processor of the user's fills from all partitions of a topic, and that every processor may ask:
     * {@code builder.addGlobalStore(Stores.keyValueStoreBuilder(…), "cities", Consumed.with(…), FillCities::new)}. The processor must
     * not forward.
     */
    public <K, V> StreamsBuilder addGlobalStore(
            StoreBuilder<?> store, String topic, Consumed<K, V> consumed, ProcessorSupplier<K, V, ?, ?> supplier) {
        addGlobal(
                store.withLoggingDisabled().spec(),
                new StoreSerdes(store.keySerde(), store.valueSerde()),
                topic,
                consumed,
                ProcessorOperator.of(supplier));
        return this;
    }

    private static void expectNoWatermarks(String topic, Consumed<?, ?> consumed) {
        if (consumed.watermarks() != null) {
            throw new TopologyException("the table of " + topic + " is read with watermarks, but only streams have"
                    + " such; read it with stream(…, Consumed.withWatermarks(…)).toTable(), or without");
        }
    }

    private void addGlobal(
            StoreSpec store, StoreSerdes serdes, String topic, Consumed<?, ?> consumed, OperatorFactory operator) {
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

    /** Adds a store for processors, which name it: {@code builder.addStateStore(Stores.keyValueStoreBuilder(…))}. */
    public StreamsBuilder addStateStore(StoreBuilder<?> store) {
        graph.addStore(store);
        return this;
    }

    /** As {@link #build()}: what the settings can say about it ({@code topology.optimization}) needs no saying here. */
    public Topology build(Properties settings) {
        return build();
    }

    /**
     * What has been built, to which more may be added node by node.
     *
     * @throws io.splashdam.streams.errors.TopologyException when nothing is read
     */
    public Topology build() {
        graph.builder().build();
        return new Topology(graph);
    }
}
