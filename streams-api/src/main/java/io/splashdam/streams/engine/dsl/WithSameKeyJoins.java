package io.splashdam.streams.engine.dsl;

import static io.splashdam.streams.kstream.internals.Arguments.given;

import io.splashdam.streams.engine.operator.join.TableTableJoin;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Named;
import io.splashdam.streams.kstream.ValueJoiner;
import io.splashdam.streams.kstream.internals.KTableImpl;
import java.util.Objects;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/** The part of a {@link KTable} that joins it with tables of the same keys. Owned by the thread that builds. */
abstract class WithSameKeyJoins<K, V> extends KTableImpl<K, V> {
    final Graph graph;
    final String node;
    final @Nullable Serde<K> keySerde;
    final @Nullable Serde<V> valueSerde;
    final TableOrigin origin;

    WithSameKeyJoins(
            Graph graph, String node, @Nullable Serde<K> keySerde, @Nullable Serde<V> valueSerde, TableOrigin origin) {
        this.graph = graph;
        this.node = node;
        this.keySerde = keySerde;
        this.valueSerde = valueSerde;
        this.origin = origin;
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
    public <O, R> KTable<K, R> join(KTable<K, O> other, ValueJoiner<? super V, ? super O, ? extends R> joiner) {
        return joined(other, joiner, TableTableJoin.Kind.INNER, null, null);
    }

    @Override
    public <O, R> KTable<K, R> join(
            KTable<K, O> other, ValueJoiner<? super V, ? super O, ? extends R> joiner, Named named) {
        return joined(other, joiner, TableTableJoin.Kind.INNER, given(named), null);
    }

    @Override
    public <O, R> KTable<K, R> join(
            KTable<K, O> other,
            ValueJoiner<? super V, ? super O, ? extends R> joiner,
            Materialized<K, R, ?> materialized) {
        Objects.requireNonNull(materialized, "materialized can't be null");
        return joined(other, joiner, TableTableJoin.Kind.INNER, null, materialized);
    }

    @Override
    public <O, R> KTable<K, R> join(
            KTable<K, O> other,
            ValueJoiner<? super V, ? super O, ? extends R> joiner,
            Named named,
            Materialized<K, R, ?> materialized) {
        Objects.requireNonNull(materialized, "materialized can't be null");
        return joined(other, joiner, TableTableJoin.Kind.INNER, given(named), materialized);
    }

    @Override
    public <O, R> KTable<K, R> leftJoin(KTable<K, O> other, ValueJoiner<? super V, ? super O, ? extends R> joiner) {
        return joined(other, joiner, TableTableJoin.Kind.LEFT, null, null);
    }

    @Override
    public <O, R> KTable<K, R> leftJoin(
            KTable<K, O> other, ValueJoiner<? super V, ? super O, ? extends R> joiner, Named named) {
        return joined(other, joiner, TableTableJoin.Kind.LEFT, given(named), null);
    }

    @Override
    public <O, R> KTable<K, R> leftJoin(
            KTable<K, O> other,
            ValueJoiner<? super V, ? super O, ? extends R> joiner,
            Materialized<K, R, ?> materialized) {
        Objects.requireNonNull(materialized, "materialized can't be null");
        return joined(other, joiner, TableTableJoin.Kind.LEFT, null, materialized);
    }

    @Override
    public <O, R> KTable<K, R> leftJoin(
            KTable<K, O> other,
            ValueJoiner<? super V, ? super O, ? extends R> joiner,
            Named named,
            Materialized<K, R, ?> materialized) {
        Objects.requireNonNull(materialized, "materialized can't be null");
        return joined(other, joiner, TableTableJoin.Kind.LEFT, given(named), materialized);
    }

    @Override
    public <O, R> KTable<K, R> outerJoin(KTable<K, O> other, ValueJoiner<? super V, ? super O, ? extends R> joiner) {
        return joined(other, joiner, TableTableJoin.Kind.OUTER, null, null);
    }

    @Override
    public <O, R> KTable<K, R> outerJoin(
            KTable<K, O> other, ValueJoiner<? super V, ? super O, ? extends R> joiner, Named named) {
        return joined(other, joiner, TableTableJoin.Kind.OUTER, given(named), null);
    }

    @Override
    public <O, R> KTable<K, R> outerJoin(
            KTable<K, O> other,
            ValueJoiner<? super V, ? super O, ? extends R> joiner,
            Materialized<K, R, ?> materialized) {
        Objects.requireNonNull(materialized, "materialized can't be null");
        return joined(other, joiner, TableTableJoin.Kind.OUTER, null, materialized);
    }

    @Override
    public <O, R> KTable<K, R> outerJoin(
            KTable<K, O> other,
            ValueJoiner<? super V, ? super O, ? extends R> joiner,
            Named named,
            Materialized<K, R, ?> materialized) {
        Objects.requireNonNull(materialized, "materialized can't be null");
        return joined(other, joiner, TableTableJoin.Kind.OUTER, given(named), materialized);
    }

    @SuppressWarnings("NullAway") // the user's function takes null where its operator may have none
    private <O, R> KTable<K, R> joined(
            KTable<K, O> other,
            ValueJoiner<? super V, ? super O, ? extends R> joiner,
            TableTableJoin.Kind kind,
            @Nullable Named named,
            @Nullable Materialized<K, R, ?> materialized) {
        Objects.requireNonNull(other, "other can't be null");
        Objects.requireNonNull(joiner, "joiner can't be null");
        var join = (ValueJoiner<@Nullable Object, @Nullable Object, @Nullable Object>) (ValueJoiner<?, ?, ?>) joiner;
        return new TableTableJoins<K, V, O, R>(
                        graph,
                        (DslTable<K, V>) this,
                        DslTable.of(other),
                        new TableTableJoin.Join(kind, (key, left, right) -> join.apply(left, right)))
                .add(named, materialized);
    }
}
