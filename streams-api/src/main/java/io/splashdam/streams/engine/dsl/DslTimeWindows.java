package io.splashdam.streams.engine.dsl;

import static io.splashdam.streams.kstream.internals.Arguments.UNNAMED;
import static io.splashdam.streams.kstream.internals.Arguments.given;

import io.splashdam.streams.engine.operator.window.WindowAggregate;
import io.splashdam.streams.engine.time.Emit;
import io.splashdam.streams.kstream.Aggregator;
import io.splashdam.streams.kstream.EmitStrategy;
import io.splashdam.streams.kstream.Initializer;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Named;
import io.splashdam.streams.kstream.TimeWindowedKStream;
import io.splashdam.streams.kstream.Windowed;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Implements {@link TimeWindowedKStream} by adding nodes to the graph. Owned by the thread that builds the topology. */
@SuppressWarnings("unchecked") // operators work on objects; the types are those that the user's own functions declare
final class DslTimeWindows<K, V> extends DslWindowed<K, V, WindowCut.ByStart> implements TimeWindowedKStream<K, V> {

    DslTimeWindows(
            DslGroupedStream<K, V> grouped,
            WindowCut.ByStart windows,
            Emit emit,
            @Nullable Consumer<KStream<K, V>> late) {
        super(grouped, windows, emit, late);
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
        WindowAggregate.Folding folding = new WindowAggregate.Folding(initializer::apply, add::apply);
        return table(
                given(operator),
                AGGREGATE,
                materialized,
                materialized.valueSerde(),
                (store, changes) -> windows.aggregate(store, changes, folding));
    }
}
