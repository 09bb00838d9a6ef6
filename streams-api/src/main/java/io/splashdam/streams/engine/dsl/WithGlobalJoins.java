package io.splashdam.streams.engine.dsl;

import static io.splashdam.streams.kstream.internals.Arguments.UNNAMED;
import static io.splashdam.streams.kstream.internals.Arguments.given;

import io.splashdam.streams.engine.operator.join.StreamTableJoin;
import io.splashdam.streams.engine.operator.table.TableView;
import io.splashdam.streams.engine.topology.ProcessorNode;
import io.splashdam.streams.kstream.GlobalKTable;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KeyValueMapper;
import io.splashdam.streams.kstream.Named;
import io.splashdam.streams.kstream.ValueJoiner;
import io.splashdam.streams.kstream.ValueJoinerWithKey;
import io.splashdam.streams.kstream.ValueJoinerWithStreamAndMappedKey;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/** The part of a {@link KStream} that joins it with global tables. Owned by the thread that builds. */
abstract class WithGlobalJoins<K, V> extends WithTableJoins<K, V> {
    WithGlobalJoins(
            Graph graph, String node, @Nullable Serde<K> keySerde, @Nullable Serde<V> valueSerde, boolean hasNewKeys) {
        super(graph, node, keySerde, valueSerde, hasNewKeys);
    }

    @Override
    public <L, O, R> KStream<K, R> join(
            GlobalKTable<L, O> table,
            KeyValueMapper<? super K, ? super V, ? extends L> keys,
            ValueJoiner<? super V, ? super O, ? extends R> joiner) {
        return join(table, keys, joiner, UNNAMED);
    }

    @Override
    public <L, O, R> KStream<K, R> join(
            GlobalKTable<L, O> table,
            KeyValueMapper<? super K, ? super V, ? extends L> keys,
            ValueJoiner<? super V, ? super O, ? extends R> joiner,
            Named named) {
        return join(table, keys, withKey(joiner), named);
    }

    @Override
    public <L, O, R> KStream<K, R> join(
            GlobalKTable<L, O> table,
            KeyValueMapper<? super K, ? super V, ? extends L> keys,
            ValueJoinerWithKey<? super K, ? super V, ? super O, ? extends R> joiner) {
        return join(table, keys, joiner, UNNAMED);
    }

    @Override
    public <L, O, R> KStream<K, R> join(
            GlobalKTable<L, O> table,
            KeyValueMapper<? super K, ? super V, ? extends L> keys,
            ValueJoinerWithKey<? super K, ? super V, ? super O, ? extends R> joiner,
            Named named) {
        Objects.requireNonNull(joiner, "joiner cannot be null");
        return joined(table, keys, (key, mapped, left, right) -> joiner.apply(key, left, right), given(named), false);
    }

    @Override
    public <L, O, R> KStream<K, R> join(
            GlobalKTable<L, O> table,
            KeyValueMapper<? super K, ? super V, ? extends L> keys,
            ValueJoinerWithStreamAndMappedKey<? super K, ? super L, ? super V, ? super O, ? extends R> joiner) {
        return joined(table, keys, joiner, null, false);
    }

    @Override
    public <L, O, R> KStream<K, R> join(
            GlobalKTable<L, O> table,
            KeyValueMapper<? super K, ? super V, ? extends L> keys,
            ValueJoinerWithStreamAndMappedKey<? super K, ? super L, ? super V, ? super O, ? extends R> joiner,
            Named named) {
        return joined(table, keys, joiner, given(named), false);
    }

    @Override
    public <L, O, R> KStream<K, R> leftJoin(
            GlobalKTable<L, O> table,
            KeyValueMapper<? super K, ? super V, ? extends L> keys,
            ValueJoiner<? super V, ? super O, ? extends R> joiner) {
        return leftJoin(table, keys, joiner, UNNAMED);
    }

    @Override
    public <L, O, R> KStream<K, R> leftJoin(
            GlobalKTable<L, O> table,
            KeyValueMapper<? super K, ? super V, ? extends L> keys,
            ValueJoiner<? super V, ? super O, ? extends R> joiner,
            Named named) {
        return leftJoin(table, keys, withKey(joiner), named);
    }

    @Override
    public <L, O, R> KStream<K, R> leftJoin(
            GlobalKTable<L, O> table,
            KeyValueMapper<? super K, ? super V, ? extends L> keys,
            ValueJoinerWithKey<? super K, ? super V, ? super O, ? extends R> joiner) {
        return leftJoin(table, keys, joiner, UNNAMED);
    }

    @Override
    public <L, O, R> KStream<K, R> leftJoin(
            GlobalKTable<L, O> table,
            KeyValueMapper<? super K, ? super V, ? extends L> keys,
            ValueJoinerWithKey<? super K, ? super V, ? super O, ? extends R> joiner,
            Named named) {
        Objects.requireNonNull(joiner, "joiner cannot be null");
        return joined(table, keys, (key, mapped, left, right) -> joiner.apply(key, left, right), given(named), true);
    }

    @Override
    public <L, O, R> KStream<K, R> leftJoin(
            GlobalKTable<L, O> table,
            KeyValueMapper<? super K, ? super V, ? extends L> keys,
            ValueJoinerWithStreamAndMappedKey<? super K, ? super L, ? super V, ? super O, ? extends R> joiner) {
        return joined(table, keys, joiner, null, true);
    }

    @Override
    public <L, O, R> KStream<K, R> leftJoin(
            GlobalKTable<L, O> table,
            KeyValueMapper<? super K, ? super V, ? extends L> keys,
            ValueJoinerWithStreamAndMappedKey<? super K, ? super L, ? super V, ? super O, ? extends R> joiner,
            Named named) {
        return joined(table, keys, joiner, given(named), true);
    }

    @SuppressWarnings({"unchecked", "NullAway"}) // the user's functions take null where their operator may have none
    private <L, O, R> KStream<K, R> joined(
            GlobalKTable<L, O> table,
            KeyValueMapper<? super K, ? super V, ? extends L> keys,
            ValueJoinerWithStreamAndMappedKey<? super K, ? super L, ? super V, ? super O, ? extends R> joiner,
            @Nullable Named named,
            boolean isLeft) {
        Objects.requireNonNull(table, "globalTable cannot be null");
        Objects.requireNonNull(keys, "keySelector cannot be null");
        Objects.requireNonNull(joiner, "joiner cannot be null");
        var join = (ValueJoinerWithStreamAndMappedKey<Object, Object, Object, Object, Object>)
                (ValueJoinerWithStreamAndMappedKey<?, ?, ?, ?, ?>) joiner;
        var key = (KeyValueMapper<@Nullable Object, @Nullable Object, @Nullable Object>) (KeyValueMapper<?, ?, ?>) keys;
        String name = graph.name(named, "KSTREAM-LEFTJOIN-"); // of inner joins, too: Kafka Streams names them so
        graph.add(new ProcessorNode(
                name,
                List.of(node),
                StreamTableJoin.ofMappedKeys(
                        TableView.ofShared(((DslGlobalTable<L, O>) table).store()), key::apply, isLeft, join::apply),
                List.of()));
        if (isLeft) {
            graph.keepNullKeysBefore(name);
        }
        return new DslStream<>(graph, name, keySerde, null, hasNewKeys);
    }
}
