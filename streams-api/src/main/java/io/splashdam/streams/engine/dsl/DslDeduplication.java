package io.splashdam.streams.engine.dsl;

import io.splashdam.state.StoreShape;
import io.splashdam.state.StoreSpec;
import io.splashdam.state.ValueLayout;
import io.splashdam.streams.engine.operator.FlatMap;
import io.splashdam.streams.engine.operator.OperatorFactory;
import io.splashdam.streams.engine.operator.window.Deduplicate;
import io.splashdam.streams.engine.serde.RowSerde;
import io.splashdam.streams.engine.task.PartitionHash;
import io.splashdam.streams.engine.topology.OperatorKind;
import io.splashdam.streams.engine.topology.Profile;
import io.splashdam.streams.engine.topology.StoreSerdes;
import io.splashdam.streams.engine.values.Fingerprint;
import io.splashdam.streams.kstream.Held;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KeyValueMapper;
import io.splashdam.streams.kstream.Ranked;
import io.splashdam.streams.kstream.internals.Arguments;
import io.splashdam.streams.serde.JsonSerde;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.AbstractMap.SimpleEntry;
import java.util.List;
import java.util.UUID;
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
        String node = stream.node;
        add(stream.hasNewKeys ? repartition("-by-key", node, how.keySerde(), how.valueSerde()) : node, how.keySerde());
        return new DslStream<>(graph, name, how.keySerde(), how.valueSerde(), false);
    }

    // Operators work on objects, and a record may have no key or no value.
    @SuppressWarnings({"unchecked", "NullAway"})
    KStream<K, V> byId(KeyValueMapper<? super K, ? super V, ?> selector) {
        Serializer<Object> json = JsonSerde.of(Object.class).forKeys().serializer();
        graph.addProcessor(name + "-id", stream.node, FlatMap.of((key, value) -> {
            Object id = selector.apply((K) key, (V) value);
            // Avro has its own class for strings.
            byte[] bytes = json.serialize("", id instanceof CharSequence ? id.toString() : id);
            return List.of(new SimpleEntry<>(id == null ? null : withClasses(id, bytes), RowSerde.single(key, value)));
        }));
        Serde<?> ids = Serdes.ByteArray();
        add(repartition("-by-id", name + "-id", ids, new RowSerde<>(how.keySerde(), how.valueSerde(), null)), ids);
        graph.addProcessor(name + "-key", name, FlatMap.of((id, rows) -> {
            Ranked<?, ?> row = ((List<Ranked<?, ?>>) rows).get(0);
            return List.of(new SimpleEntry<>(row.key(), row.value()));
        }));
        String last = repartition("-by-key", name + "-key", how.keySerde(), how.valueSerde());
        return new DslStream<>(graph, last, how.keySerde(), how.valueSerde(), false);
    }

    /** Puts the classes of an id into a tag before its JSON. A tag is not hashed, so the JSON alone selects the task. */
    private byte[] withClasses(Object id, byte[] json) {
        UUID classes = Fingerprint.of(id, graph::nameOf);
        if (classes == null) {
            return json;
        }
        byte[] tag = (PartitionHash.KEY_TAG + classes + ":").getBytes(StandardCharsets.ISO_8859_1);
        return ByteBuffer.allocate(tag.length + json.length).put(tag).put(json).array();
    }

    private String repartition(String suffix, String parent, @Nullable Serde<?> keys, @Nullable Serde<?> values) {
        RepartitionNodes names = graph.repartitionNames(name + suffix);
        graph.keepNullKeys(names);
        return graph.addRepartition(names, parent, keys, values, 0, null).source();
    }

    private void add(String parent, @Nullable Serde<?> keys) {
        var store = new StoreSpec(name + "-store", ValueLayout.PLAIN, true, StoreShape.window(2 * periodMs, true));
        graph.builder().addStore(store, new StoreSerdes(keys, Serdes.Long(), 1).withWindows("deduplication", 0));
        var operator = OperatorFactory.withoutUserCode(context -> new Deduplicate(context, store.name(), periodMs));
        graph.addProcessor(name, parent, operator.as(OperatorKind.DEDUPLICATE));
        graph.builder().connect(name, store.name());
        graph.needsTransactions = true;
    }
}
