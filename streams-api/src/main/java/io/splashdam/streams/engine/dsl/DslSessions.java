package io.splashdam.streams.engine.dsl;

import static io.splashdam.streams.kstream.internals.Arguments.UNNAMED;
import static io.splashdam.streams.kstream.internals.Arguments.given;

import io.splashdam.streams.engine.operator.window.SessionAggregate;
import io.splashdam.streams.engine.time.Emit;
import io.splashdam.streams.kstream.Aggregator;
import io.splashdam.streams.kstream.EmitStrategy;
import io.splashdam.streams.kstream.Initializer;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Merger;
import io.splashdam.streams.kstream.Named;
import io.splashdam.streams.kstream.SessionWindowedKStream;
import io.splashdam.streams.kstream.Windowed;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Implements {@link SessionWindowedKStream} by adding nodes to the graph. Owned by the thread that builds the topology. */
@SuppressWarnings("unchecked") // operators work on objects; the types are those that the user's own functions declare
final class DslSessions<K, V> extends DslWindowed<K, V, WindowCut.Sessions> implements SessionWindowedKStream<K, V> {

    DslSessions(
            DslGroupedStream<K, V> grouped,
            WindowCut.Sessions windows,
            Emit emit,
            @Nullable Consumer<KStream<K, V>> late) {
        super(grouped, windows, emit, late);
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
        return table(
                given(operator),
                AGGREGATE,
                materialized,
                materialized.valueSerde(),
                (store, changes) -> windows.aggregate(store, changes, folds));
    }
}
