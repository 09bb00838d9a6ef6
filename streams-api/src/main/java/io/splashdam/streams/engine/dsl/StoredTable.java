package io.splashdam.streams.engine.dsl;

import io.splashdam.state.StoreShape;
import io.splashdam.state.StoreSpec;
import io.splashdam.state.ValueLayout;
import io.splashdam.streams.engine.operator.table.AggregateStore;
import io.splashdam.streams.engine.topology.Profile;
import io.splashdam.streams.engine.topology.StoreSerdes;
import io.splashdam.streams.kstream.Materialized;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/** A table's store, not yet part of the graph. */
public record StoredTable(AggregateStore kept, StoreSpec spec) {
    public static StoredTable of(
            String name, Materialized<?, ?, ?> how, @Nullable Serde<?> keySerde, @Nullable Serde<?> valueSerde) {
        return new StoredTable(
                new AggregateStore(name, keySerde, valueSerde, how.isCached()),
                MaterializedStores.logged(
                        how, new StoreSpec(name, ValueLayout.TIMESTAMPED, true, how.unwrap(StoreShape.class))));
    }

    /** Returns a store for which Kafka Streams uses the default serdes, although its table has those of its input. */
    static StoredTable inheriting(
            String name, Materialized<?, ?, ?> how, @Nullable Serde<?> keys, @Nullable Serde<?> values) {
        return Profile.isKafkaStreams() ? of(name, how, how.keySerde(), how.valueSerde()) : of(name, how, keys, values);
    }

    StoreShape shape() {
        return spec.shape();
    }

    void addTo(Graph graph) {
        graph.builder()
                .addStore(
                        spec,
                        StoreSerdes.ofTable(kept.keySerde(), kept.valueSerde(), shape())
                                .withCache(kept.isCached()));
    }

    void addTo(Graph graph, String node) {
        // A later operator may be the first that requires the store.
        graph.builder().onBehalfOf(node, () -> addTo(graph));
        graph.builder().connect(node, kept.name());
    }
}
