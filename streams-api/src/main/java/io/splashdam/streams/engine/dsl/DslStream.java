package io.splashdam.streams.engine.dsl;

import static io.splashdam.streams.kstream.internals.Arguments.UNNAMED;
import static io.splashdam.streams.kstream.internals.Arguments.given;

import io.splashdam.streams.KeyValue;
import io.splashdam.streams.engine.async.AsyncOperator;
import io.splashdam.streams.engine.delay.Delay;
import io.splashdam.streams.engine.operator.Filter;
import io.splashdam.streams.engine.operator.FlatMap;
import io.splashdam.streams.engine.operator.FlatMapValues;
import io.splashdam.streams.engine.operator.MapValues;
import io.splashdam.streams.engine.operator.OperatorFactory;
import io.splashdam.streams.engine.operator.PassThrough;
import io.splashdam.streams.engine.operator.Peek;
import io.splashdam.streams.engine.operator.SelectKey;
import io.splashdam.streams.engine.processor.ProcessorOperator;
import io.splashdam.streams.engine.serde.Codecs;
import io.splashdam.streams.engine.stores.BuiltInStoreBuilder;
import io.splashdam.streams.engine.topology.OperatorKind;
import io.splashdam.streams.engine.topology.ProcessorNode;
import io.splashdam.streams.engine.topology.SinkNode;
import io.splashdam.streams.engine.topology.SinkTopicExtractor;
import io.splashdam.streams.kstream.Async;
import io.splashdam.streams.kstream.AsyncMapper;
import io.splashdam.streams.kstream.BranchedKStream;
import io.splashdam.streams.kstream.ForeachAction;
import io.splashdam.streams.kstream.GlobalKTable;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.Held;
import io.splashdam.streams.kstream.JoinWindows;
import io.splashdam.streams.kstream.Joined;
import io.splashdam.streams.kstream.KGroupedStream;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.KeyValueMapper;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Named;
import io.splashdam.streams.kstream.Predicate;
import io.splashdam.streams.kstream.Printed;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.Repartitioned;
import io.splashdam.streams.kstream.RetriedKStream;
import io.splashdam.streams.kstream.Retry;
import io.splashdam.streams.kstream.StreamJoined;
import io.splashdam.streams.kstream.ValueJoinerWithKey;
import io.splashdam.streams.kstream.ValueJoinerWithStreamAndMappedKey;
import io.splashdam.streams.kstream.ValueMapper;
import io.splashdam.streams.kstream.ValueMapperWithKey;
import io.splashdam.streams.kstream.internals.Arguments;
import io.splashdam.streams.processor.TopicNameExtractor;
import io.splashdam.streams.processor.api.FixedKeyProcessorSupplier;
import io.splashdam.streams.processor.api.ProcessorSupplier;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/** Implements {@link KStream} by adding nodes to the graph. Owned by the thread that builds the topology. */
@SuppressWarnings("unchecked") // operators work on objects; the types are those that the user's own functions declare
public final class DslStream<K, V> implements KStream<K, V> {
    final Graph graph;
    final String node;
    final @Nullable Serde<K> keySerde;
    final @Nullable Serde<V> valueSerde;
    final boolean hasNewKeys;
    private @Nullable RepartitionNodes repartitioned;

    public DslStream(
            Graph graph, String node, @Nullable Serde<K> keySerde, @Nullable Serde<V> valueSerde, boolean hasNewKeys) {
        this.graph = graph;
        this.node = node;
        this.keySerde = keySerde;
        this.valueSerde = valueSerde;
        this.hasNewKeys = hasNewKeys;
        graph.builder().endCall();
    }

    @Override
    public KStream<K, V> filter(Predicate<? super K, ? super V> predicate, Named named) {
        return filter(predicate, given(named), true);
    }

    @Override
    public KStream<K, V> filterNot(Predicate<? super K, ? super V> predicate, Named named) {
        return filter(predicate, given(named), false);
    }

