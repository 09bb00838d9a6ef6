package io.splashdam.engine.dsl;

import io.splashdam.engine.operator.PassThrough;
import io.splashdam.engine.operator.table.Suppress;
import io.splashdam.engine.operator.table.TableMap;
import io.splashdam.engine.operator.table.TableRegroup;
import io.splashdam.engine.operator.table.TableRequirements;
import io.splashdam.engine.operator.table.TableTransform;
import io.splashdam.engine.topology.ProcessorNode;
import io.splashdam.engine.topology.StoreSerdes;
import io.splashdam.state.StoreSpec;
import io.splashdam.state.ValueLayout;
import io.splashdam.state.serde.Serde;
import io.splashdam.streams.KeyValue;
import io.splashdam.streams.errors.TopologyException;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.KeyValueMapper;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Named;
import io.splashdam.streams.kstream.Predicate;
import io.splashdam.streams.kstream.Suppressed;
import io.splashdam.streams.kstream.ValueMapper;
import io.splashdam.streams.kstream.ValueMapperWithKey;
import io.splashdam.streams.kstream.ValueTransformerWithKeySupplier;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * A table: the last value per key. By default only the last change per key and commit leaves it.
 *
 * <p>Owned by the thread that builds.
 */
@SuppressWarnings("unchecked") // operators work on objects; the types are those that the user's own functions declare
public final class KTable<K, V> extends WithForeignKeyJoins<K, V> {
    private final @Nullable String store;

    KTable(
            Graph graph,
            String node,
            @Nullable Serde<K> keySerde,
            @Nullable Serde<V> valueSerde,
            @Nullable String store,
            TableOrigin origin) {
        super(graph, node, keySerde, valueSerde, origin);
        this.store = store;
    }

    /** The table's changes as a stream; a deletion is a null value: {@code counts.toStream().to("counts")}. */
    public KStream<K, V> toStream() {
        return toStream((Named) null);
    }

    /** As {@link #toStream()}, named: {@code counts.toStream(Named.as("changes"))}. */
    public KStream<K, V> toStream(@Nullable Named named) {
        String name = graph.name(named, "KTABLE-TOSTREAM-");
        graph.addProcessor(name, node, PassThrough.factory());
        return new KStream<>(graph, name, keySerde, valueSerde, false);
    }

    /** As {@link #toStream()}, with new keys: {@code counts.toStream((word, n) -> n)}. */
    public <R> KStream<R, V> toStream(KeyValueMapper<? super K, ? super V, ? extends R> selector) {
        return toStream().selectKey(selector);
    }

    /** As {@link #toStream(KeyValueMapper)}, named. */
    public <R> KStream<R, V> toStream(
            KeyValueMapper<? super K, ? super V, ? extends R> selector, @Nullable Named named) {
        return toStream(named).selectKey(selector);
    }

    /** Keeps the rows for which the predicate holds; others leave as deletions: {@code counts.filter((word, n) -> n > 1)}. */
    public KTable<K, V> filter(Predicate<? super K, ? super V> predicate) {
        return filter(predicate, null, null, true);
    }

    /** As {@link #filter(Predicate)}, named: {@code counts.filter((word, n) -> n > 1, Named.as("frequent"))}. */
    public KTable<K, V> filter(Predicate<? super K, ? super V> predicate, @Nullable Named named) {
        return filter(predicate, named, null, true);
    }

    /** As {@link #filter(Predicate)}, kept in a store: {@code counts.filter((word, n) -> n > 1, Materialized.as("frequent"))}. */
    public KTable<K, V> filter(Predicate<? super K, ? super V> predicate, Materialized<K, V, ?> materialized) {
        return filter(predicate, null, materialized, true);
    }

    /** As {@link #filter(Predicate, Materialized)}, named. */
    public KTable<K, V> filter(
            Predicate<? super K, ? super V> predicate, @Nullable Named named, Materialized<K, V, ?> materialized) {
        return filter(predicate, named, materialized, true);
    }

    /** Drops the rows for which the predicate holds: {@code counts.filterNot((word, n) -> n == 1)}. */
    public KTable<K, V> filterNot(Predicate<? super K, ? super V> predicate) {
        return filter(predicate, null, null, false);
    }

    /** As {@link #filterNot(Predicate)}, named. */
    public KTable<K, V> filterNot(Predicate<? super K, ? super V> predicate, @Nullable Named named) {
        return filter(predicate, named, null, false);
    }

    /** As {@link #filterNot(Predicate)}, kept in a store. */
    public KTable<K, V> filterNot(Predicate<? super K, ? super V> predicate, Materialized<K, V, ?> materialized) {
        return filter(predicate, null, materialized, false);
    }

    /** As {@link #filterNot(Predicate, Materialized)}, named. */
    public KTable<K, V> filterNot(
            Predicate<? super K, ? super V> predicate, @Nullable Named named, Materialized<K, V, ?> materialized) {
        return filter(predicate, named, materialized, false);
    }

