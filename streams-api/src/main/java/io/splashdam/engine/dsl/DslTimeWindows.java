package io.splashdam.engine.dsl;

import static io.splashdam.engine.dsl.Arguments.UNNAMED;
import static io.splashdam.engine.dsl.Arguments.given;

import io.splashdam.engine.operator.OperatorFactory;
import io.splashdam.engine.operator.table.AggregateStore;
import io.splashdam.engine.operator.table.TableRequirements;
import io.splashdam.engine.operator.table.TableView;
import io.splashdam.engine.operator.window.WindowAggregate;
import io.splashdam.engine.operator.window.WindowedChanges;
import io.splashdam.engine.time.Emit;
import io.splashdam.engine.topology.StoreSerdes;
import io.splashdam.state.StoreSpec;
import io.splashdam.state.ValueLayout;
import io.splashdam.streams.kstream.Aggregator;
import io.splashdam.streams.kstream.EmitStrategy;
import io.splashdam.streams.kstream.Initializer;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Named;
import io.splashdam.streams.kstream.Reducer;
import io.splashdam.streams.kstream.TimeWindowedKStream;
import io.splashdam.streams.kstream.Windowed;
import io.splashdam.streams.kstream.WindowedSerdes;
import java.util.Objects;
import java.util.function.Consumer;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.jspecify.annotations.Nullable;

/** Implements {@link TimeWindowedKStream} by adding nodes to the graph. Owned by the thread that builds the topology. */
@SuppressWarnings("unchecked") // operators work on objects; the types are those that the user's own functions declare
final class DslTimeWindows<K, V> implements TimeWindowedKStream<K, V> {
    private static final String AGGREGATE = "KSTREAM-AGGREGATE-";
    private static final String REDUCE = "KSTREAM-REDUCE-";

    private final DslGroupedStream<K, V> grouped;
    private final WindowCut windows;
    private final Emit emit;
    private final @Nullable Consumer<KStream<K, V>> late;

    DslTimeWindows(
            DslGroupedStream<K, V> grouped, WindowCut windows, Emit emit, @Nullable Consumer<KStream<K, V>> late) {
        this.late = late;
        this.grouped = grouped;
        this.windows = windows;
        this.emit = emit;
    }

    @Override
    public TimeWindowedKStream<K, V> emitStrategy(EmitStrategy strategy) {
        return new DslTimeWindows<>(grouped, windows, Emit.of(strategy), late);
    }

    @Override
    public TimeWindowedKStream<K, V> withLateRecords(Consumer<KStream<K, V>> records) {
        return new DslTimeWindows<>(grouped, windows, emit, records);
    }

    @Override
    public TimeWindowedKStream<K, V> withLateRecords(String topic) {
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
        String store = grouped.graph().storeName(materialized.named(), AGGREGATE);
        AggregateStore kept =
                new AggregateStore(store, grouped.keySerde(materialized), Serdes.Long(), materialized.isCached());
        WindowedChanges changes = changes();
        return table(operator, AGGREGATE, kept, materialized, windows.count(kept, changes), Serdes.Long(), changes);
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
        String store = grouped.graph().storeName(materialized.named(), REDUCE);
        Serde<V> values = materialized.valueSerde() != null ? materialized.valueSerde() : grouped.valueSerde();
        AggregateStore kept =
                new AggregateStore(store, grouped.keySerde(materialized), values, materialized.isCached());
        WindowedChanges changes = changes();
        OperatorFactory fold = windows.aggregate(
                kept,
                changes,
                new WindowAggregate.Folding(
                        () -> null, (key, value, before) -> before == null ? value : reduce.apply(before, value)));
        return table(given(operator), REDUCE, kept, materialized, fold, values, changes);
    }

    @Override
    public <A> KTable<Windowed<K>, A> aggregate(
            Initializer<A> initializer, Aggregator<? super K, ? super V, A> aggregator) {
        return aggregate(initializer, aggregator, Materialized.with(null, null));
    }

    @Override
    public <A> KTable<Windowed<K>, A> aggregate(
            Initializer<A> initializer, Aggregator<? super K, ? super V, A> aggregator, Named operator) {
        return aggregate(initializer, aggregator, operator, Materialized.with(null, null));
    }

    @Override
    public <A> KTable<Windowed<K>, A> aggregate(
            Initializer<A> initializer,
            Aggregator<? super K, ? super V, A> aggregator,
            Materialized<K, A, ?> materialized) {
        return aggregate(initializer, aggregator, UNNAMED, materialized);
    }

    @Override
    @SuppressWarnings("NullAway") // the user's function takes null where its operator may have none
    public <A> KTable<Windowed<K>, A> aggregate(
            Initializer<A> initializer,
            Aggregator<? super K, ? super V, A> aggregator,
            Named operator,
            Materialized<K, A, ?> materialized) {
        Objects.requireNonNull(initializer, "initializer can't be null");
        Objects.requireNonNull(aggregator, "aggregator can't be null");
        Objects.requireNonNull(materialized, "materialized can't be null");
        var add = (Aggregator<Object, @Nullable Object, @Nullable Object>) (Aggregator<?, ?, ?>) aggregator;
        String store = grouped.graph().storeName(materialized.named(), AGGREGATE);
        Serde<A> values = materialized.valueSerde();
        AggregateStore kept =
                new AggregateStore(store, grouped.keySerde(materialized), values, materialized.isCached());
        WindowedChanges changes = changes();
        OperatorFactory fold =
                windows.aggregate(kept, changes, new WindowAggregate.Folding(initializer::apply, add::apply));
        return table(given(operator), AGGREGATE, kept, materialized, fold, values, changes);
    }

    private WindowedChanges changes() {
        windows.check(emit);
        return new WindowedChanges(emit, new TableRequirements(), late != null);
    }

    private <A> KTable<Windowed<K>, A> table(
            @Nullable Named operator,
            String prefix,
            AggregateStore kept,
            Materialized<K, A, ?> materialized,
            OperatorFactory factory,
            @Nullable Serde<A> values,
            WindowedChanges changes) {
        long retentionMs =
                MaterializedStores.retentionMs(materialized, windows.neededMs(), kept.name(), windows.needs());
        Serde<K> keys = grouped.keySerde(materialized);
        StoreSpec store = MaterializedStores.logged(
                materialized,
                new StoreSpec(kept.name(), ValueLayout.TIMESTAMPED, true, windows.shape(retentionMs, emit)));
        String name = grouped.add(operator, prefix, store, new StoreSerdes(keys, values, windows.sizeMs()), factory);
        grouped.keepLate(name, late);
        Serde<Windowed<K>> windowed =
                keys == null ? null : WindowedSerdes.timeWindowedSerdeFrom(keys, windows.sizeMs());
        return new DslTable<>(
                grouped.graph(),
                name,
                windowed,
                values,
                kept.name(),
                TableOrigin.windowed(TableView.ofWindows(kept, windowed), changes.requirements(), windows.graceMs()));
    }
}
