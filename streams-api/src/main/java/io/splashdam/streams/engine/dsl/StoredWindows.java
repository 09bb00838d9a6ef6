package io.splashdam.streams.engine.dsl;

import io.splashdam.state.StoreShape;
import io.splashdam.state.StoreSpec;
import io.splashdam.streams.engine.operator.table.AggregateStore;
import io.splashdam.streams.engine.operator.table.TableView;
import io.splashdam.streams.engine.operator.window.WindowedChanges;
import io.splashdam.streams.engine.time.Emit;
import io.splashdam.streams.engine.topology.StoreSerdes;
import io.splashdam.streams.engine.topology.WindowClosing;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Windowed;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/** Describes the store of a windowed aggregation before it is part of the graph. Immutable. */
record StoredWindows<K, A>(
        WindowCut windows,
        Materialized<K, A, ?> materialized,
        String name,
        @Nullable Serde<K> keys,
        @Nullable Serde<A> values,
        WindowedChanges changes) {

    AggregateStore kept() {
        return new AggregateStore(name, keys, values, materialized.isCached());
    }

    StoreSpec spec() {
        long retentionMs = MaterializedStores.retentionMs(materialized, windows.neededMs(), name, windows.needs());
        StoreSpec spec = windows.spec(name, retentionMs, changes.emit());
        return spec.shape().kind() == StoreShape.Kind.SESSION
                ? MaterializedStores.ofSessions(materialized, spec, changes.emit())
                : MaterializedStores.ofWindows(
                        materialized,
                        spec,
                        serdes().windowSize().ms(),
                        windows instanceof WindowCut.Sliding,
                        changes.emit());
    }

    StoreSerdes serdes() {
        StoreSerdes serdes = windows.serdes(keys, values);
        if (changes.emit() == Emit.ON_WINDOW_CLOSE) {
            return serdes.withRelease(StoreSerdes.Release.BY_EVENT_TIME);
        }
        boolean isOptional = !windows.hasGracePeriod() && !changes.isLateForwarded();
        return serdes.withCache(materialized.isCached())
                .withClosing(new WindowClosing(isOptional, materialized.retention() != null, false));
    }

    /** Returns the table whose changes a node forwards. */
    KTable<Windowed<K>, A> table(Graph graph, String node) {
        Serde<K> plain = keys != null ? keys : graph.declaredSerde(true, null);
        Serde<Windowed<K>> windowed = plain == null ? null : windows.windowedSerde(plain);
        WindowCut results = changes.emit() == Emit.ON_WINDOW_CLOSE ? windows.asFinal() : windows;
        return new DslTable<>(
                graph,
                node,
                windowed,
                values,
                materialized.named() == null ? null : name,
                TableOrigin.windowed(TableView.ofWindows(kept()), changes.requirements(), results));
    }
}
