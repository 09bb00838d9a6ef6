package io.splashdam.streams.engine.dsl;

import io.splashdam.state.StoreSpec;
import io.splashdam.state.ValueLayout;
import io.splashdam.streams.engine.operator.OperatorFactory;
import io.splashdam.streams.engine.operator.join.GraceBuffer;
import io.splashdam.streams.engine.operator.join.StreamTableJoin;
import io.splashdam.streams.engine.operator.table.TableView;
import io.splashdam.streams.engine.topology.ProcessorNode;
import io.splashdam.streams.engine.topology.StoreSerdes;
import io.splashdam.streams.kstream.Joined;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.ValueJoiner;
import io.splashdam.streams.kstream.ValueJoinerWithKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/** The part of a {@link KStream} that joins it with tables. Owned by the thread that builds. */
abstract class WithTableJoins<K, V> extends WithStreamJoins<K, V> {
    WithTableJoins(
            Graph graph, String node, @Nullable Serde<K> keySerde, @Nullable Serde<V> valueSerde, boolean hasNewKeys) {
        super(graph, node, keySerde, valueSerde, hasNewKeys);
    }

    @Override
    public <O, R> KStream<K, R> join(KTable<K, O> table, ValueJoiner<? super V, ? super O, ? extends R> joiner) {
        return join(table, joiner, Joined.with(null, null, null));
    }

    @Override
    public <O, R> KStream<K, R> join(
            KTable<K, O> table, ValueJoiner<? super V, ? super O, ? extends R> joiner, Joined<K, V, O> how) {
        return join(table, withKey(joiner), how);
    }

    @Override
    public <O, R> KStream<K, R> join(
            KTable<K, O> table, ValueJoinerWithKey<? super K, ? super V, ? super O, ? extends R> joiner) {
        return join(table, joiner, Joined.with(null, null, null));
    }

    @Override
    public <O, R> KStream<K, R> join(
            KTable<K, O> table,
            ValueJoinerWithKey<? super K, ? super V, ? super O, ? extends R> joiner,
            Joined<K, V, O> how) {
        return joined(DslTable.of(table), joiner, how, false);
    }

    @Override
    public <O, R> KStream<K, R> leftJoin(KTable<K, O> table, ValueJoiner<? super V, ? super O, ? extends R> joiner) {
        return leftJoin(table, joiner, Joined.with(null, null, null));
    }

    @Override
    public <O, R> KStream<K, R> leftJoin(
            KTable<K, O> table, ValueJoiner<? super V, ? super O, ? extends R> joiner, Joined<K, V, O> how) {
        return leftJoin(table, withKey(joiner), how);
    }

    @Override
    public <O, R> KStream<K, R> leftJoin(
            KTable<K, O> table, ValueJoinerWithKey<? super K, ? super V, ? super O, ? extends R> joiner) {
        return leftJoin(table, joiner, Joined.with(null, null, null));
    }

    @Override
    public <O, R> KStream<K, R> leftJoin(
            KTable<K, O> table,
            ValueJoinerWithKey<? super K, ? super V, ? super O, ? extends R> joiner,
            Joined<K, V, O> how) {
        return joined(DslTable.of(table), joiner, how, true);
    }

    @SuppressWarnings("NullAway") // the user's function takes null where its operator may have none
    private <O, R> KStream<K, R> joined(
            DslTable<K, O> table,
            ValueJoinerWithKey<? super K, ? super V, ? super O, ? extends R> joiner,
            Joined<K, V, O> how,
            boolean isLeft) {
        Objects.requireNonNull(joiner, "joiner cannot be null");
        Objects.requireNonNull(how, "joined cannot be null");
        var join = (ValueJoinerWithKey<@Nullable Object, @Nullable Object, @Nullable Object, @Nullable Object>)
                (ValueJoinerWithKey<?, ?, ?, ?>) joiner;
        Serde<K> keys = how.keySerde() != null ? how.keySerde() : keySerde;
        String parent = keyedForJoin(how.named(), "", how.keySerde(), how.valueSerde());
        String name = graph.name(how.named(), isLeft ? "KSTREAM-LEFTJOIN-" : "KSTREAM-JOIN-");
        TableView view = table.origin().view();
        OperatorFactory operator = StreamTableJoin.of(view, isLeft, join::apply);
        List<String> stores = new ArrayList<>(view.stores());
        if (how.gracePeriod() != null) {
            String buffer = name + "-Buffer";
            GraceBuffer.GraceConfig held = new GraceBuffer.GraceConfig(
                    buffer,
                    keys,
                    how.valueSerde() != null ? how.valueSerde() : valueSerde,
                    checkedGraceMs(how.gracePeriod(), table));
            graph.builder()
                    .addStore(
                            new StoreSpec(buffer, ValueLayout.PLAIN, true),
                            new StoreSerdes(held.keySerde(), held.valueSerde()));
            operator = GraceBuffer.of(held, operator);
            stores.add(0, buffer);
        }
        graph.add(new ProcessorNode(name, List.of(parent), operator, stores));
        graph.builder().join(name, parent, table.node());
        if (isLeft) {
            graph.keepNullKeysBefore(name);
        }
        return new DslStream<>(graph, name, keys, null, false);
    }

    private static long checkedGraceMs(Duration grace, DslTable<?, ?> table) {
        if (!table.origin().isVersioned()) {
            throw new IllegalArgumentException("A join with a grace period needs a versioned table; keep "
                    + table.node() + " in a store made by Stores.persistentVersionedKeyValueStore");
        }
        if (grace.toMillis() > table.origin().historyMs()) {
            throw new IllegalArgumentException("Table " + table.node() + " keeps its history for "
                    + table.origin().historyMs() + " ms, but the join's grace period is " + grace.toMillis()
                    + " ms; keep it at least that long");
        }
        return grace.toMillis();
    }
}
