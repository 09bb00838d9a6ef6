package io.splashdam.streams.engine.dsl;

import static io.splashdam.streams.kstream.internals.Arguments.UNNAMED;
import static io.splashdam.streams.kstream.internals.Arguments.given;

import io.splashdam.streams.engine.operator.OperatorFactory;
import io.splashdam.streams.engine.operator.table.AggregateStore;
import io.splashdam.streams.engine.operator.table.TableRequirements;
import io.splashdam.streams.engine.operator.window.WindowAggregate;
import io.splashdam.streams.engine.operator.window.WindowedChanges;
import io.splashdam.streams.engine.time.Emit;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Named;
import io.splashdam.streams.kstream.Reducer;
import io.splashdam.streams.kstream.Windowed;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/**
 * Implements the methods that {@link TimeWindowedKStream} and {@link SessionWindowedKStream} have in common. Owned by
 * the thread that builds the topology.
 */
abstract class DslWindowed<K, V, W extends WindowCut> {
    static final String AGGREGATE = "KSTREAM-AGGREGATE-";
    private static final String REDUCE = "KSTREAM-REDUCE-";

    final DslGroupedStream<K, V> grouped;
    final W windows;
    final Emit emit;
    final @Nullable Consumer<KStream<K, V>> late;

    DslWindowed(DslGroupedStream<K, V> grouped, W windows, Emit emit, @Nullable Consumer<KStream<K, V>> late) {
        this.grouped = grouped;
        this.windows = windows;
        this.emit = emit;
        this.late = late;
    }

    public KTable<Windowed<K>, Long> count() {
        return counted(null, Materialized.with(null, null));
    }

    public KTable<Windowed<K>, Long> count(Named operator) {
        return counted(given(operator), Materialized.with(null, null));
    }

    public KTable<Windowed<K>, Long> count(Materialized<K, Long, ?> materialized) {
        return count(UNNAMED, materialized);
    }

    public KTable<Windowed<K>, Long> count(Named operator, Materialized<K, Long, ?> materialized) {
        Objects.requireNonNull(materialized, "materialized can't be null");
        if (materialized.named() == null && !(windows instanceof WindowCut.Sliding)) {
            // Kafka Streams uses up a number here, except for sliding windows.
            grouped.graph().newName(AGGREGATE);
        }
        return counted(given(operator), materialized);
    }

    private KTable<Windowed<K>, Long> counted(@Nullable Named operator, Materialized<K, Long, ?> materialized) {
        return table(operator, AGGREGATE, materialized, MaterializedStores.countSerde(materialized), windows::count);
    }

    public KTable<Windowed<K>, V> reduce(Reducer<V> reducer) {
        return reduce(reducer, Materialized.with(null, null));
    }

    public KTable<Windowed<K>, V> reduce(Reducer<V> reducer, Named operator) {
        return reduce(reducer, operator, Materialized.with(null, null));
    }

    public KTable<Windowed<K>, V> reduce(Reducer<V> reducer, Materialized<K, V, ?> materialized) {
        return reduce(reducer, UNNAMED, materialized);
    }

    // Operators work on objects, and the user's function receives null for a record without a value.
    @SuppressWarnings({"unchecked", "NullAway"})
    public KTable<Windowed<K>, V> reduce(Reducer<V> reducer, Named operator, Materialized<K, V, ?> materialized) {
        Objects.requireNonNull(reducer, "reducer can't be null");
        Objects.requireNonNull(materialized, "materialized can't be null");
        Reducer<@Nullable Object> reduce = (Reducer<@Nullable Object>) reducer;
        WindowAggregate.Fold fold = (key, value, before) -> before == null ? value : reduce.apply(before, value);
        Serde<V> values = materialized.valueSerde() != null ? materialized.valueSerde() : grouped.valueSerde();
        return table(
                given(operator),
                REDUCE,
                materialized,
                values,
                (store, changes) -> windows.reduce(store, changes, fold));
    }

    /** Adds the operator of an aggregation and its store. */
    <A> KTable<Windowed<K>, A> table(
            @Nullable Named operator,
            String prefix,
            Materialized<K, A, ?> materialized,
            @Nullable Serde<A> values,
            BiFunction<AggregateStore, WindowedChanges, OperatorFactory> factory) {
        StoredWindows<K, A> store = new StoredWindows<>(
                windows,
                materialized,
                grouped.graph().storeName(materialized.named(), prefix),
                grouped.keySerde(materialized),
                values,
                new WindowedChanges(emit, new TableRequirements(), late != null));
        String name = grouped.add(
                operator, prefix, store.spec(), store.serdes(), factory.apply(store.kept(), store.changes()));
        grouped.keepLate(name, late);
        return store.table(grouped.graph(), name);
    }
}
