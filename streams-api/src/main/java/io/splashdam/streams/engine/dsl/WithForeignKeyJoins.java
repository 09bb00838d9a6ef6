package io.splashdam.streams.engine.dsl;

import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.TableJoined;
import io.splashdam.streams.kstream.ValueJoiner;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/** The part of a {@link KTable} that joins it with tables of other keys. Owned by the thread that builds. */
abstract class WithForeignKeyJoins<K, V> extends WithSameKeyJoins<K, V> {
    WithForeignKeyJoins(
            Graph graph, String node, @Nullable Serde<K> keySerde, @Nullable Serde<V> valueSerde, TableOrigin origin) {
        super(graph, node, keySerde, valueSerde, origin);
    }

    @Override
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

    @Override
    public <R, KO, VO> KTable<K, R> join(
            KTable<KO, VO> other,
            Function<? super V, ? extends KO> foreignKey,
            ValueJoiner<? super V, ? super VO, ? extends R> joiner,
            TableJoined<K, KO> how) {
        return byForeignKey(
                other, (key, value) -> foreignKey.apply(value), joiner, how, Materialized.with(null, null), false);
    }

    @Override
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

    @Override
    public <R, KO, VO> KTable<K, R> join(
            KTable<KO, VO> other,
            Function<? super V, ? extends KO> foreignKey,
            ValueJoiner<? super V, ? super VO, ? extends R> joiner,
            TableJoined<K, KO> how,
            Materialized<K, R, ?> materialized) {
        return byForeignKey(other, (key, value) -> foreignKey.apply(value), joiner, how, materialized, false);
    }

    @Override
    public <R, KO, VO> KTable<K, R> join(
            KTable<KO, VO> other,
            BiFunction<? super K, ? super V, ? extends KO> foreignKey,
            ValueJoiner<? super V, ? super VO, ? extends R> joiner) {
        return byForeignKey(
                other, foreignKey, joiner, TableJoined.with(null, null), Materialized.with(null, null), false);
    }

    @Override
    public <R, KO, VO> KTable<K, R> join(
            KTable<KO, VO> other,
            BiFunction<? super K, ? super V, ? extends KO> foreignKey,
            ValueJoiner<? super V, ? super VO, ? extends R> joiner,
            TableJoined<K, KO> how) {
        return byForeignKey(other, foreignKey, joiner, how, Materialized.with(null, null), false);
    }

    @Override
    public <R, KO, VO> KTable<K, R> join(
            KTable<KO, VO> other,
            BiFunction<? super K, ? super V, ? extends KO> foreignKey,
            ValueJoiner<? super V, ? super VO, ? extends R> joiner,
            Materialized<K, R, ?> materialized) {
        return byForeignKey(other, foreignKey, joiner, TableJoined.with(null, null), materialized, false);
    }

    @Override
    public <R, KO, VO> KTable<K, R> join(
            KTable<KO, VO> other,
            BiFunction<? super K, ? super V, ? extends KO> foreignKey,
            ValueJoiner<? super V, ? super VO, ? extends R> joiner,
            TableJoined<K, KO> how,
            Materialized<K, R, ?> materialized) {
        return byForeignKey(other, foreignKey, joiner, how, materialized, false);
    }

    @Override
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

    @Override
    public <R, KO, VO> KTable<K, R> leftJoin(
            KTable<KO, VO> other,
            Function<? super V, ? extends KO> foreignKey,
            ValueJoiner<? super V, ? super VO, ? extends R> joiner,
            TableJoined<K, KO> how) {
        return byForeignKey(
                other, (key, value) -> foreignKey.apply(value), joiner, how, Materialized.with(null, null), true);
    }

    @Override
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

    @Override
    public <R, KO, VO> KTable<K, R> leftJoin(
            KTable<KO, VO> other,
            Function<? super V, ? extends KO> foreignKey,
            ValueJoiner<? super V, ? super VO, ? extends R> joiner,
            TableJoined<K, KO> how,
            Materialized<K, R, ?> materialized) {
        return byForeignKey(other, (key, value) -> foreignKey.apply(value), joiner, how, materialized, true);
    }

    @Override
    public <R, KO, VO> KTable<K, R> leftJoin(
            KTable<KO, VO> other,
            BiFunction<? super K, ? super V, ? extends KO> foreignKey,
            ValueJoiner<? super V, ? super VO, ? extends R> joiner) {
        return byForeignKey(
                other, foreignKey, joiner, TableJoined.with(null, null), Materialized.with(null, null), true);
    }

    @Override
    public <R, KO, VO> KTable<K, R> leftJoin(
            KTable<KO, VO> other,
            BiFunction<? super K, ? super V, ? extends KO> foreignKey,
            ValueJoiner<? super V, ? super VO, ? extends R> joiner,
            TableJoined<K, KO> how) {
        return byForeignKey(other, foreignKey, joiner, how, Materialized.with(null, null), true);
    }

    @Override
    public <R, KO, VO> KTable<K, R> leftJoin(
            KTable<KO, VO> other,
            BiFunction<? super K, ? super V, ? extends KO> foreignKey,
            ValueJoiner<? super V, ? super VO, ? extends R> joiner,
            Materialized<K, R, ?> materialized) {
        return byForeignKey(other, foreignKey, joiner, TableJoined.with(null, null), materialized, true);
    }

    @Override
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
        Objects.requireNonNull(other, "foreignKeyTable can't be null");
        Objects.requireNonNull(foreignKey, "foreignKeyExtractor can't be null");
        Objects.requireNonNull(joiner, "joiner can't be null");
        Objects.requireNonNull(how, "tableJoined can't be null");
        Objects.requireNonNull(materialized, "materialized can't be null");
        var extract = (BiFunction<@Nullable Object, Object, @Nullable Object>) (BiFunction<?, ?, ?>) foreignKey;
        var join = (ValueJoiner<@Nullable Object, @Nullable Object, @Nullable Object>) (ValueJoiner<?, ?, ?>) joiner;
        return new ForeignKeyJoins<K, V, KO, VO, R>(
                        graph, (DslTable<K, V>) this, DslTable.of(other), extract, join, isLeft)
                .add(how, materialized);
    }
}
