package io.splashdam.streams.engine.dsl;

import static io.splashdam.streams.kstream.internals.Arguments.UNNAMED;
import static io.splashdam.streams.kstream.internals.Arguments.given;

import io.splashdam.state.StoreShape;
import io.splashdam.state.StoreSpec;
import io.splashdam.state.ValueLayout;
import io.splashdam.streams.engine.operator.LateRecords;
import io.splashdam.streams.engine.operator.OperatorFactory;
import io.splashdam.streams.engine.operator.PassThrough;
import io.splashdam.streams.engine.operator.table.Aggregate;
import io.splashdam.streams.engine.operator.table.AggregateStore;
import io.splashdam.streams.engine.operator.table.Count;
import io.splashdam.streams.engine.operator.table.TableRequirements;
import io.splashdam.streams.engine.time.Emit;
import io.splashdam.streams.engine.topology.OperatorKind;
import io.splashdam.streams.engine.topology.ProcessorNode;
import io.splashdam.streams.engine.topology.SinkNode;
import io.splashdam.streams.engine.topology.StoreSerdes;
import io.splashdam.streams.kstream.Aggregator;
import io.splashdam.streams.kstream.CogroupedKStream;
import io.splashdam.streams.kstream.Initializer;
import io.splashdam.streams.kstream.KGroupedStream;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.KeyContext;
import io.splashdam.streams.kstream.MatchedKStream;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Named;
import io.splashdam.streams.kstream.Reducer;
import io.splashdam.streams.kstream.SessionWindowedKStream;
import io.splashdam.streams.kstream.SessionWindows;
import io.splashdam.streams.kstream.SlidingWindows;
import io.splashdam.streams.kstream.TimeWindowedKStream;
import io.splashdam.streams.kstream.Timed;
import io.splashdam.streams.kstream.Window;
import io.splashdam.streams.kstream.Windows;
import io.splashdam.streams.pattern.Match;
import io.splashdam.streams.pattern.Pattern;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/** Implements {@link KGroupedStream} by adding nodes to the graph. Owned by the thread that builds the topology. */
@SuppressWarnings("unchecked") // operators work on objects; the types are those that the user's own functions declare
final class DslGroupedStream<K, V> implements KGroupedStream<K, V> {
    private static final String AGGREGATE = "KSTREAM-AGGREGATE-";
    private static final String REDUCE = "KSTREAM-REDUCE-";

    private final Graph graph;
    private final String node;
    private final @Nullable Named named;
    private final @Nullable Serde<K> keySerde;
    private final @Nullable Serde<V> valueSerde;
    private final boolean isRepartitioned;
    private @Nullable RepartitionNodes repartitioned;

    DslGroupedStream(
            Graph graph,
            String node,
            @Nullable Named named,
            @Nullable Serde<K> keySerde,
            @Nullable Serde<V> valueSerde,
            boolean isRepartitioned) {
        this.graph = graph;
        this.node = node;
        this.named = named;
        this.keySerde = keySerde;
        this.valueSerde = valueSerde;
        this.isRepartitioned = isRepartitioned;
    }

    @Override
    public KTable<K, Long> count() {
        return counted(null, Materialized.with(null, null));
    }

    @Override
    public KTable<K, Long> count(Named named) {
        return counted(given(named), Materialized.with(null, null));
    }

    @Override
    public KTable<K, Long> count(Materialized<K, Long, ?> materialized) {
        return count(UNNAMED, materialized);
    }

    @Override
    public KTable<K, Long> count(Named operator, Materialized<K, Long, ?> materialized) {
        Objects.requireNonNull(materialized, "materialized can't be null");
        if (materialized.named() == null) {
            // Kafka Streams uses up a number here, which the names of later stores depend on.
            graph.newName(AGGREGATE);
        }
        return counted(given(operator), materialized);
    }

    private KTable<K, Long> counted(@Nullable Named operator, Materialized<K, Long, ?> materialized) {
        String store = graph.storeName(materialized.named(), AGGREGATE);
        Serde<Long> counts = MaterializedStores.countSerde(materialized);
        AggregateStore kept = new AggregateStore(store, keySerde(materialized), counts, materialized.isCached());
        TableRequirements demand = new TableRequirements();
        return table(operator, AGGREGATE, kept, materialized, counting(kept, materialized, demand), demand, counts);
    }

    /** Versions, and counts with a serde of the application, are not counted in place. */
    private static OperatorFactory counting(
            AggregateStore kept, Materialized<?, ?, ?> materialized, TableRequirements demand) {
        return materialized.unwrap(StoreShape.class).kind() == StoreShape.Kind.VERSIONED
                        || !MaterializedStores.isStandardLong(kept.valueSerde())
                ? Aggregate.of(kept, demand, () -> 0L, (key, value, count) -> count == null ? 1L : (Long) count + 1)
                : Count.of(kept, demand);
    }

