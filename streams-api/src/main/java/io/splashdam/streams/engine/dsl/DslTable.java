package io.splashdam.streams.engine.dsl;

import static io.splashdam.streams.kstream.internals.Arguments.given;

import io.splashdam.state.StoreSpec;
import io.splashdam.state.ValueLayout;
import io.splashdam.streams.KeyValue;
import io.splashdam.streams.engine.operator.OperatorContext;
import io.splashdam.streams.engine.operator.PassThrough;
import io.splashdam.streams.engine.operator.join.TableTableJoin;
import io.splashdam.streams.engine.operator.table.AggregateStore;
import io.splashdam.streams.engine.operator.table.Suppress;
import io.splashdam.streams.engine.operator.table.TableMap;
import io.splashdam.streams.engine.operator.table.TableRegroup;
import io.splashdam.streams.engine.operator.table.TableRequirements;
import io.splashdam.streams.engine.operator.table.TableRows;
import io.splashdam.streams.engine.operator.table.TableTransform;
import io.splashdam.streams.engine.processor.TransformerContext;
import io.splashdam.streams.engine.stores.BuiltInStoreBuilder;
import io.splashdam.streams.engine.topology.OperatorKind;
import io.splashdam.streams.engine.topology.ProcessorNode;
import io.splashdam.streams.engine.topology.Profile;
import io.splashdam.streams.engine.topology.StoreSerdes;
import io.splashdam.streams.errors.TopologyException;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.KGroupedTable;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.KeyValueMapper;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Named;
import io.splashdam.streams.kstream.Predicate;
import io.splashdam.streams.kstream.Ranked;
import io.splashdam.streams.kstream.Suppressed;
import io.splashdam.streams.kstream.TableJoined;
import io.splashdam.streams.kstream.ValueJoiner;
import io.splashdam.streams.kstream.ValueMapperWithKey;
import io.splashdam.streams.kstream.ValueTransformerWithKeySupplier;
import io.splashdam.streams.kstream.Windowed;
import io.splashdam.streams.kstream.internals.KTableImpl;
import io.splashdam.streams.kstream.internals.Suppression;
import java.time.Duration;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/** Implements {@link KTable} by adding nodes to the graph. Owned by the thread that builds the topology. */
@SuppressWarnings("unchecked") // operators work on objects; the types are those that the user's own functions declare
final class DslTable<K, V> extends KTableImpl<K, V> {
    final Graph graph;
    final String node;
    final @Nullable Serde<K> keySerde;
    final @Nullable Serde<V> valueSerde;
    final TableOrigin origin;
    private final @Nullable String store;

    DslTable(
            Graph graph,
            String node,
            @Nullable Serde<K> keySerde,
            @Nullable Serde<V> valueSerde,
            @Nullable String store,
            TableOrigin origin) {
        this.graph = graph;
        this.node = node;
        this.keySerde = keySerde;
        this.valueSerde = valueSerde;
        this.origin = origin;
        this.store = store;
        graph.builder().endCall();
    }

    @Override
    public KStream<K, V> toStream(Named named) {
        String name = graph.name(given(named), "KTABLE-TOSTREAM-");
        graph.addProcessor(name, node, PassThrough.factory().as(OperatorKind.TO_STREAM));
        graph.builder().useTable(origin, "", name);
        return new DslStream<>(graph, name, keySerde, valueSerde, false);
    }

    @Override
    public <R> KStream<R, V> toStream(KeyValueMapper<? super K, ? super V, ? extends R> selector) {
        return toStream().selectKey(selector);
    }

    @Override
    public <R> KStream<R, V> toStream(KeyValueMapper<? super K, ? super V, ? extends R> selector, Named named) {
        return toStream(named).selectKey(selector);
    }

