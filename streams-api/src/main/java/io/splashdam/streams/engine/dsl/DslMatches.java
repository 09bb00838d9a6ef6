package io.splashdam.streams.engine.dsl;

import io.splashdam.streams.engine.matcher.Finding;
import io.splashdam.streams.engine.pattern.MatchFunction;
import io.splashdam.streams.engine.pattern.MatchState;
import io.splashdam.streams.engine.timer.TimerOperator.Config;
import io.splashdam.streams.engine.topology.StoreSerdes;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.MatchedKStream;
import io.splashdam.streams.kstream.Timed;
import io.splashdam.streams.pattern.Match;
import io.splashdam.streams.pattern.Pattern;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/** Adds the operator of a pattern to the graph, and selects among its findings. Owned by the thread that builds the topology. */
// Operators work on objects. The types are those that the user's functions declare.
@SuppressWarnings("unchecked")
final class DslMatches<K, V> implements MatchedKStream<K, V> {
    private final Graph graph;
    private final String node;
    private final KStream<K, Finding> findings;

    /** Incomplete matches need a timer for each deadline, so they are only reported on request. */
    private final AtomicBoolean reportsIncomplete = new AtomicBoolean();

    DslMatches(DslGroupedStream<K, V> input, Pattern<V> pattern, Timed timed) {
        var ofObjects = (Pattern<Object>) Objects.requireNonNull(pattern, "pattern cannot be null");
        var timers = new DslTimers<>(input, "match", timed);
        Config config = timers.inOrder("match");
        AtomicBoolean wish = reportsIncomplete;
        StoreSerdes blocks =
                StoreSerdes.ofBuffer(input.keySerde(), input.valueSerde()).withKeyLayout(MatchFunction.BLOCK_KEYS);
        timers.add(
                input,
                config,
                new MatchState.StoreSerde(config.queueStore(), pattern.toString()),
                Map.of(MatchFunction.blockStore(config), blocks),
                context -> new MatchFunction(ofObjects, wish.get(), context, config));
        this.graph = input.graph();
        this.node = config.name();
        this.findings = new DslStream<>(graph, node, input.keySerde(), null, false);
    }

    /** The function has a node of its own, so that its failure loses one match, and does not keep the key from advancing. */
    <R> KStream<K, R> results(Function<Match<V>, ? extends R> result) {
        graph.builder().continueCall(node);
        return findings.mapValues(finding -> result.apply(matchOf(finding)));
    }

    @Override
    public KStream<K, Match<V>> complete() {
        return select(true);
    }

    @Override
    public KStream<K, Match<V>> incomplete() {
        reportsIncomplete.set(true);
        return select(false);
    }

    private KStream<K, Match<V>> select(boolean isComplete) {
        return findings.flatMapValues(finding ->
                finding.isComplete() == isComplete ? List.<Match<V>>of(matchOf(finding)) : List.<Match<V>>of());
    }

    private static <V> Match<V> matchOf(Finding finding) {
        return (Match<V>) finding.match();
    }
}
