package io.splashdam.engine.dsl;

import io.splashdam.engine.async.AsyncOperator;
import io.splashdam.engine.operator.Filter;
import io.splashdam.engine.operator.FlatMap;
import io.splashdam.engine.operator.FlatMapValues;
import io.splashdam.engine.operator.MapValues;
import io.splashdam.engine.operator.OperatorFactory;
import io.splashdam.engine.operator.PassThrough;
import io.splashdam.engine.operator.Peek;
import io.splashdam.engine.operator.SelectKey;
import io.splashdam.engine.processor.ProcessorOperator;
import io.splashdam.engine.topology.ConnectorRef;
import io.splashdam.engine.topology.ProcessorNode;
import io.splashdam.engine.topology.SinkNode;
import io.splashdam.engine.topology.SinkTopicExtractor;
import io.splashdam.state.serde.Serde;
import io.splashdam.streams.KeyValue;
import io.splashdam.streams.errors.TopologyException;
import io.splashdam.streams.kstream.Async;
import io.splashdam.streams.kstream.AsyncMapper;
import io.splashdam.streams.kstream.ForeachAction;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.KeyValueMapper;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Named;
import io.splashdam.streams.kstream.Predicate;
import io.splashdam.streams.kstream.Printed;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.Repartitioned;
import io.splashdam.streams.kstream.ValueMapper;
import io.splashdam.streams.kstream.ValueMapperWithKey;
import io.splashdam.streams.processor.TopicNameExtractor;
import io.splashdam.streams.processor.api.FixedKeyProcessorSupplier;
import io.splashdam.streams.processor.api.ProcessorSupplier;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A stream of records. Keys and values may be null where the topic has such; functions then get null.
 *
 * <p>Owned by the thread that builds.
 */
@SuppressWarnings("unchecked") // operators work on objects; the types are those that the user's own functions declare
public final class KStream<K, V> extends WithDelays<K, V> {
    public KStream(Graph graph, String node, @Nullable Serde<K> keySerde, @Nullable Serde<V> valueSerde, boolean hasNewKeys) {
        super(graph, node, keySerde, valueSerde, hasNewKeys);
    }

    /** Keeps the records for which the predicate holds: {@code s.filter((key, value) -> value > 10)}. */
    public KStream<K, V> filter(Predicate<? super K, ? super V> predicate) {
        return filter(predicate, null, true);
    }

    /** As {@link #filter(Predicate)}, named: {@code s.filter((k, v) -> v > 10, Named.as("large"))}. */
    public KStream<K, V> filter(Predicate<? super K, ? super V> predicate, Named named) {
        return filter(predicate, named, true);
    }

    /** Drops the records for which the predicate holds: {@code s.filterNot((key, value) -> value == null)}. */
    public KStream<K, V> filterNot(Predicate<? super K, ? super V> predicate) {
        return filter(predicate, null, false);
    }

    /** As {@link #filterNot(Predicate)}, named: {@code s.filterNot((k, v) -> v == null, Named.as("whole"))}. */
    public KStream<K, V> filterNot(Predicate<? super K, ? super V> predicate, Named named) {
        return filter(predicate, named, false);
    }

    private KStream<K, V> filter(Predicate<? super K, ? super V> predicate, @Nullable Named named, boolean kept) {
        Predicate<@Nullable Object, @Nullable Object> test =
                (Predicate<@Nullable Object, @Nullable Object>) (Predicate<?, ?>) predicate;
        String name = add(named, "KSTREAM-FILTER-", Filter.of(test::test, kept));
        return new KStream<>(graph, name, keySerde, valueSerde, hasNewKeys);
    }

    /** Gives each record a new key: {@code s.selectKey((key, value) -> value.customer())}. */
    public <R> KStream<R, V> selectKey(KeyValueMapper<? super K, ? super V, ? extends R> selector) {
        return selectKey(selector, null);
    }

    /** As {@link #selectKey(KeyValueMapper)}, named: {@code s.selectKey((k, v) -> v, Named.as("by-value"))}. */
    public <R> KStream<R, V> selectKey(
            KeyValueMapper<? super K, ? super V, ? extends R> selector, @Nullable Named named) {
        return selectKey(selector, named, null);
    }

    private <R> KStream<R, V> selectKey(
            KeyValueMapper<? super K, ? super V, ? extends R> selector,
            @Nullable Named named,
            @Nullable Serde<R> newKeySerde) {
        var select = (KeyValueMapper<@Nullable Object, @Nullable Object, @Nullable Object>)
                (KeyValueMapper<?, ?, ?>) selector;
        String name = add(named, "KSTREAM-KEY-SELECT-", SelectKey.of(select::apply));
        return new KStream<>(graph, name, newKeySerde, valueSerde, true);
    }

