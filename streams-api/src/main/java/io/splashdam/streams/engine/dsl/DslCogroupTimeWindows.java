package io.splashdam.streams.engine.dsl;

import static io.splashdam.streams.kstream.internals.Arguments.UNNAMED;
import static io.splashdam.streams.kstream.internals.Arguments.given;

import io.splashdam.streams.engine.operator.window.WindowAggregate;
import io.splashdam.streams.kstream.Initializer;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Named;
import io.splashdam.streams.kstream.TimeWindowedCogroupedKStream;
import io.splashdam.streams.kstream.Windowed;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Implements {@link TimeWindowedCogroupedKStream} by adding nodes to the graph. Owned by the thread that builds the topology. */
final class DslCogroupTimeWindows<K, A> implements TimeWindowedCogroupedKStream<K, A> {

    private final DslCogroup<K, A> cogrouped;
    private final WindowCut.ByStart windows;
    private final @Nullable String lateTopic;

    DslCogroupTimeWindows(DslCogroup<K, A> cogrouped, WindowCut.ByStart windows, @Nullable String lateTopic) {
        this.cogrouped = cogrouped;
        this.windows = windows;
        this.lateTopic = lateTopic;
    }

    @Override
    public TimeWindowedCogroupedKStream<K, A> withLateRecords(String topic) {
        return new DslCogroupTimeWindows<>(cogrouped, windows, Objects.requireNonNull(topic, "topic can't be null"));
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
        return cogrouped.windowed(
                windows,
                lateTopic,
                given(named),
                materialized,
                (store, add) -> windows.aggregate(
                        store.kept(), store.changes(), new WindowAggregate.Folding(initializer::apply, add::apply)));
    }
}
