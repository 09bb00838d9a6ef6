package io.splashdam.engine.dsl;

import static io.splashdam.engine.dsl.Arguments.UNNAMED;
import static io.splashdam.engine.dsl.Arguments.given;

import io.splashdam.engine.operator.table.AggregateStore;
import io.splashdam.engine.operator.table.TableRequirements;
import io.splashdam.engine.operator.table.TableView;
import io.splashdam.engine.operator.window.WindowAggregate;
import io.splashdam.engine.operator.window.WindowedChanges;
import io.splashdam.engine.time.Emit;
import io.splashdam.engine.topology.StoreSerdes;
import io.splashdam.state.StoreSpec;
import io.splashdam.state.ValueLayout;
import io.splashdam.streams.kstream.Initializer;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Named;
import io.splashdam.streams.kstream.TimeWindowedCogroupedKStream;
import io.splashdam.streams.kstream.Windowed;
import io.splashdam.streams.kstream.WindowedSerdes;
import java.util.Objects;
import org.apache.kafka.common.serialization.Serde;

/** Implements {@link TimeWindowedCogroupedKStream} by adding nodes to the graph. Owned by the thread that builds the topology. */
final class DslCogroupTimeWindows<K, A> implements TimeWindowedCogroupedKStream<K, A> {
    private final Graph graph;
    private final DslCogroup<K, A> cogrouped;
    private final WindowCut windows;

    DslCogroupTimeWindows(Graph graph, DslCogroup<K, A> cogrouped, WindowCut windows) {
        this.graph = graph;
        this.cogrouped = cogrouped;
        this.windows = windows;
    }

    @Override
    public KTable<Windowed<K>, A> aggregate(Initializer<A> initializer) {
        return aggregate(initializer, UNNAMED, Materialized.with(null, null));
    }

    @Override
    public KTable<Windowed<K>, A> aggregate(Initializer<A> initializer, Named named) {
        return aggregate(initializer, named, Materialized.with(null, null));
    }

    @Override
    public KTable<Windowed<K>, A> aggregate(Initializer<A> initializer, Materialized<K, A, ?> materialized) {
        return aggregate(initializer, UNNAMED, materialized);
    }

    @Override
    @SuppressWarnings({"unchecked", "NullAway"}) // the user's functions take null where their operator may have none
    public KTable<Windowed<K>, A> aggregate(
            Initializer<A> initializer, Named named, Materialized<K, A, ?> materialized) {
        Objects.requireNonNull(initializer, "initializer can't be null");
        Objects.requireNonNull(materialized, "materialized can't be null");
        String store = graph.storeName(materialized.named(), DslCogroup.AGGREGATE);
        Serde<K> keys = cogrouped.keySerde(materialized);
        Serde<A> values = materialized.valueSerde();
        AggregateStore kept = new AggregateStore(store, keys, values, materialized.isCached());
        WindowedChanges changes = new WindowedChanges(Emit.ON_WINDOW_UPDATE, new TableRequirements());
        long retentionMs = MaterializedStores.retentionMs(materialized, windows.neededMs(), store, windows.needs());
        graph.builder()
                .addStore(
                        MaterializedStores.logged(
                                materialized,
                                new StoreSpec(
                                        store,
                                        ValueLayout.TIMESTAMPED,
                                        true,
                                        windows.shape(retentionMs, Emit.ON_WINDOW_UPDATE))),
                        new StoreSerdes(keys, values, windows.sizeMs()));
        String merge = cogrouped.merged(
                given(named),
                store,
                keys,
                add -> windows.aggregate(kept, changes, new WindowAggregate.Folding(initializer::apply, add::apply)));
        Serde<Windowed<K>> windowed =
                keys == null ? null : WindowedSerdes.timeWindowedSerdeFrom(keys, windows.sizeMs());
        return new DslTable<>(
                graph,
                merge,
                windowed,
                values,
                materialized.named() == null ? null : store,
                TableOrigin.windowed(TableView.ofWindows(kept, windowed), changes.requirements(), windows.graceMs()));
    }
}