    /** Makes one record of each: {@code s.map((key, value) -> KeyValue.pair(value, key))}. */
    public <L, R> KStream<L, R> map(
            KeyValueMapper<? super K, ? super V, ? extends KeyValue<? extends L, ? extends R>> mapper) {
        return map(mapper, null);
    }

    /** As {@link #map(KeyValueMapper)}, named: {@code s.map((k, v) -> KeyValue.pair(v, k), Named.as("swap"))}. */
    public <L, R> KStream<L, R> map(
            KeyValueMapper<? super K, ? super V, ? extends KeyValue<? extends L, ? extends R>> mapper,
            @Nullable Named named) {
        var map = (KeyValueMapper<@Nullable Object, @Nullable Object, KeyValue<?, ?>>) (KeyValueMapper<?, ?, ?>) mapper;
        String name = add(named, "KSTREAM-MAP-", FlatMap.of((key, value) -> List.of(entry(map.apply(key, value)))));
        return new KStream<>(graph, name, null, null, true);
    }

    /** Replaces each value; the key stays: {@code s.mapValues(value -> value.length())}. */
    public <R> KStream<K, R> mapValues(ValueMapper<? super V, ? extends R> mapper) {
        return mapValues(mapper, null);
    }

    /** As {@link #mapValues(ValueMapper)}, named: {@code s.mapValues(String::length, Named.as("length"))}. */
    public <R> KStream<K, R> mapValues(ValueMapper<? super V, ? extends R> mapper, @Nullable Named named) {
        var map = (ValueMapper<@Nullable Object, @Nullable Object>) (ValueMapper<?, ?>) mapper;
        String name = add(named, "KSTREAM-MAPVALUES-", MapValues.of((key, value) -> map.apply(value), false));
        return new KStream<>(graph, name, keySerde, null, hasNewKeys);
    }

    /** Replaces each value, with the key at hand: {@code s.mapValues((key, value) -> key + value)}. */
    public <R> KStream<K, R> mapValues(ValueMapperWithKey<? super K, ? super V, ? extends R> mapper) {
        return mapValues(mapper, null);
    }

    /** As {@link #mapValues(ValueMapperWithKey)}, named: {@code s.mapValues((k, v) -> k + v, Named.as("join"))}. */
    public <R> KStream<K, R> mapValues(
            ValueMapperWithKey<? super K, ? super V, ? extends R> mapper, @Nullable Named named) {
        var map = (ValueMapperWithKey<@Nullable Object, @Nullable Object, @Nullable Object>)
                (ValueMapperWithKey<?, ?, ?>) mapper;
        String name = add(named, "KSTREAM-MAPVALUES-", MapValues.of(map::apply, true));
        return new KStream<>(graph, name, keySerde, null, hasNewKeys);
    }

    /**
     * Replaces each value by the answer of a service, without waiting for it: {@code s.mapAsync((key, value, call) ->
     * client.ask(value))}. Order per key, 100 calls in flight per task, 5 seconds each; a record's time and headers stay. A commit
     * waits for the calls that are in flight. What fails goes to the handler of processing exceptions.
     */
    public <R> KStream<K, R> mapAsync(AsyncMapper<? super K, ? super V, ? extends R> mapper) {
        return mapAsync(mapper, Async.perKey(), null);
    }

    /** As {@link #mapAsync(AsyncMapper)}: {@code s.mapAsync((key, v, call) -> ask(v), Async.ordered().withMaxInFlight(1000))}. */
    public <R> KStream<K, R> mapAsync(AsyncMapper<? super K, ? super V, ? extends R> mapper, Async how) {
        return mapAsync(mapper, how, null);
    }

    /** As {@link #mapAsync(AsyncMapper, Async)}, named. */
    public <R> KStream<K, R> mapAsync(
            AsyncMapper<? super K, ? super V, ? extends R> mapper, Async how, @Nullable Named named) {
        var ask = (AsyncMapper<@Nullable Object, @Nullable Object, Object>) (AsyncMapper<?, ?, ?>) mapper;
        String name = add(named, "KSTREAM-MAPASYNC-", AsyncOperator.of(ask, how, keySerde));
        return new KStream<>(graph, name, keySerde, null, hasNewKeys);
    }

    /** Makes any number of records of each: {@code s.flatMap((key, value) -> List.of(KeyValue.pair(value, 1)))}. */
    public <L, R> KStream<L, R> flatMap(
            KeyValueMapper<? super K, ? super V, ? extends Iterable<? extends KeyValue<? extends L, ? extends R>>>
                    mapper) {
        return flatMap(mapper, null);
    }

