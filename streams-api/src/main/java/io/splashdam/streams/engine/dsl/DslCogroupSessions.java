package io.splashdam.streams.engine.dsl;

import static io.splashdam.streams.kstream.internals.Arguments.UNNAMED;
import static io.splashdam.streams.kstream.internals.Arguments.given;

import io.splashdam.streams.engine.operator.window.SessionAggregate;
import io.splashdam.streams.kstream.Initializer;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Merger;
import io.splashdam.streams.kstream.Named;
import io.splashdam.streams.kstream.SessionWindowedCogroupedKStream;
import io.splashdam.streams.kstream.Windowed;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Implements {@link SessionWindowedCogroupedKStream} by adding nodes to the graph. Owned by the thread that builds the topology. */
final class DslCogroupSessions<K, A> implements SessionWindowedCogroupedKStream<K, A> {

    private final DslCogroup<K, A> cogrouped;
    private final WindowCut.Sessions windows;
    private final @Nullable String lateTopic;

    DslCogroupSessions(DslCogroup<K, A> cogrouped, WindowCut.Sessions windows, @Nullable String lateTopic) {
        this.cogrouped = cogrouped;
        this.windows = windows;
        this.lateTopic = lateTopic;
    }

    @Override
    public SessionWindowedCogroupedKStream<K, A> withLateRecords(String topic) {
        return new DslCogroupSessions<>(cogrouped, windows, Objects.requireNonNull(topic, "topic can't be null"));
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
        return cogrouped.windowed(
                windows,
                lateTopic,
                given(named),
                materialized,
                (store, add) -> windows.aggregate(
                        store.kept(),
                        store.changes(),
                        new SessionAggregate.Folds(initializer::apply, add::apply, merger::apply)));
    }
}