    private KStream<K, V> filter(Predicate<? super K, ? super V> predicate, @Nullable Named named, boolean kept) {
        Objects.requireNonNull(predicate, "predicate cannot be null");
        Predicate<@Nullable Object, @Nullable Object> test =
                (Predicate<@Nullable Object, @Nullable Object>) (Predicate<?, ?>) predicate;
        String name = add(named, "KSTREAM-FILTER-", Filter.of(test::test, kept));
        return new DslStream<>(graph, name, keySerde, valueSerde, hasNewKeys);
    }

    @Override
    public <R> KStream<R, V> selectKey(KeyValueMapper<? super K, ? super V, ? extends R> selector, Named named) {
        Objects.requireNonNull(selector, "mapper cannot be null");
        return this.<R>selectKey(selector, given(named), null);
    }

    private <R> DslStream<R, V> selectKey(
            KeyValueMapper<? super K, ? super V, ? extends R> selector,
            @Nullable Named named,
            @Nullable Serde<R> newKeySerde) {
        var select = (KeyValueMapper<@Nullable Object, @Nullable Object, @Nullable Object>)
                (KeyValueMapper<?, ?, ?>) selector;
        String name = add(named, "KSTREAM-KEY-SELECT-", SelectKey.of(select::apply));
        graph.merger().addKeyChange(name);
        return new DslStream<>(graph, name, newKeySerde, valueSerde, true);
    }

    @Override
    public <L, R> KStream<L, R> map(
            KeyValueMapper<? super K, ? super V, ? extends KeyValue<? extends L, ? extends R>> mapper, Named named) {
        Objects.requireNonNull(mapper, "mapper cannot be null");
        var map = (KeyValueMapper<@Nullable Object, @Nullable Object, KeyValue<?, ?>>) (KeyValueMapper<?, ?, ?>) mapper;
        String name = add(
                given(named),
                "KSTREAM-MAP-",
                FlatMap.of((key, value) -> List.of(UserChoices.entry(map.apply(key, value))))
                        .as(OperatorKind.MAP));
        graph.merger().addKeyChange(name);
        return new DslStream<>(graph, name, null, null, true);
    }

    @Override
    public <R> KStream<K, R> mapValues(ValueMapper<? super V, ? extends R> mapper, Named named) {
        Objects.requireNonNull(mapper, "mapper cannot be null");
        var map = (ValueMapper<@Nullable Object, @Nullable Object>) (ValueMapper<?, ?>) mapper;
        return changeValues(named, "KSTREAM-MAPVALUES-", MapValues.of((key, value) -> map.apply(value), false));
    }

    @Override
    public <R> KStream<K, R> mapValues(ValueMapperWithKey<? super K, ? super V, ? extends R> mapper, Named named) {
        Objects.requireNonNull(mapper, "mapper cannot be null");
        var map = (ValueMapperWithKey<@Nullable Object, @Nullable Object, @Nullable Object>)
                (ValueMapperWithKey<?, ?, ?>) mapper;
        return changeValues(named, "KSTREAM-MAPVALUES-", MapValues.of(map::apply, true));
    }

    @Override
    public <R> KStream<K, R> mapAsync(AsyncMapper<? super K, ? super V, ? extends R> mapper, Async how) {
        return mapAsync(mapper, how, UNNAMED);
    }

    @Override
    public <R> KStream<K, R> mapAsync(AsyncMapper<? super K, ? super V, ? extends R> mapper, Async how, Named named) {
        return mapAsync(mapper, how, named, Held.with(keySerde, valueSerde));
    }

    @Override
    public <R> KStream<K, R> mapAsync(
            AsyncMapper<? super K, ? super V, ? extends R> mapper, Async how, Held<K, V> held) {
        return mapAsync(
                mapper, how, Objects.requireNonNullElse(held.named(), UNNAMED), held.orElse(keySerde, valueSerde));
    }