    @Override
    public KTable<K, V> reduce(Reducer<V> reducer) {
        return reduce(reducer, Materialized.with(null, null));
    }

    @Override
    public KTable<K, V> reduce(Reducer<V> reducer, Materialized<K, V, ?> materialized) {
        return reduce(reducer, UNNAMED, materialized);
    }

    @Override
    public KTable<K, V> reduce(Reducer<V> reducer, Named operator, Materialized<K, V, ?> materialized) {
        Objects.requireNonNull(reducer, "reducer can't be null");
        Objects.requireNonNull(materialized, "materialized can't be null");
        Reducer<Object> reduce = (Reducer<Object>) reducer;
        String store = graph.storeName(materialized.named(), REDUCE);
        Serde<V> values = materialized.valueSerde() != null ? materialized.valueSerde() : valueSerde;
        AggregateStore kept = new AggregateStore(store, keySerde(materialized), values, materialized.isCached());
        TableRequirements demand = new TableRequirements();
        OperatorFactory fold = Aggregate.of(
                kept, demand, null, (key, value, before) -> before == null ? value : reduce.apply(before, value));
        return table(given(operator), REDUCE, kept, materialized, fold, demand, values);
    }

    @Override
    public <A> KTable<K, A> aggregate(Initializer<A> initializer, Aggregator<? super K, ? super V, A> aggregator) {
        return aggregate(initializer, aggregator, Materialized.with(null, null));
    }

    @Override
    public <A> KTable<K, A> aggregate(
            Initializer<A> initializer,
            Aggregator<? super K, ? super V, A> aggregator,
            Materialized<K, A, ?> materialized) {
        return aggregate(initializer, aggregator, UNNAMED, materialized);
    }

    @Override
    @SuppressWarnings("NullAway") // the user's function takes null where its operator may have none
    public <A> KTable<K, A> aggregate(
            Initializer<A> initializer,
            Aggregator<? super K, ? super V, A> aggregator,
            Named operator,
            Materialized<K, A, ?> materialized) {
        Objects.requireNonNull(initializer, "initializer can't be null");
        Objects.requireNonNull(aggregator, "aggregator can't be null");
        Objects.requireNonNull(materialized, "materialized can't be null");
        Initializer<Object> first = (Initializer<Object>) initializer;
        Aggregator<Object, Object, Object> add = (Aggregator<Object, Object, Object>) aggregator;
        String store = graph.storeName(materialized.named(), AGGREGATE);
        Serde<A> values = materialized.valueSerde();
        AggregateStore kept = new AggregateStore(store, keySerde(materialized), values, materialized.isCached());
        TableRequirements demand = new TableRequirements();
        OperatorFactory fold =
                Aggregate.of(kept, demand, first::apply, (key, value, before) -> add.apply(key, value, before));
        return table(given(operator), AGGREGATE, kept, materialized, fold, demand, values);
    }

    @Override
    public <A> CogroupedKStream<K, A> cogroup(Aggregator<? super K, ? super V, A> aggregator) {
        return new DslCogroup<K, A>(graph).cogroup(this, aggregator);
    }

    @Override
    public <S, R> KStream<K, R> process(
            Class<S> state,
            Class<R> result,
            BiConsumer<? super V, KeyContext<K, S, R>> onRecord,
            BiConsumer<String, KeyContext<K, S, R>> onTimer,
            Timed timed) {
        return new DslTimers<>(this, "process with timers", timed).process(state, result, onRecord, onTimer);
    }

    @Override
    public KStream<K, V> notFollowedBy(KGroupedStream<K, ?> followers, Duration within, Timed timed) {
        var others = (DslGroupedStream<K, ?>) Objects.requireNonNull(followers, "followers cannot be null");
        return new DslTimers<>(this, "notFollowedBy", timed).notFollowedBy(others, within);
    }

    @Override
    public KStream<K, V> silentFor(Duration duration, Timed timed) {
        return new DslTimers<>(this, "silentFor", timed).silentFor(duration);
    }

    @Override
    public <R> KStream<K, R> match(Pattern<V> pattern, Function<Match<V>, ? extends R> result, Timed timed) {
        Objects.requireNonNull(result, "result cannot be null");
        return new DslMatches<>(this, pattern, timed).results(result);
    }

    @Override
    public MatchedKStream<K, V> match(Pattern<V> pattern, Timed timed) {
        return new DslMatches<>(this, pattern, timed);
    }