    /** As {@link #flatMap(KeyValueMapper)}, named. */
    public <L, R> KStream<L, R> flatMap(
            KeyValueMapper<? super K, ? super V, ? extends Iterable<? extends KeyValue<? extends L, ? extends R>>>
                    mapper,
            @Nullable Named named) {
        var map = (KeyValueMapper<@Nullable Object, @Nullable Object, Iterable<KeyValue<?, ?>>>)
                (KeyValueMapper<?, ?, ?>) mapper;
        String name = add(named, "KSTREAM-FLATMAP-", FlatMap.of((key, value) -> entries(map.apply(key, value))));
        return new KStream<>(graph, name, null, null, true);
    }

    private static Map.Entry<@Nullable Object, @Nullable Object> entry(KeyValue<?, ?> pair) {
        return new AbstractMap.SimpleImmutableEntry<>(pair.key, pair.value);
    }

    private static List<Map.Entry<@Nullable Object, @Nullable Object>> entries(Iterable<KeyValue<?, ?>> pairs) {
        List<Map.Entry<@Nullable Object, @Nullable Object>> entries = new ArrayList<>();
        pairs.forEach(pair -> entries.add(entry(pair)));
        return entries;
    }

    /** Makes any number of values of each: {@code lines.flatMapValues(line -> List.of(line.split(" ")))}. */
    public <R> KStream<K, R> flatMapValues(ValueMapper<? super V, ? extends Iterable<? extends R>> mapper) {
        return flatMapValues(mapper, null);
    }

    /** As {@link #flatMapValues(ValueMapper)}, named. */
    public <R> KStream<K, R> flatMapValues(
            ValueMapper<? super V, ? extends Iterable<? extends R>> mapper, @Nullable Named named) {
        var map = (ValueMapper<@Nullable Object, Iterable<? extends @Nullable Object>>) (ValueMapper<?, ?>) mapper;
        String name = add(named, "KSTREAM-FLATMAPVALUES-", FlatMapValues.of((key, value) -> map.apply(value), false));
        return new KStream<>(graph, name, keySerde, null, hasNewKeys);
    }

    /** Makes any number of values of each, with the key at hand: {@code s.flatMapValues((key, v) -> List.of(key, v))}. */
    public <R> KStream<K, R> flatMapValues(
            ValueMapperWithKey<? super K, ? super V, ? extends Iterable<? extends R>> mapper) {
        return flatMapValues(mapper, null);
    }

    /** As {@link #flatMapValues(ValueMapperWithKey)}, named. */
    public <R> KStream<K, R> flatMapValues(
            ValueMapperWithKey<? super K, ? super V, ? extends Iterable<? extends R>> mapper, @Nullable Named named) {
        var map = (ValueMapperWithKey<@Nullable Object, @Nullable Object, Iterable<? extends @Nullable Object>>)
                (ValueMapperWithKey<?, ?, ?>) mapper;
        String name = add(named, "KSTREAM-FLATMAPVALUES-", FlatMapValues.of(map::apply, true));
        return new KStream<>(graph, name, keySerde, null, hasNewKeys);
    }

    /** Shows each record to the action and hands it on: {@code s.peek((key, value) -> log.info("{}", key))}. */
    public KStream<K, V> peek(ForeachAction<? super K, ? super V> action) {
        return peek(action, null);
    }

    /** As {@link #peek(ForeachAction)}, named. */
    public KStream<K, V> peek(ForeachAction<? super K, ? super V> action, @Nullable Named named) {
        var act = (ForeachAction<@Nullable Object, @Nullable Object>) (ForeachAction<?, ?>) action;
        String name = add(named, "KSTREAM-PEEK-", Peek.of(act::apply));
        return new KStream<>(graph, name, keySerde, valueSerde, hasNewKeys);
    }

    /** Does something for each record; the stream ends here: {@code s.foreach((key, value) -> seen.add(key))}. */
    public void foreach(ForeachAction<? super K, ? super V> action) {
        foreach(action, null);
    }

    /** As {@link #foreach(ForeachAction)}, named. */
    public void foreach(ForeachAction<? super K, ? super V> action, @Nullable Named named) {
        var act = (ForeachAction<@Nullable Object, @Nullable Object>) (ForeachAction<?, ?>) action;
        add(named, "KSTREAM-FOREACH-", Peek.of(act::apply));
    }

    /** The records of both streams, without an order between them: {@code a.merge(b)}. */
    public KStream<K, V> merge(KStream<K, V> other) {
        return merge(other, null);
    }

