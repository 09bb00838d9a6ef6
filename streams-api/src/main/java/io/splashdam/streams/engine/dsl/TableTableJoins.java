package io.splashdam.streams.engine.dsl;

import io.splashdam.streams.engine.operator.OperatorFactory;
import io.splashdam.streams.engine.operator.PassThrough;
import io.splashdam.streams.engine.operator.join.RelatedChanges;
import io.splashdam.streams.engine.operator.join.TableTableJoin;
import io.splashdam.streams.engine.operator.table.TableRequirements;
import io.splashdam.streams.engine.operator.table.TableSource;
import io.splashdam.streams.engine.operator.table.TableView;
import io.splashdam.streams.engine.topology.OperatorKind;
import io.splashdam.streams.engine.topology.ProcessorNode;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Named;
import io.splashdam.streams.kstream.ValueJoiner;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/**
 * Adds the nodes of a join of two tables.
 *
 * <pre>
 *   left ──► join this (looks into right) ──┐
 *                                           ├─► merge (its store, if it is kept)
 *   right ─► join other (looks into left) ──┘
 * </pre>
 */
record TableTableJoins<K, V, O, R>(Graph graph, DslTable<K, V> left, DslTable<K, O> right, TableTableJoin.Join join) {
    private static final String MERGE = "KTABLE-MERGE-";

    /** Adds a join, and returns its result. */
    @SuppressWarnings({"unchecked", "NullAway"}) // the user's function takes null where its operator may have none
    static <K, V, O, R> KTable<K, R> join(
            DslTable<K, V> table,
            KTable<K, O> other,
            ValueJoiner<? super V, ? super O, ? extends R> joiner,
            TableTableJoin.Kind kind,
            @Nullable Named named,
            @Nullable Materialized<K, R, ?> materialized) {
        Objects.requireNonNull(other, "other can't be null");
        Objects.requireNonNull(joiner, "joiner can't be null");
        var join = (ValueJoiner<@Nullable Object, @Nullable Object, @Nullable Object>) (ValueJoiner<?, ?, ?>) joiner;
        return new TableTableJoins<K, V, O, R>(
                        table.graph,
                        table,
                        DslTable.of(other),
                        new TableTableJoin.Join(kind, (key, left, right) -> join.apply(left, right)))
                .add(named, materialized);
    }

    private KTable<K, R> add(@Nullable Named named, @Nullable Materialized<K, R, ?> materialized) {
        String store = materialized == null ? null : graph.storeName(materialized.named(), MERGE);
        String merge = graph.name(named, MERGE);
        if (join.kind() != TableTableJoin.Kind.INNER) {
            left.origin().sendOldValues(true); // what was not there before need not be deleted
        }
        if (join.kind() == TableTableJoin.Kind.OUTER) {
            right.origin().sendOldValues(true);
        }
        String joinThis = graph.name(named, "-join-this", "KTABLE-JOINTHIS-");
        String joinOther = graph.name(named, "-join-other", "KTABLE-JOINOTHER-");
        TableRequirements demand = new TableRequirements();
        addSide(merge, joinThis, true, demand, store != null);
        addSide(merge, joinOther, false, demand, store != null);
        Serde<K> keys =
                materialized != null && materialized.keySerde() != null ? materialized.keySerde() : left.keySerde();
        Serde<R> values = materialized == null ? null : materialized.valueSerde();
        graph.builder().join(merge, left.node(), right.node());
        TableOrigin joined = TableOrigin.joined(left.origin(), right.origin(), join, demand, store != null);
        if (store == null || materialized == null) {
            addMerge(merge, joinThis, joinOther, PassThrough.factory());
            return new DslTable<>(graph, merge, keys, values, null, joined);
        }
        TableRequirements kept = new TableRequirements();
        kept.requireStore();
        StoredTable table = StoredTable.of(store, materialized, keys, values);
        TableOrigin origin = TableOrigin.stored(table.kept(), table.shape(), kept);
        addMerge(
                merge,
                joinThis,
                joinOther,
                TableSource.ofChanges(table.kept(), kept).as(OperatorKind.DERIVED_TABLE));
        table.addTo(graph, merge);
        graph.builder().useTable(joined, store, merge);
        return new DslTable<>(graph, merge, keys, values, store, origin.askingToo(joined));
    }

    private void addSide(String merge, String name, boolean isLeft, TableRequirements demand, boolean isStored) {
        TableView other = (isLeft ? right : left).origin().view();
        List<String> common = Stream.concat(commonStores(left, right), commonStores(right, left))
                .distinct()
                .toList();
        OperatorFactory side = context -> {
            TableTableJoin operator = new TableTableJoin(
                    context, merge, other, join, isLeft, demand.isOldValueRequired(), !common.isEmpty());
            return !common.isEmpty() && !isStored && demand.isOldValueRequired() && context.isOrderOfTime()
                    ? context.shared(merge, () -> new RelatedChanges(context, common))
                            .addSide(context, operator)
                    : operator;
        };
        graph.add(new ProcessorNode(
                name, List.of((isLeft ? left : right).node()), side.as(OperatorKind.TABLE_JOIN), other.stores()));
    }

    /** Returns the stores before one table whose changes a lookup in the other table sees before they arrive. */
    private Stream<String> commonStores(DslTable<K, ?> table, DslTable<K, ?> other) {
        return other.origin().view().stores().stream()
                .filter(store -> graph.builder().edit().isBehindWriter(table.node(), List.of(store)));
    }

    private void addMerge(String name, String joinThis, String joinOther, OperatorFactory factory) {
        graph.add(new ProcessorNode(name, List.of(joinThis, joinOther), factory, List.of()));
    }
}