    /** Returns the node before any repartitioning. */
    String node() {
        return node;
    }

    /** Returns a stream with the serdes of this one, for a node that merges its records with those of another one. */
    DslGroupedStream<K, V> mergedWith(DslGroupedStream<K, ?> other, String merge) {
        return new DslGroupedStream<>(
                graph, merge, null, keySerde, valueSerde, isRepartitioned || other.isRepartitioned);
    }

    @Nullable
    Serde<K> keySerde() {
        return keySerde;
    }

    boolean needsTopicName() {
        return isRepartitioned && named == null;
    }

    /** The node behind which a store of that name is filled: behind a repartitioning, if keys are new. */
    String parent(String store, @Nullable Serde<?> keys) {
        if (!isRepartitioned) {
            return node;
        }
        RepartitionNodes names = graph.repartitionNames(named != null ? named.name() : store);
        if (repartitioned == null || named == null) {
            repartitioned = graph.requireRepartition(
                    names, node, keySerde != null ? keySerde : graph.inherited(keys), valueSerde);
        } else {
            // Kafka Streams orders a shared repartitioning by its last use, which determines the ids of tasks.
            graph.builder().edit().moveToEnd(repartitioned.names());
        }
        return repartitioned.source();
    }

    @Override
    public <W extends Window> TimeWindowedKStream<K, V> windowedBy(Windows<W> windows) {
        Objects.requireNonNull(windows, "windows can't be null");
        return new DslTimeWindows<>(this, new WindowCut.Fixed(windows), Emit.ON_WINDOW_UPDATE, null);
    }

    @Override
    public TimeWindowedKStream<K, V> windowedBy(SlidingWindows windows) {
        Objects.requireNonNull(windows, "windows can't be null");
        return new DslTimeWindows<>(this, new WindowCut.Sliding(windows), Emit.ON_WINDOW_UPDATE, null);
    }

    @Override
    public SessionWindowedKStream<K, V> windowedBy(SessionWindows windows) {
        Objects.requireNonNull(windows, "windows can't be null");
        return new DslSessions<>(this, new WindowCut.Sessions(windows), Emit.ON_WINDOW_UPDATE, null);
    }

    /** Hands what comes too late for the windows of an operator to who wants it. */
    void keepLate(String operator, @Nullable Consumer<KStream<K, V>> late) {
        if (late != null) {
            String name = operator + LateRecords.NODE_SUFFIX;
            graph.addProcessor(name, operator, PassThrough.factory());
            late.accept(new DslStream<>(graph, name, keySerde, valueSerde, false));
        }
    }

    /** Writes the late records of an operator to a topic. Unlike {@code to}, this changes no generated names. */
    void writeLate(String operator, String topic) {
        graph.add(new SinkNode(
                operator + LateRecords.NODE_SUFFIX, List.of(operator), topic, keySerde, valueSerde, null, null));
    }

    Graph graph() {
        return graph;
    }

    @Nullable
    Serde<V> valueSerde() {
        return valueSerde;
    }

    @Nullable
    Serde<K> keySerde(Materialized<K, ?, ?> materialized) {
        return materialized.keySerde() != null ? materialized.keySerde() : keySerde;
    }

    private <A> KTable<K, A> table(
            @Nullable Named operator,
            String prefix,
            AggregateStore kept,
            Materialized<K, A, ?> materialized,
            OperatorFactory factory,
            TableRequirements demand,
            @Nullable Serde<A> values) {
        String name = add(
                operator,
                prefix,
                MaterializedStores.logged(
                        materialized,
                        new StoreSpec(
                                kept.name(), ValueLayout.TIMESTAMPED, true, materialized.unwrap(StoreShape.class))),
                StoreSerdes.ofTable(keySerde(materialized), values, materialized.unwrap(StoreShape.class))
                        .withCache(kept.isCached()),
                factory);
        return new DslTable<>(
                graph,
                name,
                keySerde(materialized),
                values,
                materialized.named() == null ? null : kept.name(),
                TableOrigin.stored(kept, materialized.unwrap(StoreShape.class), demand));
    }

    /** Adds a processor with its store, behind a repartitioning where the keys are new; answers its name. */
    String add(@Nullable Named operator, String prefix, StoreSpec store, StoreSerdes serdes, OperatorFactory factory) {
        String name = graph.name(operator, prefix);
        String parent = parent(store.name(), serdes.key());
        graph.builder().addStore(store, serdes);
        OperatorFactory aggregation = factory.kind().isAggregation() ? factory : factory.as(OperatorKind.AGGREGATE);
        graph.add(new ProcessorNode(name, List.of(parent), aggregation, List.of(store.name())));
        return name;
    }
}