    /** As {@link #merge(KStream)}, named. */
    public KStream<K, V> merge(KStream<K, V> other, @Nullable Named named) {
        String name = graph.name(named, "KSTREAM-MERGE-");
        List<String> parents = node.equals(other.node) ? List.of(node) : List.of(node, other.node);
        graph.add(new ProcessorNode(name, parents, PassThrough.factory(), List.of()));
        return new KStream<>(
                graph,
                name,
                keySerde != null && keySerde.equals(other.keySerde) ? keySerde : null,
                valueSerde != null && valueSerde.equals(other.valueSerde) ? valueSerde : null,
                hasNewKeys || other.hasNewKeys);
    }

    /** Splits the stream: {@code s.split().branch((k, v) -> v > 10, Branched.as("large")).defaultBranch()}. */
    public BranchedKStream<K, V> split() {
        return new BranchedKStream<>(graph, this, node, null);
    }

    /** As {@link #split()}; the name is the beginning of all branches' names. */
    public BranchedKStream<K, V> split(Named named) {
        return new BranchedKStream<>(graph, this, node, named);
    }

    /** The same stream, from another node on. */
    KStream<K, V> at(String otherNode) {
        return new KStream<>(graph, otherNode, keySerde, valueSerde, hasNewKeys);
    }

    /** Prints each record; the stream ends here: {@code s.print(Printed.toSysOut())}. */
    public void print(Printed<K, V> printed) {
        var act = (ForeachAction<@Nullable Object, @Nullable Object>) (ForeachAction<?, ?>) printed.action(node);
        add(printed.named(), "KSTREAM-PRINTER-", Peek.of(act::apply));
    }

    /** Leads each record to the task that owns its key: {@code s.repartition()}. */
    public KStream<K, V> repartition() {
        return repartition(new Repartitioned<>(null, null, null, 0, null));
    }

    /** As {@link #repartition()}, with name and serdes: {@code s.repartition(Repartitioned.as("by-customer"))}. */
    public KStream<K, V> repartition(Repartitioned<K, V> repartitioned) {
        Serde<K> keys = repartitioned.keySerde() != null ? repartitioned.keySerde() : keySerde;
        Serde<V> values = repartitioned.valueSerde() != null ? repartitioned.valueSerde() : valueSerde;
        Named named = repartitioned.named();
        String name = named != null ? named.name() : graph.newName("KSTREAM-REPARTITION-");
        return new KStream<>(
                graph,
                graph.repartition(
                        name,
                        false,
                        node,
                        keys,
                        values,
                        repartitioned.partitions(),
                        UserChoices.partitions(repartitioned.partitioner())),
                keys,
                values,
                false);
    }

    /** Hands each record to a processor of the user's, which may change its key: {@code s.process(Dedup::new, "seen")}. */
    public <L, R> KStream<L, R> process(
            ProcessorSupplier<? super K, ? super V, L, R> supplier, String... stateStoreNames) {
        return process(supplier, null, stateStoreNames);
    }

    /** As {@link #process(ProcessorSupplier, String...)}, named. */
    public <L, R> KStream<L, R> process(
            ProcessorSupplier<? super K, ? super V, L, R> supplier, @Nullable Named named, String... stateStoreNames) {
        String name = named != null ? named.name() : graph.newName("KSTREAM-PROCESSOR-");
        graph.addProcessor(name, node, ProcessorOperator.of(supplier), supplier.stores(), stateStoreNames);
        return new KStream<>(graph, name, null, null, true);
    }

    /** Hands each record to a processor of the user's; its key stays: {@code s.processValues(Enrich::new, "cache")}. */
    public <R> KStream<K, R> processValues(
            FixedKeyProcessorSupplier<? super K, ? super V, R> supplier, String... stateStoreNames) {
        return processValues(supplier, null, stateStoreNames);
    }

    /** As {@link #processValues(FixedKeyProcessorSupplier, String...)}, named. */
    public <R> KStream<K, R> processValues(
            FixedKeyProcessorSupplier<? super K, ? super V, R> supplier,
            @Nullable Named named,
            String... stateStoreNames) {
        String name = named != null ? named.name() : graph.newName("KSTREAM-PROCESSVALUES-");
        graph.addProcessor(name, node, ProcessorOperator.of(supplier), supplier.stores(), stateStoreNames);
        return new KStream<>(graph, name, keySerde, null, hasNewKeys);
    }

    /** The stream as a table, the last value per key: {@code s.toTable()}. Records without a key are dropped. */
    public KTable<K, V> toTable() {
        return toTable(null, Materialized.with(null, null));
    }