    private <R> KStream<K, R> mapAsync(
            AsyncMapper<? super K, ? super V, ? extends R> mapper, Async how, Named named, Held<K, V> held) {
        Objects.requireNonNull(mapper, "mapper cannot be null");
        var ask = (AsyncMapper<@Nullable Object, @Nullable Object, Object>) (AsyncMapper<?, ?, ?>) mapper;
        return changeValues(named, "KSTREAM-MAPASYNC-", AsyncOperator.of(ask, how, held.keySerde(), held.valueSerde()));
    }

    @Override
    public <L, R> KStream<L, R> flatMap(
            KeyValueMapper<? super K, ? super V, ? extends Iterable<? extends KeyValue<? extends L, ? extends R>>>
                    mapper,
            Named named) {
        Objects.requireNonNull(mapper, "mapper cannot be null");
        var map = (KeyValueMapper<@Nullable Object, @Nullable Object, Iterable<KeyValue<?, ?>>>)
                (KeyValueMapper<?, ?, ?>) mapper;
        String name = add(
                given(named),
                "KSTREAM-FLATMAP-",
                FlatMap.of((key, value) -> UserChoices.entries(map.apply(key, value))));
        graph.merger().addKeyChange(name);
        return new DslStream<>(graph, name, null, null, true);
    }

    @Override
    public <R> KStream<K, R> flatMapValues(
            ValueMapper<? super V, ? extends Iterable<? extends R>> mapper, Named named) {
        Objects.requireNonNull(mapper, "mapper cannot be null");
        var map = (ValueMapper<@Nullable Object, Iterable<? extends @Nullable Object>>) (ValueMapper<?, ?>) mapper;
        return changeValues(named, "KSTREAM-FLATMAPVALUES-", FlatMapValues.of((key, value) -> map.apply(value), false));
    }

    @Override
    public <R> KStream<K, R> flatMapValues(
            ValueMapperWithKey<? super K, ? super V, ? extends Iterable<? extends R>> mapper, Named named) {
        Objects.requireNonNull(mapper, "mapper cannot be null");
        var map = (ValueMapperWithKey<@Nullable Object, @Nullable Object, Iterable<? extends @Nullable Object>>)
                (ValueMapperWithKey<?, ?, ?>) mapper;
        return changeValues(named, "KSTREAM-FLATMAPVALUES-", FlatMapValues.of(map::apply, true));
    }

    @Override
    public KStream<K, V> peek(ForeachAction<? super K, ? super V> action, Named named) {
        Objects.requireNonNull(action, "action cannot be null");
        var act = (ForeachAction<@Nullable Object, @Nullable Object>) (ForeachAction<?, ?>) action;
        String name = add(given(named), "KSTREAM-PEEK-", Peek.of(act::apply));
        return new DslStream<>(graph, name, keySerde, valueSerde, hasNewKeys);
    }

    @Override
    public void foreach(ForeachAction<? super K, ? super V> action, Named named) {
        Objects.requireNonNull(action, "action cannot be null");
        var act = (ForeachAction<@Nullable Object, @Nullable Object>) (ForeachAction<?, ?>) action;
        add(given(named), "KSTREAM-FOREACH-", Peek.of(act::apply));
    }

    @Override
    public KStream<K, V> merge(KStream<K, V> other, Named named) {
        DslStream<K, V> that = of(other);
        String name = graph.name(given(named), "KSTREAM-MERGE-");
        List<String> parents = node.equals(that.node) ? List.of(node) : List.of(node, that.node);
        graph.add(new ProcessorNode(name, parents, PassThrough.factory(), List.of()));
        graph.merger().addMerge(name);
        return new DslStream<>(
                graph,
                name,
                Codecs.isSame(keySerde, that.keySerde) ? graph.inherited(keySerde) : null,
                Codecs.isSame(valueSerde, that.valueSerde) ? graph.inherited(valueSerde) : null,
                hasNewKeys || that.hasNewKeys);
    }

    @Override
    public BranchedKStream<K, V> split(Named named) {
        return new DslBranches<>(graph, this, node, given(named));
    }

