package io.splashdam.streams.engine.dsl;

import io.splashdam.streams.engine.operator.join.StreamTableJoin;
import io.splashdam.streams.engine.operator.table.TableView;
import io.splashdam.streams.engine.topology.ProcessorNode;
import io.splashdam.streams.kstream.GlobalKTable;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KeyValueMapper;
import io.splashdam.streams.kstream.Named;
import io.splashdam.streams.kstream.ValueJoinerWithStreamAndMappedKey;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Adds the node of a join of a stream with a global table. */
final class GlobalTableJoins {
    private GlobalTableJoins() {}

    /** Adds a join, and returns its result. */
    @SuppressWarnings({"unchecked", "NullAway"}) // the user's functions take null where their operator may have none
    static <K, V, L, O, R> KStream<K, R> join(
            DslStream<K, V> stream,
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
        Graph graph = stream.graph;
        // Kafka Streams uses this prefix for inner joins too.
        String name = graph.name(named, "KSTREAM-LEFTJOIN-");
        graph.add(new ProcessorNode(
                name,
                List.of(stream.node),
                StreamTableJoin.ofMappedKeys(
                        TableView.ofShared(((DslGlobalTable<L, O>) table).store()), key::apply, isLeft, join::apply),
                List.of()));
        if (isLeft) {
            graph.keepNullKeysBefore(name);
        }
        return new DslStream<>(graph, name, stream.keySerde, null, stream.hasNewKeys);
    }
}
