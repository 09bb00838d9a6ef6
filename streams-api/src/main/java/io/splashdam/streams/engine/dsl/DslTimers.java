package io.splashdam.streams.engine.dsl;

import io.splashdam.state.StoreSpec;
import io.splashdam.state.ValueLayout;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.OperatorContext;
import io.splashdam.streams.engine.operator.OperatorFactory;
import io.splashdam.streams.engine.operator.PassThrough;
import io.splashdam.streams.engine.timer.KeyCall;
import io.splashdam.streams.engine.timer.KeyFunction;
import io.splashdam.streams.engine.timer.KeyTimers;
import io.splashdam.streams.engine.timer.MissingFollowers;
import io.splashdam.streams.engine.timer.Silence;
import io.splashdam.streams.engine.timer.TimerOperator;
import io.splashdam.streams.engine.timer.TimerOperator.Config;
import io.splashdam.streams.engine.topology.OperatorKind;
import io.splashdam.streams.engine.topology.ProcessorNode;
import io.splashdam.streams.engine.topology.Profile;
import io.splashdam.streams.engine.topology.StoreSerdes;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KeyContext;
import io.splashdam.streams.kstream.Timed;
import io.splashdam.streams.kstream.internals.Arguments;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.jspecify.annotations.Nullable;

/** Adds an operator with state and timers to the graph. Owned by the thread that builds the topology. */
// Operators work on objects. The types are those that the user's functions declare.
@SuppressWarnings("unchecked")
final class DslTimers<K, V> {
    /** Keeps sums of times from overflowing. */
    private static final long MAX_DURATION_MS = Long.MAX_VALUE / 8;

    private final DslGroupedStream<K, V> input;
    private final Graph graph;
    private final long graceMs;
    private final boolean passesAtOnce;
    private final String name;

    private record UserFunction(
            BiConsumer<Object, KeyContext<Object, Object, Object>> ofRecords,
            BiConsumer<String, KeyContext<Object, Object, Object>> ofTimers)
            implements KeyFunction {
        @Override
        public void onRecord(Field value, boolean isLate, KeyCall key) {
            ofRecords.accept(value.get(), key);
        }

        @Override
        public void onTimer(KeyTimers.Timer timer, KeyCall key) {
            ofTimers.accept(timer.name(), key);
        }
    }

    DslTimers(DslGroupedStream<K, V> input, String method, Timed timed) {
        Profile.expectSplashdam(method);
        this.input = input;
        this.graph = input.graph();
        this.graceMs = Math.min(timed.graceMs(), MAX_DURATION_MS);
        this.passesAtOnce = timed.passesRecordsAtOnce();
        this.name = graph.name(timed.named(), "KSTREAM-TIMERS-");
    }

    <S, R> KStream<K, R> process(Class<S> state, Class<R> result, BiConsumer<?, ?> onRecord, BiConsumer<?, ?> onTimer) {
        var function = new UserFunction(
                (BiConsumer<Object, KeyContext<Object, Object, Object>>)
                        Objects.requireNonNull(onRecord, "onRecord cannot be null"),
                (BiConsumer<String, KeyContext<Object, Object, Object>>)
                        Objects.requireNonNull(onTimer, "onTimer cannot be null"));
        add(
                input,
                new Config(name, graceMs, passesAtOnce, null),
                Consumed.of(state).valueSerde(),
                context -> function);
        return results(Consumed.of(result).valueSerde());
    }

    KStream<K, V> silentFor(Duration duration) {
        Config config = inOrder("silentFor");
        long durationMs = durationMs(duration, "duration");
        add(input, config, input.valueSerde(), context -> new Silence(durationMs, context, config));
        return results(input.valueSerde());
    }

    /** The followers lose their values and are merged with the input, so both need only one repartitioning and one serde. */
    KStream<K, V> notFollowedBy(DslGroupedStream<K, ?> followers, Duration within) {
        expectRecordsInOrder("notFollowedBy");
        long withinMs = durationMs(within, "within");
        graph.addProcessor(name + "-events", input.node(), MissingFollowers.ofEvents());
        graph.addProcessor(name + "-followers", followers.node(), MissingFollowers.ofFollowers());
        graph.add(new ProcessorNode(
                name + "-both", List.of(name + "-events", name + "-followers"), PassThrough.factory(), List.of()));
        var config = new Config(name, graceMs, false, name + "-followers");
        add(
                input.mergedWith(followers, name + "-both"),
                config,
                Serdes.ByteArray(),
                context -> new MissingFollowers(withinMs, context, config));
        return results(input.valueSerde());
    }

    /** Returns the settings of an operator that needs its records in order, and that each record can refute. */
    Config inOrder(String method) {
        expectRecordsInOrder(method);
        return new Config(name, graceMs, false, null);
    }

    private void expectRecordsInOrder(String method) {
        if (passesAtOnce) {
            throw new IllegalArgumentException(
                    method + " needs its records in the order of time; remove Timed.withRecordsAtOnce()");
        }
    }

    private static long durationMs(Duration duration, String parameter) {
        return Math.min(Arguments.nonNegativeMs(duration, parameter), MAX_DURATION_MS);
    }

    private void add(
            DslGroupedStream<K, V> grouped,
            Config config,
            @Nullable Serde<?> states,
            Function<OperatorContext, KeyFunction> function) {
        add(grouped, config, states, Map.of(), function);
    }

    /** @param ownStores those that the function has beyond the stores of each operator with timers */
    void add(
            DslGroupedStream<K, V> grouped,
            Config config,
            @Nullable Serde<?> states,
            Map<String, StoreSerdes> ownStores,
            Function<OperatorContext, KeyFunction> function) {
        Serde<K> keys = grouped.keySerde();
        String parent = grouped.parent(name, keys);
        addStore(config.stateStore(), new StoreSerdes(keys, states));
        addStore(config.timerStore(), new StoreSerdes(keys, new KeyTimers.StoreSerde(config.queueStore())));
        addStore(
                config.queueStore(),
                StoreSerdes.ofBuffer(keys, grouped.valueSerde()).withKeyLayout(TimerOperator.QUEUE_KEYS));
        ownStores.forEach(this::addStore);
        OperatorFactory operator = context -> new TimerOperator(context, config, function.apply(context));
        List<String> stores = new ArrayList<>(List.of(config.stateStore(), config.timerStore(), config.queueStore()));
        stores.addAll(ownStores.keySet());
        graph.add(new ProcessorNode(name, List.of(parent), operator.as(OperatorKind.TIMERS), stores));
        graph.needsTransactions = true;
    }

    private void addStore(String store, StoreSerdes serdes) {
        graph.builder().addStore(new StoreSpec(store, ValueLayout.PLAIN, true), serdes.withWindows("", graceMs));
    }

    private <R> KStream<K, R> results(@Nullable Serde<R> values) {
        return new DslStream<>(graph, name, input.keySerde(), values, false);
    }
}
