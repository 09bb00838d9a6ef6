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
import io.splashdam.streams.kstream.Aggregator;
import io.splashdam.streams.kstream.EmitStrategy;
import io.splashdam.streams.kstream.Initializer;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Merger;
import io.splashdam.streams.kstream.Named;
import io.splashdam.streams.kstream.Reducer;
import io.splashdam.streams.kstream.SessionWindowedKStream;
import io.splashdam.streams.kstream.SessionWindows;
import io.splashdam.streams.kstream.Windowed;
import io.splashdam.streams.kstream.WindowedSerdes;
import java.util.Objects;
import java.util.function.Consumer;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.jspecify.annotations.Nullable;

/** Implements {@link SessionWindowedKStream} by adding nodes to the graph. Owned by the thread that builds the topology. */
@SuppressWarnings("unchecked") // operators work on objects; the types are those that the user's own functions declare
final class DslSessions<K, V> implements SessionWindowedKStream<K, V> {
    private static final String AGGREGATE = "KSTREAM-AGGREGATE-";
    private static final String REDUCE = "KSTREAM-REDUCE-";

    private final DslGroupedStream<K, V> grouped;
    private final SessionWindows windows;
    private final Emit emit;
    private final @Nullable Consumer<KStream<K, V>> late;

    DslSessions(
            DslGroupedStream<K, V> grouped, SessionWindows windows, Emit emit, @Nullable Consumer<KStream<K, V>> late) {
        this.late = late;
        this.grouped = grouped;
        this.windows = windows;
        this.emit = emit;
    }

    @Override
    public SessionWindowedKStream<K, V> emitStrategy(EmitStrategy strategy) {
        return new DslSessions<>(grouped, windows, Emit.of(strategy), late);
    }

    @Override
    public SessionWindowedKStream<K, V> withLateRecords(Consumer<KStream<K, V>> records) {
        return new DslSessions<>(grouped, windows, emit, records);
    }

    @Override
    public SessionWindowedKStream<K, V> withLateRecords(String topic) {
        return withLateRecords(records -> records.to(topic));
    }

    @Override
    public KTable<Windowed<K>, Long> count() {
        return counted(null, Materialized.with(null, null));
    }

    @Override
    public KTable<Windowed<K>, Long> count(Named operator) {
        return counted(given(operator), Materialized.with(null, null));
    }

    @Override
    public KTable<Windowed<K>, Long> count(Materialized<K, Long, ?> materialized) {
        return count(UNNAMED, materialized);
    }

    @Override
    public KTable<Windowed<K>, Long> count(Named operator, Materialized<K, Long, ?> materialized) {
        Objects.requireNonNull(materialized, "materialized can't be null");
        if (materialized.named() == null) {
            grouped.graph().newName(AGGREGATE); // a number is used up: Kafka Streams does so
        }
        return counted(given(operator), materialized);
    }

    private KTable<Windowed<K>, Long> counted(@Nullable Named operator, Materialized<K, Long, ?> materialized) {
        SessionAggregate.Folds folds = new SessionAggregate.Folds(
                () -> 0L,
                (key, value, count) -> count == null ? 1L : (Long) count + 1,
                (key, one, other) -> one == null ? other : (Long) one + (Long) other);
        return table(operator, AGGREGATE, materialized, folds, Serdes.Long());
    }

    @Override
    public KTable<Windowed<K>, V> reduce(Reducer<V> reducer) {
        return reduce(reducer, Materialized.with(null, null));
    }

    @Override
    public KTable<Windowed<K>, V> reduce(Reducer<V> reducer, Named operator) {
        return reduce(reducer, operator, Materialized.with(null, null));
    }

    @Override
    public KTable<Windowed<K>, V> reduce(Reducer<V> reducer, Materialized<K, V, ?> materialized) {
        return reduce(reducer, UNNAMED, materialized);
    }