    @Override
    public <KR, VR> KStream<KR, VR> toRows(
            KeyValueMapper<? super K, ? super V, ? extends Iterable<? extends KeyValue<? extends KR, ? extends VR>>>
                    mapper) {
        Objects.requireNonNull(mapper, "mapper can't be null");
        var map = (KeyValueMapper<Object, Object, Iterable<KeyValue<?, ?>>>) (KeyValueMapper<?, ?, ?>) mapper;
        origin.sendOldValues(true);
        String rows = graph.newName("KTABLE-TOROWS-");
        var operator = TableRows.of((key, value) -> UserChoices.entries(map.apply(key, value)));
        graph.addProcessor(rows, node, operator.as(OperatorKind.FLAT_MAP));
        // The stream begins behind the rows. They do not depend on earlier updates, so the table keeps its cache.
        String stream = graph.newName("KTABLE-TOSTREAM-");
        graph.addProcessor(stream, rows, PassThrough.factory().as(OperatorKind.TO_STREAM));
        graph.merger().addKeyChange(stream);
        graph.builder().useTable(origin, "", rows, stream);
        return new DslStream<>(graph, stream, null, null, true);
    }

    @Override
    public KTable<K, V> filter(Predicate<? super K, ? super V> predicate, Named named) {
        return filter(predicate, given(named), null, true);
    }

    @Override
    public KTable<K, V> filter(
            Predicate<? super K, ? super V> predicate, Named named, Materialized<K, V, ?> materialized) {
        Objects.requireNonNull(materialized, "materialized can't be null");
        return filter(predicate, given(named), materialized, true);
    }

    @Override
    public KTable<K, V> filterNot(Predicate<? super K, ? super V> predicate, Named named) {
        return filter(predicate, given(named), null, false);
    }

    @Override
    public KTable<K, V> filterNot(
            Predicate<? super K, ? super V> predicate, Named named, Materialized<K, V, ?> materialized) {
        Objects.requireNonNull(materialized, "materialized can't be null");
        return filter(predicate, given(named), materialized, false);
    }

    private KTable<K, V> filter(
            Predicate<? super K, ? super V> predicate,
            @Nullable Named named,
            @Nullable Materialized<K, V, ?> materialized,
            boolean kept) {
        Objects.requireNonNull(predicate, "predicate can't be null");
        Predicate<@Nullable Object, Object> test = (Predicate<@Nullable Object, Object>) (Predicate<?, ?>) predicate;
        return made(
                "KTABLE-FILTER-",
                (key, value) -> test.test(key, value) == kept ? value : null,
                true,
                named,
                materialized,
                valueSerde);
    }

    @Override
    public <R> KTable<K, R> mapValues(ValueMapperWithKey<? super K, ? super V, ? extends R> mapper, Named named) {
        return mapped(mapper, given(named), null);
    }

    @Override
    public <R> KTable<K, R> mapValues(
            ValueMapperWithKey<? super K, ? super V, ? extends R> mapper,
            Named named,
            Materialized<K, R, ?> materialized) {
        Objects.requireNonNull(materialized, "materialized can't be null");
        return mapped(mapper, given(named), materialized);
    }

    private <R> KTable<K, R> mapped(
            ValueMapperWithKey<? super K, ? super V, ? extends R> mapper,
            @Nullable Named named,
            @Nullable Materialized<K, R, ?> materialized) {
        Objects.requireNonNull(mapper, "mapper can't be null");
        var map = (ValueMapperWithKey<@Nullable Object, Object, @Nullable Object>) (ValueMapperWithKey<?, ?, ?>) mapper;
        return made("KTABLE-MAPVALUES-", map::apply, false, named, materialized, null);
    }