    /** As {@link #toTable()}, named: {@code s.toTable(Named.as("latest"))}. */
    public KTable<K, V> toTable(@Nullable Named named) {
        return toTable(named, Materialized.with(null, null));
    }

    /** As {@link #toTable()}, in a store that can be asked by name: {@code s.toTable(Materialized.as("latest"))}. */
    public KTable<K, V> toTable(Materialized<K, V, ?> materialized) {
        return toTable(null, materialized);
    }

    /** As {@link #toTable(Materialized)}, named. */
    public KTable<K, V> toTable(@Nullable Named named, Materialized<K, V, ?> materialized) {
        Serde<K> keys = materialized.keySerde() != null ? materialized.keySerde() : keySerde;
        Serde<V> values = materialized.valueSerde() != null ? materialized.valueSerde() : valueSerde;
        String name = graph.name(named, "KSTREAM-TOTABLE-");
        String store = graph.storeName(materialized.named(), "KSTREAM-TOTABLE-");
        String parent = hasNewKeys ? graph.repartition(name, false, node, keys, values) : node;
        return graph.sourceTable(
                name, parent, StoredTable.of(store, materialized, keys, values), materialized, keys, values);
    }

    /** Groups by a new key: {@code words.groupBy((key, word) -> word)}. Records without a new key are dropped. */
    public <R> KGroupedStream<R, V> groupBy(KeyValueMapper<? super K, ? super V, ? extends R> selector) {
        return groupBy(selector, new Grouped<>(null, null, null));
    }

    /** As {@link #groupBy(KeyValueMapper)}: {@code words.groupBy((k, w) -> w, Grouped.with(Serdes.String(), Serdes.String()))}. */
    public <R> KGroupedStream<R, V> groupBy(
            KeyValueMapper<? super K, ? super V, ? extends R> selector, Grouped<R, V> grouped) {
        return selectKey(selector, grouped.named(), grouped.keySerde()).groupByKey(grouped);
    }

    /** Groups by the key that the records have: {@code s.groupByKey()}. Records without a key are dropped. */
    public KGroupedStream<K, V> groupByKey() {
        return groupByKey(new Grouped<>(null, null, null));
    }

    /** As {@link #groupByKey()}: {@code s.groupByKey(Grouped.with(Serdes.String(), Serdes.Long()))}. */
    public KGroupedStream<K, V> groupByKey(Grouped<K, V> grouped) {
        return new KGroupedStream<>(
                graph,
                node,
                grouped.named(),
                grouped.keySerde() != null ? grouped.keySerde() : keySerde,
                grouped.valueSerde() != null ? grouped.valueSerde() : valueSerde,
                hasNewKeys);
    }

    /** Writes a topic, which must exist: {@code s.to("out")}. */
    public void to(String topic) {
        to(topic, new Produced<>(null, null, null, null));
    }

    /** Hands on to a connector: {@code s.to(Sinks.of("prices", JdbcSink.into(…)), Produced.with(…))}. */
    public void to(ConnectorRef sink, Produced<K, V> produced) {
        if (sink.isSource()) {
            throw new TopologyException(sink.topic() + " is a source, and takes nothing");
        }
        graph.builder().add(sink);
        to(sink.topic(), produced);
    }

    /** Writes a topic, which must exist: {@code s.to("out", Produced.with(Serdes.String(), Serdes.Long()))}. */
    public void to(String topic, Produced<K, V> produced) {
        to(topic, null, produced);
    }

    /** Writes the topic that the extractor names for each record, which must exist: {@code s.to((k, v, context) -> "out-" + v.kind())}. */
    public void to(TopicNameExtractor<K, V> extractor) {
        to(extractor, new Produced<>(null, null, null, null));
    }

    /** As {@link #to(TopicNameExtractor)}, with serdes, a partitioner and a name. */
    public void to(TopicNameExtractor<K, V> extractor, Produced<K, V> produced) {
        to("", UserChoices.topics(extractor), produced);
    }

    private void to(String topic, @Nullable SinkTopicExtractor topics, Produced<K, V> produced) {
        Serde<K> keys = produced.keySerde() != null ? produced.keySerde() : keySerde;
        graph.add(new SinkNode(
                graph.name(produced.named(), "KSTREAM-SINK-"),
                List.of(node),
                topic,
                keys,
                produced.valueSerde() != null ? produced.valueSerde() : valueSerde,
                UserChoices.partitions(produced.streamPartitioner(), keys),
                topics));
    }

    private String add(@Nullable Named named, String prefix, OperatorFactory operator) {
        String name = graph.name(named, prefix);
        graph.addProcessor(name, node, operator);
        return name;
    }
}