    @Override
    @SuppressWarnings("NullAway") // the user's function takes null where its operator may have none
    public KTable<Windowed<K>, V> reduce(Reducer<V> reducer, Named operator, Materialized<K, V, ?> materialized) {
        Objects.requireNonNull(reducer, "reducer can't be null");
        Objects.requireNonNull(materialized, "materialized can't be null");
        Reducer<@Nullable Object> reduce = (Reducer<@Nullable Object>) reducer;
        SessionAggregate.Folds folds = new SessionAggregate.Folds(
                () -> null,
                (key, value, before) -> before == null ? value : reduce.apply(before, value),
                (key, one, other) -> one == null ? other : reduce.apply(one, other));
        Serde<V> values = materialized.valueSerde() != null ? materialized.valueSerde() : grouped.valueSerde();
        return table(given(operator), REDUCE, materialized, folds, values);
    }

    @Override
    public <A> KTable<Windowed<K>, A> aggregate(
            Initializer<A> initializer,
            Aggregator<? super K, ? super V, A> aggregator,
            Merger<? super K, A> sessionMerger) {
        return aggregate(initializer, aggregator, sessionMerger, Materialized.with(null, null));
    }

    @Override
    public <A> KTable<Windowed<K>, A> aggregate(
            Initializer<A> initializer,
            Aggregator<? super K, ? super V, A> aggregator,
            Merger<? super K, A> sessionMerger,
            Named operator) {
        return aggregate(initializer, aggregator, sessionMerger, operator, Materialized.with(null, null));
    }

    @Override
    public <A> KTable<Windowed<K>, A> aggregate(
            Initializer<A> initializer,
            Aggregator<? super K, ? super V, A> aggregator,
            Merger<? super K, A> sessionMerger,
            Materialized<K, A, ?> materialized) {
        return aggregate(initializer, aggregator, sessionMerger, UNNAMED, materialized);
    }

    @Override
    @SuppressWarnings("NullAway") // the user's function takes null where its operator may have none
    public <A> KTable<Windowed<K>, A> aggregate(
            Initializer<A> initializer,
            Aggregator<? super K, ? super V, A> aggregator,
            Merger<? super K, A> sessionMerger,
            Named operator,
            Materialized<K, A, ?> materialized) {
        Objects.requireNonNull(initializer, "initializer can't be null");
        Objects.requireNonNull(aggregator, "aggregator can't be null");
        Objects.requireNonNull(sessionMerger, "sessionMerger can't be null");
        Objects.requireNonNull(materialized, "materialized can't be null");
        var add = (Aggregator<Object, @Nullable Object, @Nullable Object>) (Aggregator<?, ?, ?>) aggregator;
        var merge = (Merger<Object, @Nullable Object>) (Merger<?, ?>) sessionMerger;
        SessionAggregate.Folds folds = new SessionAggregate.Folds(initializer::apply, add::apply, merge::apply);
        return table(given(operator), AGGREGATE, materialized, folds, materialized.valueSerde());
    }

    private <A> KTable<Windowed<K>, A> table(
            @Nullable Named operator,
            String prefix,
            Materialized<K, A, ?> materialized,
            SessionAggregate.Folds folds,
            @Nullable Serde<A> values) {
        Serde<K> keys = grouped.keySerde(materialized);
        AggregateStore kept = new AggregateStore(
                grouped.graph().storeName(materialized.named(), prefix), keys, values, materialized.isCached());
        long retentionMs = MaterializedStores.retentionMs(
                materialized,
                windows.inactivityGap() + windows.gracePeriodMs(),
                kept.name(),
                "its session inactivity gap plus the grace period");
        StoreSpec store = MaterializedStores.logged(
                materialized, new StoreSpec(kept.name(), ValueLayout.PLAIN, true, StoreShape.session(retentionMs)));
        TableRequirements demand = new TableRequirements();
        String name = grouped.add(
                operator,
                prefix,
                store,
                new StoreSerdes(keys, values),
                SessionAggregate.of(kept, windows, new WindowedChanges(emit, demand, late != null), folds));
        grouped.keepLate(name, late);
        Serde<Windowed<K>> windowed = keys == null ? null : WindowedSerdes.sessionWindowedSerdeFrom(keys);
        return new DslTable<>(
                grouped.graph(),
                name,
                windowed,
                values,
                kept.name(),
                TableOrigin.windowed(
                        TableView.ofWindows(kept, windowed),
                        demand,
                        windows.inactivityGap() + windows.gracePeriodMs()));
    }
}
