package io.splashdam.streams.engine.dsl;

import io.splashdam.state.StoreShape;
import io.splashdam.state.StoreSpec;
import io.splashdam.state.ValueLayout;
import io.splashdam.streams.engine.operator.OperatorContext;
import io.splashdam.streams.engine.operator.OperatorFactory;
import io.splashdam.streams.engine.operator.RowPartitioner;
import io.splashdam.streams.engine.operator.window.Deduplicate;
import io.splashdam.streams.engine.operator.window.IdHeader;
import io.splashdam.streams.engine.task.IdPartitioner;
import io.splashdam.streams.engine.topology.OperatorKind;
import io.splashdam.streams.engine.topology.Profile;
import io.splashdam.streams.engine.topology.StoreSerdes;
import io.splashdam.streams.engine.values.IdDigest;
import io.splashdam.streams.kstream.Held;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KeyValueMapper;
import io.splashdam.streams.kstream.internals.Arguments;
import io.splashdam.streams.serde.JsonSerde;
import java.time.Duration;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.Serializer;
import org.jspecify.annotations.Nullable;

/** Adds a deduplication to the graph. Owned by the thread that builds the topology. */
final class DslDeduplication<K, V> {
    private final DslStream<K, V> stream;
    private final Graph graph;
    private final long periodMs;
    private final Held<K, V> how;
    private final String name;

    DslDeduplication(DslStream<K, V> stream, Duration period, Held<K, V> held) {
        Profile.expectSplashdam("deduplicate");
        this.stream = stream;
        this.graph = stream.graph;
        // The limit keeps sums of times from overflowing.
        this.periodMs = Math.min(Arguments.nonNegativeMs(period, "period"), Long.MAX_VALUE / 8);
        this.how = held.orElse(stream.keySerde, stream.valueSerde);
        this.name = graph.name(how.named(), "KSTREAM-DEDUPLICATE-");
    }

    KStream<K, V> byKey() {
        add(stream.hasNewKeys ? repartition("-by-key", stream.node, null) : stream.node, false);
        return new DslStream<>(graph, name, how.keySerde(), how.valueSerde(), false);
    }

    KStream<K, V> byId(KeyValueMapper<? super K, ? super V, ?> selector) {
        OperatorFactory ids = context -> idHeader(context, selector);
        graph.addProcessor(name + "-id", stream.node, ids.as(OperatorKind.PASS));
        add(repartition("-by-id", name + "-id", new IdPartitioner()), true);
        return new DslStream<>(graph, repartition("-by-key", name, null), how.keySerde(), how.valueSerde(), false);
    }

    // Operators work on objects, and a record may have no key or no value.
    @SuppressWarnings({"unchecked", "NullAway"})
    private IdHeader idHeader(OperatorContext context, KeyValueMapper<? super K, ? super V, ?> selector) {
        Serializer<Object> json = JsonSerde.of(Object.class).forKeys().serializer();
        IdDigest digest = new IdDigest(graph::nameOf, value -> json.serialize("", value));
        return new IdHeader(context, (key, value) -> selector.apply((K) key, (V) value), digest);
    }

    private String repartition(String suffix, String parent, @Nullable RowPartitioner partitioner) {
        RepartitionNodes names = graph.repartitionNames(name + suffix);
        graph.keepNullKeys(names);
        return graph.addRepartition(names, parent, how.keySerde(), how.valueSerde(), 0, partitioner)
                .source();
    }

    private void add(String parent, boolean hasIdHeaders) {
        var store =
                new StoreSpec(name + "-store", ValueLayout.TIMESTAMPED, true, StoreShape.window(2 * periodMs, false));
        Serde<?> keys = hasIdHeaders ? Serdes.ByteArray() : how.keySerde();
        graph.builder().addStore(store, new StoreSerdes(keys, Serdes.ByteArray(), 1).withWindows("periods of ids", 0));
        var operator = OperatorFactory.withoutUserCode(
                context -> new Deduplicate(context, store.name(), periodMs, hasIdHeaders));
        graph.addProcessor(name, parent, operator.as(OperatorKind.DEDUPLICATE));
        graph.builder().connect(name, store.name());
        graph.needsTransactions = true;
    }
}
