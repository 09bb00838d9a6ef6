package io.splashdam.engine.dsl;

import io.splashdam.engine.operator.join.StreamTableJoin;
import io.splashdam.engine.operator.table.TableView;
import io.splashdam.engine.topology.ProcessorNode;
import io.splashdam.state.serde.Serde;
import io.splashdam.streams.kstream.KeyValueMapper;
import io.splashdam.streams.kstream.Named;
import io.splashdam.streams.kstream.ValueJoiner;
import io.splashdam.streams.kstream.ValueJoinerWithKey;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The part of a {@link KStream} that joins it with global tables. Owned by the thread that builds. */
abstract class WithGlobalJoins<K, V> extends WithTableJoins<K, V> {
    WithGlobalJoins(
            Graph graph, String node, @Nullable Serde<K> keySerde, @Nullable Serde<V> valueSerde, boolean hasNewKeys) {
        super(graph, node, keySerde, valueSerde, hasNewKeys);
    }

    /**
     * Joins each record with what a global table has for the key that {@code keys} makes of it:
     * {@code orders.join(items, (id, order) -> order.item(), (order, item) -> order + item)}. Records without such a key are left out.
     */
    public <L, O, R> KStream<K, R> join(
            GlobalKTable<L, O> table,
            KeyValueMapper<? super K, ? super V, ? extends L> keys,
            ValueJoiner<? super V, ? super O, ? extends R> joiner) {
        return join(table, keys, joiner, null);
    }

    /** As {@link #join(GlobalKTable, KeyValueMapper, ValueJoiner)}, named. */
    public <L, O, R> KStream<K, R> join(
            GlobalKTable<L, O> table,
            KeyValueMapper<? super K, ? super V, ? extends L> keys,
            ValueJoiner<? super V, ? super O, ? extends R> joiner,
            @Nullable Named named) {
        return join(table, keys, (key, left, right) -> joiner.apply(left, right), named);
    }

    /** As {@link #join(GlobalKTable, KeyValueMapper, ValueJoiner)}, with the stream's key at hand. */
    public <L, O, R> KStream<K, R> join(
            GlobalKTable<L, O> table,
            KeyValueMapper<? super K, ? super V, ? extends L> keys,
            ValueJoinerWithKey<? super K, ? super V, ? super O, ? extends R> joiner) {
        return join(table, keys, joiner, null);
    }

    /** As {@link #join(GlobalKTable, KeyValueMapper, ValueJoinerWithKey)}, named. */
    public <L, O, R> KStream<K, R> join(
            GlobalKTable<L, O> table,
            KeyValueMapper<? super K, ? super V, ? extends L> keys,
            ValueJoinerWithKey<? super K, ? super V, ? super O, ? extends R> joiner,
            @Nullable Named named) {
        return joined(table, keys, joiner, named, false);
    }

    /** As {@code join}; where the table has nothing, or the record no such key, the joiner gets null. */
    public <L, O, R> KStream<K, R> leftJoin(
            GlobalKTable<L, O> table,
            KeyValueMapper<? super K, ? super V, ? extends L> keys,
            ValueJoiner<? super V, ? super O, ? extends R> joiner) {
        return leftJoin(table, keys, joiner, null);
    }

    /** As {@link #leftJoin(GlobalKTable, KeyValueMapper, ValueJoiner)}, named. */
    public <L, O, R> KStream<K, R> leftJoin(
            GlobalKTable<L, O> table,
            KeyValueMapper<? super K, ? super V, ? extends L> keys,
            ValueJoiner<? super V, ? super O, ? extends R> joiner,
            @Nullable Named named) {
        return leftJoin(table, keys, (key, left, right) -> joiner.apply(left, right), named);
    }

    /** As {@link #leftJoin(GlobalKTable, KeyValueMapper, ValueJoiner)}, with the stream's key at hand. */
    public <L, O, R> KStream<K, R> leftJoin(
            GlobalKTable<L, O> table,
            KeyValueMapper<? super K, ? super V, ? extends L> keys,
            ValueJoinerWithKey<? super K, ? super V, ? super O, ? extends R> joiner) {
        return leftJoin(table, keys, joiner, null);
    }

    /** As {@link #leftJoin(GlobalKTable, KeyValueMapper, ValueJoinerWithKey)}, named. */
    public <L, O, R> KStream<K, R> leftJoin(
            GlobalKTable<L, O> table,
            KeyValueMapper<? super K, ? super V, ? extends L> keys,
            ValueJoinerWithKey<? super K, ? super V, ? super O, ? extends R> joiner,
            @Nullable Named named) {
        return joined(table, keys, joiner, named, true);
    }

    @SuppressWarnings({"unchecked", "NullAway"}) // the user's functions take null where their operator may have none
    private <L, O, R> KStream<K, R> joined(
            GlobalKTable<L, O> table,
            KeyValueMapper<? super K, ? super V, ? extends L> keys,
            ValueJoinerWithKey<? super K, ? super V, ? super O, ? extends R> joiner,
            @Nullable Named named,
            boolean isLeft) {
        var join = (ValueJoinerWithKey<@Nullable Object, @Nullable Object, @Nullable Object, @Nullable Object>)
                (ValueJoinerWithKey<?, ?, ?, ?>) joiner;
        var key = (KeyValueMapper<@Nullable Object, Object, @Nullable Object>) (KeyValueMapper<?, ?, ?>) keys;
        String name = graph.name(named, "KSTREAM-LEFTJOIN-"); // of inner joins, too: Kafka Streams names them so
        graph.add(new ProcessorNode(
                name,
                List.of(node),
                StreamTableJoin.ofMappedKeys(TableView.ofShared(table.store()), key::apply, isLeft, join::apply),
                List.of()));
        return new KStream<>(graph, name, keySerde, null, hasNewKeys);
    }
}