    private <R> KTable<K, R> made(
            String prefix,
            BiFunction<@Nullable Object, Object, @Nullable Object> mapper,
            boolean isFilter,
            @Nullable Named named,
            @Nullable Materialized<K, R, ?> materialized,
            @Nullable Serde<R> inherited) {
        if (materialized != null && materialized.named() == null) {
            graph.newName(prefix); // a number is used up for the store that is not kept: Kafka Streams does so
        }
        String name = graph.name(named, prefix);
        TableRequirements demand = new TableRequirements();
        Serde<K> keys = materialized != null && materialized.keySerde() != null ? materialized.keySerde() : keySerde;
        Serde<R> values =
                materialized != null && materialized.valueSerde() != null ? materialized.valueSerde() : inherited;
        if (isFilter && origin.sendOldValues(false)) {
            demand.requireOldValues(); // then what was not there before need not be deleted
        }
        boolean isDropping =
                isFilter && !origin.isVersioned(); // a version that is filtered out is a version still (KIP-914)
        if (materialized == null || materialized.named() == null) {
            if (materialized != null) {
                MaterializedStores.withoutTtl(
                        materialized, "a table without a store", "name its store with Materialized.as");
            }
            graph.addProcessor(name, node, TableMap.of(mapper, isDropping, demand));
            return new DslTable<>(graph, name, keys, values, null, TableOrigin.mapped(origin, mapper, demand));
        }
        StoredTable table = StoredTable.inheriting(materialized.named().name(), materialized, keys, values);
        graph.addProcessor(
                name,
                node,
                TableMap.stored(table.kept(), mapper, isDropping, demand).as(OperatorKind.DERIVED_TABLE));
        table.addTo(graph, name);
        graph.builder().useTable(origin, table.kept().name(), name);
        return new DslTable<>(
                graph,
                name,
                keys,
                values,
                table.kept().name(),
                TableOrigin.stored(table.kept(), table.shape(), demand));
    }

    @Override
    public <R> KTable<K, R> transformValues(
            ValueTransformerWithKeySupplier<? super K, ? super V, ? extends R> transformerSupplier,
            Named named,
            String... stateStoreNames) {
        return transformed(transformerSupplier, null, given(named), stateStoreNames);
    }

    @Override
    public <R> KTable<K, R> transformValues(
            ValueTransformerWithKeySupplier<? super K, ? super V, ? extends R> transformerSupplier,
            Materialized<K, R, ?> materialized,
            Named named,
            String... stateStoreNames) {
        Objects.requireNonNull(materialized, "materialized can't be null");
        return transformed(transformerSupplier, materialized, given(named), stateStoreNames);
    }

    private <R> KTable<K, R> transformed(
            ValueTransformerWithKeySupplier<?, ?, ?> supplier,
            @Nullable Materialized<K, R, ?> materialized,
            @Nullable Named named,
            String... stateStoreNames) {
        String name = graph.name(named, "KTABLE-TRANSFORMVALUES-");
        Serde<K> keys = materialized != null && materialized.keySerde() != null ? materialized.keySerde() : keySerde;
        Serde<R> values = materialized == null ? null : materialized.valueSerde();
        TableRequirements demand = new TableRequirements();
        var maker = TransformerContext.maker(supplier);
        List<String> stores = new ArrayList<>(List.of(stateStoreNames));
        BuiltInStoreBuilder.storesOf(supplier).forEach(store -> stores.add(store.name()));
        if (materialized == null || materialized.named() == null) {
            graph.addProcessor(
                    name,
                    node,
                    TableTransform.of(maker, demand).as(OperatorKind.TABLE_TRANSFORMER),
                    BuiltInStoreBuilder.storesOf(supplier),
                    stateStoreNames);
            return new DslTable<>(
                    graph, name, keys, values, null, TableOrigin.transformed(origin, maker, stores, demand));
        }
        StoredTable table = StoredTable.inheriting(materialized.named().name(), materialized, keys, values);
        graph.addProcessor(
                name,
                node,
                TableTransform.stored(table.kept(), maker, demand).as(OperatorKind.TABLE_TRANSFORMER),
                BuiltInStoreBuilder.storesOf(supplier),
                stateStoreNames);
        table.addTo(graph, name);
        // A transformer could change its own stores a second time for the same row.
        if (stores.isEmpty()) {
            graph.builder().useTable(origin, table.kept().name(), name);
        }
        return new DslTable<>(
                graph,
                name,
                keys,
                values,
                table.kept().name(),
                TableOrigin.stored(table.kept(), table.shape(), demand));
    }

    @Override
    public <L, R> KGroupedTable<L, R> groupBy(
            KeyValueMapper<? super K, ? super V, ? extends KeyValue<? extends L, ? extends R>> selector,
            Grouped<L, R> grouped) {
        return groupBy(selector, grouped, false);
    }