    /** Returns a stream with the same serdes that begins at another node. */
    KStream<K, V> at(String otherNode) {
        return new DslStream<>(graph, otherNode, keySerde, valueSerde, hasNewKeys);
    }

    @Override
    public void print(Printed<K, V> printed) {
        Objects.requireNonNull(printed, "printed cannot be null");
        var act = (ForeachAction<@Nullable Object, @Nullable Object>) (ForeachAction<?, ?>) printed.action(node);
        add(printed.named(), "KSTREAM-PRINTER-", Peek.of(act::apply));
    }

    @Override
    public KStream<K, V> repartition(Repartitioned<K, V> repartitioned) {
        Objects.requireNonNull(repartitioned, "repartitioned cannot be null");
        Serde<K> keys = repartitioned.keySerde() != null ? repartitioned.keySerde() : keySerde;
        Serde<V> values = repartitioned.valueSerde() != null ? repartitioned.valueSerde() : valueSerde;
        Named named = repartitioned.named();
        String name = named != null ? named.name() : graph.newName("KSTREAM-REPARTITION-");
        return new DslStream<>(
                graph,
                graph.addRepartition(
                                graph.repartitionNames(name),
                                node,
                                repartitioned.keySerde() != null ? keys : graph.inherited(keys),
                                values,
                                repartitioned.partitions(),
                                UserChoices.partitions(repartitioned.partitioner()))
                        .source(),
                keys,
                values,
                false);
    }

    @Override
    public <L, R> KStream<L, R> process(
            ProcessorSupplier<? super K, ? super V, ? extends L, ? extends R> supplier,
            Named named,
            String... stateStoreNames) {
        Arguments.checkSupplier(supplier, "processorSupplier");
        Named given = given(named);
        String name = given != null ? given.name() : graph.newName("KSTREAM-PROCESSOR-");
        var wrapped = graph.wrapping().wrap(name, supplier);
        graph.addProcessor(
                name, node, ProcessorOperator.of(wrapped), BuiltInStoreBuilder.storesOf(wrapped), stateStoreNames);
        graph.merger().addProcessor(name, true);
        return new DslStream<>(graph, name, null, null, true);
    }

    @Override
    public <R> KStream<K, R> processValues(
            FixedKeyProcessorSupplier<? super K, ? super V, ? extends R> supplier,
            Named named,
            String... stateStoreNames) {
        Arguments.checkSupplier(supplier, "processorSupplier");
        Named given = given(named);
        String name = given != null ? given.name() : graph.newName("KSTREAM-PROCESSVALUES-");
        var wrapped = graph.wrapping().wrap(name, supplier);
        graph.addProcessor(
                name, node, ProcessorOperator.of(wrapped), BuiltInStoreBuilder.storesOf(wrapped), stateStoreNames);
        graph.merger().addProcessor(name, false);
        return new DslStream<>(graph, name, keySerde, null, hasNewKeys);
    }

    @Override
    public KTable<K, V> toTable(Named named) {
        return toTable(named, Materialized.with(keySerde, valueSerde));
    }

    @Override
    public KTable<K, V> toTable(Named named, Materialized<K, V, ?> materialized) {
        Objects.requireNonNull(materialized, "materialized cannot be null");
        Serde<K> keys = materialized.keySerde() != null ? materialized.keySerde() : keySerde;
        Serde<V> values = materialized.valueSerde() != null ? materialized.valueSerde() : valueSerde;
        String name = graph.name(given(named), "KSTREAM-TOTABLE-");
        String store = graph.storeName(materialized.named(), "KSTREAM-TOTABLE-");
        String parent = hasNewKeys
                ? graph.requireRepartition(graph.repartitionNames(name), node, keys, values)
                        .source()
                : node;
        return graph.sourceTable(
                name, parent, StoredTable.inheriting(store, materialized, keys, values), materialized, keys, values);
    }