    private KTable<K, V> filter(
            Predicate<? super K, ? super V> predicate,
            @Nullable Named named,
            @Nullable Materialized<K, V, ?> materialized,
            boolean kept) {
        Predicate<@Nullable Object, Object> test = (Predicate<@Nullable Object, Object>) (Predicate<?, ?>) predicate;
        return made(
                "KTABLE-FILTER-",
                (key, value) -> test.test(key, value) == kept ? value : null,
                true,
                named,
                materialized,
                valueSerde);
    }

    /** Makes another value of each; deletions stay deletions: {@code counts.mapValues(n -> "" + n)}. */
    public <R> KTable<K, R> mapValues(ValueMapper<? super V, ? extends R> mapper) {
        return mapValues(mapper, null, null);
    }

    /** As {@link #mapValues(ValueMapper)}, named. */
    public <R> KTable<K, R> mapValues(ValueMapper<? super V, ? extends R> mapper, @Nullable Named named) {
        return mapValues(mapper, named, null);
    }

    /** As {@link #mapValues(ValueMapper)}, kept in a store. */
    public <R> KTable<K, R> mapValues(ValueMapper<? super V, ? extends R> mapper, Materialized<K, R, ?> materialized) {
        return mapValues(mapper, null, materialized);
    }

    /** As {@link #mapValues(ValueMapper, Materialized)}, named. */
    public <R> KTable<K, R> mapValues(
            ValueMapper<? super V, ? extends R> mapper,
            @Nullable Named named,
            @Nullable Materialized<K, R, ?> materialized) {
        ValueMapper<Object, @Nullable Object> map = (ValueMapper<Object, @Nullable Object>) (ValueMapper<?, ?>) mapper;
        return made("KTABLE-MAPVALUES-", (key, value) -> map.apply(value), false, named, materialized, null);
    }

    /** As {@link #mapValues(ValueMapper)}, with the key at hand: {@code counts.mapValues((word, n) -> word + n)}. */
    public <R> KTable<K, R> mapValues(ValueMapperWithKey<? super K, ? super V, ? extends R> mapper) {
        return mapValues(mapper, null, null);
    }

    /** As {@link #mapValues(ValueMapperWithKey)}, named. */
    public <R> KTable<K, R> mapValues(
            ValueMapperWithKey<? super K, ? super V, ? extends R> mapper, @Nullable Named named) {
        return mapValues(mapper, named, null);
    }

    /** As {@link #mapValues(ValueMapperWithKey)}, kept in a store. */
    public <R> KTable<K, R> mapValues(
            ValueMapperWithKey<? super K, ? super V, ? extends R> mapper, Materialized<K, R, ?> materialized) {
        return mapValues(mapper, null, materialized);
    }

