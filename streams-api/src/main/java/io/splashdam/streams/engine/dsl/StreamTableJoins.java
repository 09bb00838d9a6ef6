package io.splashdam.streams.engine.dsl;

import io.splashdam.state.StoreSpec;
import io.splashdam.state.ValueLayout;
import io.splashdam.streams.engine.operator.OperatorFactory;
import io.splashdam.streams.engine.operator.join.GraceBuffer;
import io.splashdam.streams.engine.operator.join.StreamTableJoin;
import io.splashdam.streams.engine.operator.table.TableView;
import io.splashdam.streams.engine.topology.OperatorKind;
import io.splashdam.streams.engine.topology.ProcessorNode;
import io.splashdam.streams.engine.topology.StoreSerdes;
import io.splashdam.streams.kstream.Joined;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.ValueJoinerWithKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/** Adds the nodes of a join of a stream with a table. */
final class StreamTableJoins {
    private StreamTableJoins() {}

    /** Adds a join, and the repartitioning before it. Returns its result. */
    @SuppressWarnings({"unchecked", "NullAway"}) // the user's function takes null where its operator may have none
    static <K, V, O, R> KStream<K, R> join(
            DslStream<K, V> stream,
            DslTable<K, O> table,
            ValueJoinerWithKey<? super K, ? super V, ? super O, ? extends R> joiner,
            Joined<K, V, O> how,
            boolean isLeft) {
        Objects.requireNonNull(joiner, "joiner cannot be null");
        Objects.requireNonNull(how, "joined cannot be null");
        var join = (ValueJoinerWithKey<@Nullable Object, @Nullable Object, @Nullable Object, @Nullable Object>)
                (ValueJoinerWithKey<?, ?, ?, ?>) joiner;
        Graph graph = stream.graph;
        Serde<K> keys = how.keySerde() != null ? how.keySerde() : stream.keySerde;
        String parent = stream.keyedForJoin(how.named(), "", how.keySerde(), how.valueSerde());
        String name = graph.name(how.named(), isLeft ? "KSTREAM-LEFTJOIN-" : "KSTREAM-JOIN-");
        TableView view = table.origin().view();
        OperatorFactory operator = StreamTableJoin.of(view, isLeft, join::apply);
        List<String> stores = new ArrayList<>(view.stores());
        if (how.gracePeriod() != null) {
            String buffer = name + "-Buffer";
            GraceBuffer.GraceConfig held = new GraceBuffer.GraceConfig(
                    buffer,
                    keys,
                    how.valueSerde() != null ? how.valueSerde() : stream.valueSerde,
                    checkedGraceMs(how.gracePeriod(), table));
            graph.builder()
                    .addStore(
                            new StoreSpec(buffer, ValueLayout.PLAIN, true),
                            StoreSerdes.ofBuffer(held.keySerde(), held.valueSerde())
                                    .withKeyLayout(GraceBuffer.KEYS));
            operator = GraceBuffer.of(held, view, operator);
            stores.add(0, buffer);
        }
        graph.add(new ProcessorNode(name, List.of(parent), operator.as(OperatorKind.STREAM_TABLE_JOIN), stores));
        graph.builder().join(name, parent, table.node());
        if (isLeft) {
            graph.keepNullKeysBefore(name);
        }
        return new DslStream<>(graph, name, keys, null, false);
    }

    private static long checkedGraceMs(Duration grace, DslTable<?, ?> table) {
        if (!table.origin().isVersioned()) {
            throw new IllegalArgumentException(
                    "A join with a grace period needs a versioned table; keep the table in a store made by Stores.persistentVersionedKeyValueStore");
        }
        if (grace.toMillis() > table.origin().historyMs()) {
            throw new IllegalArgumentException("The joined table keeps its history for "
                    + table.origin().historyMs() + " ms, but the join's grace period is " + grace.toMillis()
                    + " ms; keep it at least that long");
        }
        return grace.toMillis();
    }
}