    @Override
    public <R> KGroupedStream<R, V> groupBy(KeyValueMapper<? super K, ? super V, ? extends R> selector) {
        return groupBy(selector, Grouped.with(null, valueSerde));
    }

    @Override
    public <R> KGroupedStream<R, V> groupBy(
            KeyValueMapper<? super K, ? super V, ? extends R> selector, Grouped<R, V> grouped) {
        Objects.requireNonNull(selector, "keySelector cannot be null");
        Objects.requireNonNull(grouped, "grouped cannot be null");
        return selectKey(selector, grouped.named(), grouped.keySerde()).groupByKey(grouped);
    }

    @Override
    public KGroupedStream<K, V> groupByKey() {
        return groupByKey(Grouped.with(keySerde, valueSerde));
    }

    @Override
    public KGroupedStream<K, V> groupByKey(Grouped<K, V> grouped) {
        Objects.requireNonNull(grouped, "grouped cannot be null");
        return new DslGroupedStream<>(
                graph,
                node,
                grouped.named(),
                grouped.keySerde() != null ? grouped.keySerde() : graph.inherited(keySerde),
                grouped.valueSerde() != null ? grouped.valueSerde() : graph.inherited(valueSerde),
                hasNewKeys);
    }

    @Override
    public <O, R> KStream<K, R> join(
            KStream<K, O> other,
            ValueJoinerWithKey<? super K, ? super V, ? super O, ? extends R> joiner,
            JoinWindows windows,
            StreamJoined<K, V, O> how) {
        return StreamStreamJoins.join(this, other, joiner, windows, how, false, false);
    }

    @Override
    public <O, R> KStream<K, R> leftJoin(
            KStream<K, O> other,
            ValueJoinerWithKey<? super K, ? super V, ? super O, ? extends R> joiner,
            JoinWindows windows,
            StreamJoined<K, V, O> how) {
        return StreamStreamJoins.join(this, other, joiner, windows, how, true, false);
    }

    @Override
    public <O, R> KStream<K, R> outerJoin(
            KStream<K, O> other,
            ValueJoinerWithKey<? super K, ? super V, ? super O, ? extends R> joiner,
            JoinWindows windows,
            StreamJoined<K, V, O> how) {
        return StreamStreamJoins.join(this, other, joiner, windows, how, true, true);
    }

    @Override
    public <O, R> KStream<K, R> join(
            KTable<K, O> table,
            ValueJoinerWithKey<? super K, ? super V, ? super O, ? extends R> joiner,
            Joined<K, V, O> how) {
        return StreamTableJoins.join(this, DslTable.of(table), joiner, how, false);
    }

    @Override
    public <O, R> KStream<K, R> leftJoin(
            KTable<K, O> table,
            ValueJoinerWithKey<? super K, ? super V, ? super O, ? extends R> joiner,
            Joined<K, V, O> how) {
        return StreamTableJoins.join(this, DslTable.of(table), joiner, how, true);
    }

    @Override
    public <L, O, R> KStream<K, R> join(
            GlobalKTable<L, O> table,
            KeyValueMapper<? super K, ? super V, ? extends L> keys,
            ValueJoinerWithStreamAndMappedKey<? super K, ? super L, ? super V, ? super O, ? extends R> joiner,
            Named named) {
        return GlobalTableJoins.join(this, table, keys, joiner, given(named), false);
    }

    @Override
    public <L, O, R> KStream<K, R> leftJoin(
            GlobalKTable<L, O> table,
            KeyValueMapper<? super K, ? super V, ? extends L> keys,
            ValueJoinerWithStreamAndMappedKey<? super K, ? super L, ? super V, ? super O, ? extends R> joiner,
            Named named) {
        return GlobalTableJoins.join(this, table, keys, joiner, given(named), true);
    }