    /** As {@link #mapValues(ValueMapperWithKey, Materialized)}, named. */
    public <R> KTable<K, R> mapValues(
            ValueMapperWithKey<? super K, ? super V, ? extends R> mapper,
            @Nullable Named named,
            @Nullable Materialized<K, R, ?> materialized) {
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
                materialized.withoutTtl("a table without a store", "name its store with Materialized.as");
            }
            graph.addProcessor(name, node, TableMap.of(mapper, isDropping, demand));
            return new KTable<>(graph, name, keys, values, null, TableOrigin.mapped(origin, mapper, demand));
        }
        StoredTable table = StoredTable.of(materialized.named().name(), materialized, keys, values);
        graph.addProcessor(name, node, TableMap.stored(table.kept(), mapper, isDropping, demand));
        table.addTo(graph, name);
        return new KTable<>(
                graph,
                name,
                keys,
                values,
                table.kept().name(),
                TableOrigin.stored(table.kept(), table.shape(), demand));
    }

    /**
     * Makes another value of each, deletions included, with stores and the clock at hand: {@code users.transformValues(Enrich::new, "visits")}.
     * The transformer may be asked more than once for a change; {@link KStream#processValues} may hand on several.
     */
    public <R> KTable<K, R> transformValues(
            ValueTransformerWithKeySupplier<? super K, ? super V, ? extends R> transformerSupplier,
            String... stateStoreNames) {
        return transformed(transformerSupplier, null, null, stateStoreNames);
    }

    /** As {@link #transformValues(ValueTransformerWithKeySupplier, String...)}, named. */
    public <R> KTable<K, R> transformValues(
            ValueTransformerWithKeySupplier<? super K, ? super V, ? extends R> transformerSupplier,
            @Nullable Named named,
            String... stateStoreNames) {
        return transformed(transformerSupplier, null, named, stateStoreNames);
    }

    /** As {@link #transformValues(ValueTransformerWithKeySupplier, String...)}, kept in a store. */
    public <R> KTable<K, R> transformValues(
            ValueTransformerWithKeySupplier<? super K, ? super V, ? extends R> transformerSupplier,
            Materialized<K, R, ?> materialized,
            String... stateStoreNames) {
        return transformed(transformerSupplier, materialized, null, stateStoreNames);
    }

    /** As {@link #transformValues(ValueTransformerWithKeySupplier, Materialized, String...)}, named. */
    public <R> KTable<K, R> transformValues(
            ValueTransformerWithKeySupplier<? super K, ? super V, ? extends R> transformerSupplier,
            Materialized<K, R, ?> materialized,
            @Nullable Named named,
            String... stateStoreNames) {
        return transformed(transformerSupplier, materialized, named, stateStoreNames);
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
        supplier.stores().forEach(store -> stores.add(store.name()));
        if (materialized == null || materialized.named() == null) {
            graph.addProcessor(name, node, TableTransform.of(maker, demand), supplier.stores(), stateStoreNames);
            return new KTable<>(
                    graph, name, keys, values, null, TableOrigin.transformed(origin, maker, stores, demand));
        }
        StoredTable table = StoredTable.of(materialized.named().name(), materialized, keys, values);
        graph.addProcessor(
                name, node, TableTransform.stored(table.kept(), maker, demand), supplier.stores(), stateStoreNames);
        table.addTo(graph, name);
        return new KTable<>(
                graph,
                name,
                keys,
                values,
                table.kept().name(),
                TableOrigin.stored(table.kept(), table.shape(), demand));
    }

    /** Groups the rows by something of theirs, to be folded: {@code users.groupBy((id, user) -> KeyValue.pair(user.city(), id))}. */
    public <L, R> KGroupedTable<L, R> groupBy(KeyValueMapper<? super K, ? super V, KeyValue<L, R>> selector) {
        return groupBy(selector, new Grouped<>(null, null, null));
    }

    /** As {@link #groupBy(KeyValueMapper)}, with the serdes of the groups: {@code users.groupBy(…, Grouped.with(Serdes.String(), Serdes.Long()))}. */
    public <L, R> KGroupedTable<L, R> groupBy(
            KeyValueMapper<? super K, ? super V, KeyValue<L, R>> selector, Grouped<L, R> grouped) {
        var select = (KeyValueMapper<Object, Object, @Nullable KeyValue<?, ?>>) (KeyValueMapper<?, ?, ?>) selector;
        String name = graph.name(grouped.named(), "KTABLE-SELECT-");
        origin.sendOldValues(true);
        graph.addProcessor(name, node, TableRegroup.of((key, value) -> entry(select.apply(key, value))));
        return new KGroupedTable<>(graph, name, grouped);
    }

    @SuppressWarnings("NullAway") // null says: in no group
    private static Map.Entry<?, ?> entry(@Nullable KeyValue<?, ?> pair) {
        return pair == null ? null : new AbstractMap.SimpleImmutableEntry<>(pair.key, pair.value);
    }

    /** Holds changes back so that only the last of several leaves: {@code counts.suppress(Suppressed.untilWindowCloses(BufferConfig.unbounded()))}. */
    public KTable<K, V> suppress(Suppressed<? super K> suppressed) {
        Named named = suppressed.named();
        String name = named != null ? named.name() : graph.newName("KTABLE-SUPPRESS-");
        String kept = named != null ? named.name() + "-store" : graph.storeName(null, "KTABLE-SUPPRESS-");
        long openMs = origin.windowOpenMs();
        if (suppressed.limit() == null && openMs == TableOrigin.NO_WINDOWS) {
            throw new TopologyException("suppress(untilWindowCloses) needs a table of windows, but " + node
                    + " is none; use untilTimeLimit, or suppress directly behind the windowed aggregation");
        }
        if (origin.isVersioned()) {
            throw new TopologyException("suppress() is only supported for tables without versions, but " + node
                    + " has them, or inherits them; leave suppress out, or the versioned store");
        }
        origin.sendOldValues(true);
        Suppressed.BufferConfig<?> buffer = suppressed.buffer();
        Suppress.SuppressConfig plan = new Suppress.SuppressConfig(
                suppressed.limit() == null,
                suppressed.limit() == null ? openMs : suppressed.limit().toMillis(),
                buffer.maxRecords,
                buffer.maxBytes,
                buffer instanceof Suppressed.StrictBufferConfig,
                suppressed.limit() == null);
        graph.builder()
                .addStore(
                        new StoreSpec(kept, ValueLayout.PLAIN, buffer.isLogged), new StoreSerdes(keySerde, valueSerde));
        graph.add(new ProcessorNode(name, List.of(node), Suppress.of(kept, keySerde, valueSerde, plan), List.of(kept)));
        return new KTable<>(graph, name, keySerde, valueSerde, null, TableOrigin.suppressed(origin));
    }

    /** The name under which the running application can be asked; null for a table that is not kept itself. */
    public @Nullable String queryableStoreName() {
        return store;
    }
}