    /** @param isKeyed see {@link TableRegroup#of} */
    <L, R> DslGroupedTable<L, R> groupBy(
            KeyValueMapper<? super K, ? super V, ? extends KeyValue<? extends L, ? extends R>> selector,
            Grouped<L, R> grouped,
            boolean isKeyed) {
        Objects.requireNonNull(selector, "selector can't be null");
        Objects.requireNonNull(grouped, "grouped can't be null");
        var select = (KeyValueMapper<Object, Object, @Nullable KeyValue<?, ?>>) (KeyValueMapper<?, ?, ?>) selector;
        String name = graph.name(grouped.named(), "KTABLE-SELECT-");
        origin.sendOldValues(true);
        graph.addProcessor(
                name,
                node,
                TableRegroup.of((key, value) -> entry(select.apply(key, value)), isKeyed)
                        .as(OperatorKind.REGROUP));
        return new DslGroupedTable<>(graph, name, grouped, origin);
    }

    @SuppressWarnings("NullAway") // null says: in no group
    private static Map.Entry<?, ?> entry(@Nullable KeyValue<?, ?> pair) {
        return pair == null ? null : new AbstractMap.SimpleImmutableEntry<>(pair.key, pair.value);
    }

    @Override
    public <G> KTable<G, List<Ranked<K, V>>> top(
            int n,
            KeyValueMapper<? super K, ? super V, ? extends G> group,
            Comparator<? super V> order,
            Materialized<G, List<Ranked<K, V>>, ?> materialized) {
        return new DslTop<>(this, n, order, materialized).ofTable(group);
    }

    @Override
    public <G> KTable<Windowed<G>, List<Ranked<K, V>>> topPerWindow(
            int n,
            KeyValueMapper<? super K, ? super V, ? extends G> group,
            Comparator<? super V> order,
            Materialized<G, List<Ranked<K, V>>, ?> materialized) {
        return new DslTop<>(this, n, order, materialized).ofWindows(group);
    }

    @Override
    public KTable<K, V> suppress(Suppressed<? super K> suppressed) {
        if (!(suppressed instanceof Suppression<?> how)) {
            throw new IllegalArgumentException(
                    "Expected the result of Suppressed.untilWindowCloses or untilTimeLimit, but found " + suppressed);
        }
        Duration limit = how.limit();
        Named named = how.named();
        String name = named != null ? named.name() : graph.newName("KTABLE-SUPPRESS-");
        String kept = named != null ? named.name() + "-store" : graph.storeName(null, "KTABLE-SUPPRESS-");
        WindowCut windows = origin.windows();
        if (limit == null && windows == null) {
            throw new TopologyException("suppress(untilWindowCloses) needs a table of windows, but "
                    + graph.builder().label(node)
                    + " is none; use untilTimeLimit, or suppress directly behind the windowed aggregation");
        }
        if (origin.isVersioned()) {
            String reason = "suppress() is only supported for tables without versions, but "
                    + graph.builder().label(node)
                    + " has them, or inherits them; leave suppress out, or the versioned store";
            if (store != null) {
                throw new TopologyException(reason);
            }
            // Kafka Streams finds inherited versions in build().
            graph.builder().reject(reason);
        }
        origin.sendOldValues(true);
        Suppression.Limits buffer = how.buffer();
        Suppress.SuppressConfig plan = new Suppress.SuppressConfig(
                limit == null,
                limit == null ? Objects.requireNonNull(windows).openMs() : limit.toMillis(),
                limit == null && !(windows instanceof WindowCut.Fixed),
                buffer.maxRecords(),
                buffer.maxBytes(),
                how.isStrict(),
                limit == null);
        graph.builder()
                .addStore(
                        new StoreSpec(kept, ValueLayout.PLAIN, buffer.isLogged())
                                .withChangelogConfig(buffer.changelogConfig()),
                        StoreSerdes.ofBuffer(keySerde, valueSerde));
        // Kafka Streams passes the windowed keys to the default serde, and most serdes fail with them.
        boolean wrapsDefault = keySerde == null && !Profile.isKafkaStreams();
        Function<OperatorContext, AggregateStore> held = context -> new AggregateStore(
                kept,
                wrapsDefault && windows != null ? windows.windowedSerde(context.keySerde(null)) : keySerde,
                valueSerde,
                false);
        TableRequirements demand = new TableRequirements();
        graph.add(new ProcessorNode(name, List.of(node), Suppress.of(held, plan), List.of(kept)));
        WindowCut results = limit == null && windows != null ? windows.asFinal() : windows;
        return new DslTable<>(
                graph, name, keySerde, valueSerde, null, TableOrigin.suppressed(origin, held, kept, results, demand));
    }