    /**
     * Returns the node that has the records of this stream in the partitions of their keys. A join without a name uses
     * the repartitioning of the previous join.
     */
    String keyedForJoin(@Nullable Named join, String suffix, @Nullable Serde<K> keys, @Nullable Serde<V> values) {
        if (!hasNewKeys) {
            return node;
        }
        RepartitionNodes names = graph.repartitionNames(join != null ? join.name() + suffix : node);
        if (repartitioned == null || join != null) {
            repartitioned = graph.requireRepartition(
                    names, node, keys != null ? keys : keySerde, values != null ? values : valueSerde);
        }
        return repartitioned.source();
    }

    @Override
    public KStream<K, V> delay(Duration delay, Held<K, V> held) {
        long delayMs = delay.toMillis();
        return delay(held, in -> in.timestampMs() + delayMs);
    }

    @Override
    @SuppressWarnings({"unchecked", "NullAway"}) // the user's function gets null where the topic has such
    public KStream<K, V> delayUntil(KeyValueMapper<? super K, ? super V, @Nullable Instant> time, Held<K, V> held) {
        var when =
                (KeyValueMapper<@Nullable Object, @Nullable Object, @Nullable Instant>) (KeyValueMapper<?, ?, ?>) time;
        return delay(held, in -> {
            Instant due = when.apply(in.key().get(), in.value().get());
            return due == null ? 0 : due.toEpochMilli();
        });
    }

    private KStream<K, V> delay(Held<K, V> held, Delay.DueTimeExtractor due) {
        Held<K, V> how = held.orElse(keySerde, valueSerde);
        String name = graph.name(how.named(), "KSTREAM-DELAY-");
        graph.addHolding(name, node, how, store -> Delay.of(store, how.keySerde(), how.valueSerde(), due));
        return new DslStream<>(graph, name, how.keySerde(), how.valueSerde(), hasNewKeys);
    }

    @Override
    public KStream<K, V> deduplicate(Duration period, Held<K, V> held) {
        return new DslDeduplication<>(this, period, held).byKey();
    }

    @Override
    public KStream<K, V> deduplicate(KeyValueMapper<? super K, ? super V, ?> id, Duration period, Held<K, V> held) {
        return new DslDeduplication<>(this, period, held).byId(Objects.requireNonNull(id, "id cannot be null"));
    }

    @Override
    public RetriedKStream<K, V> retry(Retry how, Held<K, V> held) {
        return new DslRetry<>(graph, node, how, held.orElse(keySerde, valueSerde), hasNewKeys);
    }

    @Override
    public void to(String topic, Produced<K, V> produced) {
        Objects.requireNonNull(topic, "topic cannot be null");
        to(topic, null, produced);
    }

    @Override
    public void to(TopicNameExtractor<K, V> extractor, Produced<K, V> produced) {
        Objects.requireNonNull(extractor, "topicExtractor cannot be null");
        to("", UserChoices.topics(extractor), produced);
    }

    private void to(String topic, @Nullable SinkTopicExtractor topics, Produced<K, V> produced) {
        Objects.requireNonNull(produced, "produced cannot be null");
        Serde<K> keys = produced.keySerde() != null ? produced.keySerde() : keySerde;
        graph.add(new SinkNode(
                graph.name(produced.named(), "KSTREAM-SINK-"),
                List.of(node),
                topic,
                keys,
                produced.valueSerde() != null ? produced.valueSerde() : valueSerde,
                UserChoices.partitions(produced.streamPartitioner(), keys),
                topics));
        graph.builder().endCall();
    }

    private <R> KStream<K, R> changeValues(Named named, String prefix, OperatorFactory operator) {
        String name = add(given(named), prefix, operator);
        graph.merger().addValueChange(name);
        return new DslStream<>(graph, name, keySerde, null, hasNewKeys);
    }

    private String add(@Nullable Named named, String prefix, OperatorFactory operator) {
        String name = graph.name(named, prefix);
        graph.addProcessor(name, node, operator);
        graph.builder().endCall();
        return name;
    }

    static <K, V> DslStream<K, V> of(KStream<K, V> stream) {
        return (DslStream<K, V>) Objects.requireNonNull(stream, "otherStream cannot be null");
    }
}
