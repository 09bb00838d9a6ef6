package io.splashdam.engine.dsl;

import static io.splashdam.engine.dsl.Arguments.UNNAMED;
import static io.splashdam.engine.dsl.Arguments.given;

import io.splashdam.engine.operator.table.AggregateStore;
import io.splashdam.engine.operator.table.TableRequirements;
import io.splashdam.engine.operator.table.TableView;
import io.splashdam.engine.operator.window.SessionAggregate;
import io.splashdam.engine.operator.window.WindowedChanges;
import io.splashdam.engine.time.Emit;
import io.splashdam.engine.topology.StoreSerdes;
import io.splashdam.state.StoreShape;
import io.splashdam.state.StoreSpec;
import io.splashdam.state.ValueLayout;
import io.splashdam.streams.kstream.Initializer;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Merger;
import io.splashdam.streams.kstream.Named;
import io.splashdam.streams.kstream.SessionWindowedCogroupedKStream;
import io.splashdam.streams.kstream.SessionWindows;
import io.splashdam.streams.kstream.Windowed;
import io.splashdam.streams.kstream.WindowedSerdes;
import java.util.Objects;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/** Implements {@link SessionWindowedCogroupedKStream} by adding nodes to the graph. Owned by the thread that builds the topology. */
final class DslCogroupSessions<K, A> implements SessionWindowedCogroupedKStream<K, A> {
    private final Graph graph;
    private final DslCogroup<K, A> cogrouped;
    private final SessionWindows windows;

    DslCogroupSessions(Graph graph, DslCogroup<K, A> cogrouped, SessionWindows windows) {
        this.graph = graph;
        this.cogrouped = cogrouped;
        this.windows = windows;
    }

    @Override
    public KTable<Windowed<K>, A> aggregate(Initializer<A> initializer, Merger<? super K, A> sessionMerger) {
        return aggregate(initializer, sessionMerger, UNNAMED, Materialized.with(null, null));
    }

    @Override
    public KTable<Windowed<K>, A> aggregate(
            Initializer<A> initializer, Merger<? super K, A> sessionMerger, Named named) {
        return aggregate(initializer, sessionMerger, named, Materialized.with(null, null));
    }

    @Override
    public KTable<Windowed<K>, A> aggregate(
            Initializer<A> initializer, Merger<? super K, A> sessionMerger, Materialized<K, A, ?> materialized) {
        return aggregate(initializer, sessionMerger, UNNAMED, materialized);
    }

    @Override
    @SuppressWarnings({"unchecked", "NullAway"}) // the user's functions take null where their operator may have none
    public KTable<Windowed<K>, A> aggregate(
            Initializer<A> initializer,
            Merger<? super K, A> sessionMerger,
            Named named,
            Materialized<K, A, ?> materialized) {
        Objects.requireNonNull(initializer, "initializer can't be null");
        Objects.requireNonNull(sessionMerger, "sessionMerger can't be null");
        Objects.requireNonNull(materialized, "materialized can't be null");
        var merger = (Merger<Object, @Nullable Object>) (Merger<?, ?>) sessionMerger;
        String store = graph.storeName(materialized.named(), DslCogroup.AGGREGATE);
        Serde<K> keys = cogrouped.keySerde(materialized);
        Serde<A> values = materialized.valueSerde();
        AggregateStore kept = new AggregateStore(store, keys, values, materialized.isCached());
        WindowedChanges changes = new WindowedChanges(Emit.ON_WINDOW_UPDATE, new TableRequirements());
        long neededMs = windows.inactivityGap() + windows.gracePeriodMs();
        long retentionMs = MaterializedStores.retentionMs(
                materialized, neededMs, store, "its session inactivity gap plus the grace period");
        graph.builder()
                .addStore(
                        MaterializedStores.logged(
                                materialized,
                                new StoreSpec(store, ValueLayout.PLAIN, true, StoreShape.session(retentionMs))),
                        new StoreSerdes(keys, values));
        String merge = cogrouped.merged(
                given(named),
                store,
                keys,
                add -> SessionAggregate.of(
                        kept,
                        windows,
                        changes,
                        new SessionAggregate.Folds(initializer::apply, add::apply, merger::apply)));
        Serde<Windowed<K>> windowed = keys == null ? null : WindowedSerdes.sessionWindowedSerdeFrom(keys);
        return new DslTable<>(
                graph,
                merge,
                windowed,
                values,
                materialized.named() == null ? null : store,
                TableOrigin.windowed(TableView.ofWindows(kept, windowed), changes.requirements(), neededMs));
    }
}