    @Override
    public <O, R> KTable<K, R> join(
            KTable<K, O> other, ValueJoiner<? super V, ? super O, ? extends R> joiner, Named named) {
        return TableTableJoins.join(this, other, joiner, TableTableJoin.Kind.INNER, given(named), null);
    }

    @Override
    public <O, R> KTable<K, R> join(
            KTable<K, O> other,
            ValueJoiner<? super V, ? super O, ? extends R> joiner,
            Named named,
            Materialized<K, R, ?> materialized) {
        Objects.requireNonNull(materialized, "materialized can't be null");
        return TableTableJoins.join(this, other, joiner, TableTableJoin.Kind.INNER, given(named), materialized);
    }

    @Override
    public <O, R> KTable<K, R> leftJoin(
            KTable<K, O> other, ValueJoiner<? super V, ? super O, ? extends R> joiner, Named named) {
        return TableTableJoins.join(this, other, joiner, TableTableJoin.Kind.LEFT, given(named), null);
    }

    @Override
    public <O, R> KTable<K, R> leftJoin(
            KTable<K, O> other,
            ValueJoiner<? super V, ? super O, ? extends R> joiner,
            Named named,
            Materialized<K, R, ?> materialized) {
        Objects.requireNonNull(materialized, "materialized can't be null");
        return TableTableJoins.join(this, other, joiner, TableTableJoin.Kind.LEFT, given(named), materialized);
    }

    @Override
    public <O, R> KTable<K, R> outerJoin(
            KTable<K, O> other, ValueJoiner<? super V, ? super O, ? extends R> joiner, Named named) {
        return TableTableJoins.join(this, other, joiner, TableTableJoin.Kind.OUTER, given(named), null);
    }

    @Override
    public <O, R> KTable<K, R> outerJoin(
            KTable<K, O> other,
            ValueJoiner<? super V, ? super O, ? extends R> joiner,
            Named named,
            Materialized<K, R, ?> materialized) {
        Objects.requireNonNull(materialized, "materialized can't be null");
        return TableTableJoins.join(this, other, joiner, TableTableJoin.Kind.OUTER, given(named), materialized);
    }

    @Override
    public <R, KO, VO> KTable<K, R> join(
            KTable<KO, VO> other,
            BiFunction<? super K, ? super V, ? extends KO> foreignKey,
            ValueJoiner<? super V, ? super VO, ? extends R> joiner,
            TableJoined<K, KO> how,
            Materialized<K, R, ?> materialized) {
        return ForeignKeyJoins.join(this, other, foreignKey, joiner, how, materialized, false);
    }

    @Override
    public <R, KO, VO> KTable<K, R> leftJoin(
            KTable<KO, VO> other,
            BiFunction<? super K, ? super V, ? extends KO> foreignKey,
            ValueJoiner<? super V, ? super VO, ? extends R> joiner,
            TableJoined<K, KO> how,
            Materialized<K, R, ?> materialized) {
        return ForeignKeyJoins.join(this, other, foreignKey, joiner, how, materialized, true);
    }

    String node() {
        return node;
    }

    @Override
    public @Nullable Serde<K> keySerde() {
        return keySerde;
    }

    @Nullable
    Serde<V> valueSerde() {
        return valueSerde;
    }

    TableOrigin origin() {
        return origin;
    }

    @Override
    public @Nullable String queryableStoreName() {
        return store;
    }

    DslTable<K, V> withStoreName(String name) {
        return new DslTable<>(graph, node, keySerde, valueSerde, name, origin);
    }

    static <K, V> DslTable<K, V> of(KTable<K, V> table) {
        return (DslTable<K, V>) Objects.requireNonNull(table, "table cannot be null");
    }
}
