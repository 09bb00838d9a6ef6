package io.splashdam.streams.engine.dsl;

import io.splashdam.state.StoreShape;
import io.splashdam.state.StoreSpec;
import io.splashdam.state.StoreType;
import io.splashdam.state.ValueLayout;
import io.splashdam.streams.KeyValue;
import io.splashdam.streams.engine.operator.OperatorFactory;
import io.splashdam.streams.engine.operator.table.Ranking;
import io.splashdam.streams.engine.operator.table.TableRequirements;
import io.splashdam.streams.engine.operator.table.TableTop;
import io.splashdam.streams.engine.operator.window.WindowAggregate;
import io.splashdam.streams.engine.operator.window.WindowedChanges;
import io.splashdam.streams.engine.serde.RowSerde;
import io.splashdam.streams.engine.time.Emit;
import io.splashdam.streams.engine.topology.KeyLayout;
import io.splashdam.streams.engine.topology.OperatorKind;
import io.splashdam.streams.engine.topology.Profile;
import io.splashdam.streams.engine.topology.StoreSerdes;
import io.splashdam.streams.errors.TopologyException;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.KeyValueMapper;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Ranked;
import io.splashdam.streams.kstream.Windowed;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.jspecify.annotations.Nullable;

/** Adds a ranking to the graph: a {@code groupBy} whose rows keep their keys, and an aggregation with two stores. */
final class DslTop<K, V, G> {
    private static final String PREFIX = "KTABLE-TOP-";

    private final DslTable<K, V> table;
    private final Materialized<G, List<Ranked<K, V>>, ?> how;
    private final String store;
    private final RowSerde<K, V> rows;
    private final Serde<List<Ranked<K, V>>> values;
    private final Ranking.Spec spec;
    private final TableRequirements demand = new TableRequirements();

    @SuppressWarnings("unchecked") // operators work on objects
    DslTop(DslTable<K, V> table, int n, Comparator<? super V> order, Materialized<G, List<Ranked<K, V>>, ?> how) {
        Profile.expectSplashdam("rankings");
        Objects.requireNonNull(order, "order cannot be null");
        if (n < 1) {
            throw new IllegalArgumentException("n is " + n + "; a ranking needs at least 1 row");
        }
        this.table = table;
        this.how = Objects.requireNonNull(how, "materialized cannot be null");
        this.store = table.graph.storeName(how.named(), PREFIX);
        WindowCut windows = table.keySerde == null ? table.origin.windows() : null;
        this.rows = new RowSerde<>(table.keySerde, table.valueSerde, windows == null ? null : windows::windowedSerde);
        this.values = Objects.requireNonNullElse(how.valueSerde(), rows);
        this.spec = new Ranking.Spec(store + "-rows", rows, n, (Comparator<Object>) order, false);
    }

    KTable<G, List<Ranked<K, V>>> ofTable(KeyValueMapper<? super K, ? super V, ? extends G> group) {
        MaterializedStores.withoutTtl(how, "a ranking", "give it to the table that is ranked");
        StoredTable top = StoredTable.of(store, how, how.keySerde(), values);
        top.addTo(table.graph);
        String name = add(group, null, context -> new TableTop(context, top.kept(), demand, spec));
        TableOrigin origin = TableOrigin.stored(top.kept(), top.shape(), demand);
        return new DslTable<>(table.graph, name, how.keySerde(), values, how.named() == null ? null : store, origin);
    }

    KTable<Windowed<G>, List<Ranked<K, V>>> ofWindows(KeyValueMapper<? super K, ? super V, ? extends G> group) {
        if (!(table.origin.windows() instanceof WindowCut.Fixed cut) || !cut.canEmitOnClose()) {
            throw new TopologyException("topPerWindow needs a table of TimeWindows or CalendarWindows, but "
                    + table.graph.builder().label(table.node)
                    + " is none; call it directly behind such an aggregation, or use top");
        }
        var changes = new WindowedChanges(cut.isFinal() ? Emit.ON_WINDOW_CLOSE : Emit.ON_WINDOW_UPDATE, demand, false);
        var top = new StoredWindows<>(cut, how, store, how.keySerde(), values, changes);
        table.graph.builder().addStore(top.spec(), top.serdes());
        OperatorFactory operator = WindowAggregate.ranking(
                top.kept(), cut.windows(), changes, table.origin.hasFinalRows() ? spec.ofFinalRows() : spec);
        return top.table(table.graph, add(group, cut, operator));
    }

    private String add(
            KeyValueMapper<? super K, ? super V, ? extends G> group, @Nullable WindowCut cut, OperatorFactory top) {
        Objects.requireNonNull(group, "group cannot be null");
        table.graph.needsTransactions = true;
        StoreShape shape = cut == null ? StoreShape.KEY_VALUE : StoreShape.window(cut.neededMs(), false);
        var heap = new StoreSpec(spec.store(), ValueLayout.PLAIN, how.isLogged(), shape);
        Serde<?> raw = Serdes.ByteArray();
        StoreSerdes bytes = cut == null ? new StoreSerdes(raw, raw) : cut.serdes(raw, raw);
        table.graph
                .builder()
                .addStore(heap.withType(new StoreType.Companion(store)), bytes.withKeyLayout(KeyLayout.SIZED_PREFIX));
        DslGroupedTable<?, ?> grouped = table.groupBy(
                (key, value) -> KeyValue.pair(group.apply(key, value), List.of(new Ranked<>(1, key, value))),
                Grouped.with(how.keySerde(), rows),
                true);
        return grouped.add(PREFIX, top.as(OperatorKind.TOP_N), List.of(store, spec.store()));
    }
}
