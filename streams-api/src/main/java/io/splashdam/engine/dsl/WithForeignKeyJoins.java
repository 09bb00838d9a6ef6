package io.splashdam.engine.dsl;

import io.splashdam.state.serde.Serde;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.TableJoined;
import io.splashdam.streams.kstream.ValueJoiner;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The part of a {@link KTable} that joins it with tables of other keys. Owned by the thread that builds. */
abstract class WithForeignKeyJoins<K, V> extends WithSameKeyJoins<K, V> {
    WithForeignKeyJoins(
            Graph graph, String node, @Nullable Serde<K> keySerde, @Nullable Serde<V> valueSerde, TableOrigin origin) {
        super(graph, node, keySerde, valueSerde, origin);
    }

    /**
     * The rows whose foreign key, which {@code foreignKey} makes of their values, the other table has:
     * {@code orders.join(customers, Order::customer, (order, customer) -> order + customer)}. The tables may have other partitions
     * (KIP-213).
     */
    public <R, KO, VO> KTable<K, R> join(
            KTable<KO, VO> other,
            Function<? super V, ? extends KO> foreignKey,
            ValueJoiner<? super V, ? super VO, ? extends R> joiner) {
        return byForeignKey(
                other,
                (key, value) -> foreignKey.apply(value),
                joiner,
                TableJoined.with(null, null),
                Materialized.with(null, null),
                false);
    }

    /** As {@link #join(KTable, Function, ValueJoiner)}, named. */
    public <R, KO, VO> KTable<K, R> join(
            KTable<KO, VO> other,
            Function<? super V, ? extends KO> foreignKey,
            ValueJoiner<? super V, ? super VO, ? extends R> joiner,
            TableJoined<K, KO> how) {
        return byForeignKey(
                other, (key, value) -> foreignKey.apply(value), joiner, how, Materialized.with(null, null), false);
    }

    /** As {@link #join(KTable, Function, ValueJoiner)}, kept in a store. */
    public <R, KO, VO> KTable<K, R> join(
            KTable<KO, VO> other,
            Function<? super V, ? extends KO> foreignKey,
            ValueJoiner<? super V, ? super VO, ? extends R> joiner,
            Materialized<K, R, ?> materialized) {
        return byForeignKey(
                other,
                (key, value) -> foreignKey.apply(value),
                joiner,
                TableJoined.with(null, null),
                materialized,
                false);
    }

    /** As {@link #join(KTable, Function, ValueJoiner)}, named, kept in a store. */
    public <R, KO, VO> KTable<K, R> join(
            KTable<KO, VO> other,
            Function<? super V, ? extends KO> foreignKey,
            ValueJoiner<? super V, ? super VO, ? extends R> joiner,
            TableJoined<K, KO> how,
            Materialized<K, R, ?> materialized) {
        return byForeignKey(other, (key, value) -> foreignKey.apply(value), joiner, how, materialized, false);
    }

    /** As {@link #join(KTable, Function, ValueJoiner)}, with the key at hand. */
    public <R, KO, VO> KTable<K, R> join(
            KTable<KO, VO> other,
            BiFunction<? super K, ? super V, ? extends KO> foreignKey,
            ValueJoiner<? super V, ? super VO, ? extends R> joiner) {
        return byForeignKey(
                other, foreignKey, joiner, TableJoined.with(null, null), Materialized.with(null, null), false);
    }

    /** As {@link #join(KTable, Function, ValueJoiner)}, with the key at hand, named. */
    public <R, KO, VO> KTable<K, R> join(
            KTable<KO, VO> other,
            BiFunction<? super K, ? super V, ? extends KO> foreignKey,
            ValueJoiner<? super V, ? super VO, ? extends R> joiner,
            TableJoined<K, KO> how) {
        return byForeignKey(other, foreignKey, joiner, how, Materialized.with(null, null), false);
    }

    /** As {@link #join(KTable, Function, ValueJoiner)}, with the key at hand, kept in a store. */
    public <R, KO, VO> KTable<K, R> join(
            KTable<KO, VO> other,
            BiFunction<? super K, ? super V, ? extends KO> foreignKey,
            ValueJoiner<? super V, ? super VO, ? extends R> joiner,
            Materialized<K, R, ?> materialized) {
        return byForeignKey(other, foreignKey, joiner, TableJoined.with(null, null), materialized, false);
    }

    /** As {@link #join(KTable, Function, ValueJoiner)}, with the key at hand, named, kept in a store. */
    public <R, KO, VO> KTable<K, R> join(
            KTable<KO, VO> other,
            BiFunction<? super K, ? super V, ? extends KO> foreignKey,
            ValueJoiner<? super V, ? super VO, ? extends R> joiner,
            TableJoined<K, KO> how,
            Materialized<K, R, ?> materialized) {
        return byForeignKey(other, foreignKey, joiner, how, materialized, false);
    }

    /** As {@code join}, with all rows of this table: where the other has none, the joiner gets null. */
    public <R, KO, VO> KTable<K, R> leftJoin(
            KTable<KO, VO> other,
            Function<? super V, ? extends KO> foreignKey,
            ValueJoiner<? super V, ? super VO, ? extends R> joiner) {
        return byForeignKey(
                other,
                (key, value) -> foreignKey.apply(value),
                joiner,
                TableJoined.with(null, null),
                Materialized.with(null, null),
                true);
    }

    /** As {@link #leftJoin(KTable, Function, ValueJoiner)}, named. */
    public <R, KO, VO> KTable<K, R> leftJoin(
            KTable<KO, VO> other,
            Function<? super V, ? extends KO> foreignKey,
            ValueJoiner<? super V, ? super VO, ? extends R> joiner,
            TableJoined<K, KO> how) {
        return byForeignKey(
                other, (key, value) -> foreignKey.apply(value), joiner, how, Materialized.with(null, null), true);
    }

    /** As {@link #leftJoin(KTable, Function, ValueJoiner)}, kept in a store. */
    public <R, KO, VO> KTable<K, R> leftJoin(
            KTable<KO, VO> other,
            Function<? super V, ? extends KO> foreignKey,
            ValueJoiner<? super V, ? super VO, ? extends R> joiner,
            Materialized<K, R, ?> materialized) {
        return byForeignKey(
                other,
                (key, value) -> foreignKey.apply(value),
                joiner,
                TableJoined.with(null, null),
                materialized,
                true);
    }

    /** As {@link #leftJoin(KTable, Function, ValueJoiner)}, named, kept in a store. */
    public <R, KO, VO> KTable<K, R> leftJoin(
            KTable<KO, VO> other,
            Function<? super V, ? extends KO> foreignKey,
            ValueJoiner<? super V, ? super VO, ? extends R> joiner,
            TableJoined<K, KO> how,
            Materialized<K, R, ?> materialized) {
        return byForeignKey(other, (key, value) -> foreignKey.apply(value), joiner, how, materialized, true);
    }

    /** As {@link #leftJoin(KTable, Function, ValueJoiner)}, with the key at hand. */
    public <R, KO, VO> KTable<K, R> leftJoin(
            KTable<KO, VO> other,
            BiFunction<? super K, ? super V, ? extends KO> foreignKey,
            ValueJoiner<? super V, ? super VO, ? extends R> joiner) {
        return byForeignKey(
                other, foreignKey, joiner, TableJoined.with(null, null), Materialized.with(null, null), true);
    }

    /** As {@link #leftJoin(KTable, Function, ValueJoiner)}, with the key at hand, named. */
    public <R, KO, VO> KTable<K, R> leftJoin(
            KTable<KO, VO> other,
            BiFunction<? super K, ? super V, ? extends KO> foreignKey,
            ValueJoiner<? super V, ? super VO, ? extends R> joiner,
            TableJoined<K, KO> how) {
        return byForeignKey(other, foreignKey, joiner, how, Materialized.with(null, null), true);
    }

    /** As {@link #leftJoin(KTable, Function, ValueJoiner)}, with the key at hand, kept in a store. */
    public <R, KO, VO> KTable<K, R> leftJoin(
            KTable<KO, VO> other,
            BiFunction<? super K, ? super V, ? extends KO> foreignKey,
            ValueJoiner<? super V, ? super VO, ? extends R> joiner,
            Materialized<K, R, ?> materialized) {
        return byForeignKey(other, foreignKey, joiner, TableJoined.with(null, null), materialized, true);
    }

    /** As {@link #leftJoin(KTable, Function, ValueJoiner)}, with the key at hand, named, kept in a store. */
    public <R, KO, VO> KTable<K, R> leftJoin(
            KTable<KO, VO> other,
            BiFunction<? super K, ? super V, ? extends KO> foreignKey,
            ValueJoiner<? super V, ? super VO, ? extends R> joiner,
            TableJoined<K, KO> how,
            Materialized<K, R, ?> materialized) {
        return byForeignKey(other, foreignKey, joiner, how, materialized, true);
    }

    @SuppressWarnings({"unchecked", "NullAway"}) // the user's functions take null where their operator may have none
    private <R, KO, VO> KTable<K, R> byForeignKey(
            KTable<KO, VO> other,
            BiFunction<? super K, ? super V, ? extends KO> foreignKey,
            ValueJoiner<? super V, ? super VO, ? extends R> joiner,
            TableJoined<K, KO> how,
            Materialized<K, R, ?> materialized,
            boolean isLeft) {
        var extract = (BiFunction<@Nullable Object, Object, @Nullable Object>) (BiFunction<?, ?, ?>) foreignKey;
        var join = (ValueJoiner<@Nullable Object, @Nullable Object, @Nullable Object>) (ValueJoiner<?, ?, ?>) joiner;
        return new ForeignKeyJoins<K, V, KO, VO, R>(graph, (KTable<K, V>) this, other, extract, join, isLeft)
                .add(how, materialized);
    }
}
