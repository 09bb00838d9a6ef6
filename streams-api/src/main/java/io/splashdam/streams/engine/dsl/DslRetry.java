package io.splashdam.streams.engine.dsl;

import io.splashdam.streams.KeyValue;
import io.splashdam.streams.engine.delay.Retrying;
import io.splashdam.streams.engine.topology.SinkNode;
import io.splashdam.streams.kstream.Async;
import io.splashdam.streams.kstream.AsyncMapper;
import io.splashdam.streams.kstream.ForeachAction;
import io.splashdam.streams.kstream.Held;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KeyValueMapper;
import io.splashdam.streams.kstream.Named;
import io.splashdam.streams.kstream.RetriedKStream;
import io.splashdam.streams.kstream.Retry;
import io.splashdam.streams.kstream.ValueMapper;
import io.splashdam.streams.kstream.ValueMapperWithKey;
import io.splashdam.streams.processor.api.FixedKeyProcessorSupplier;
import io.splashdam.streams.processor.api.ProcessorSupplier;
import java.time.Duration;
import java.util.List;

/** Implements {@link RetriedKStream} by adding nodes to the graph. Owned by the thread that builds the topology. */
final class DslRetry<K, V> implements RetriedKStream<K, V> {
    private final Graph graph;
    private final String parent;
    private final Retry how;
    private final Held<K, V> held;
    private final boolean hasNewKeys;

    DslRetry(Graph graph, String parent, Retry how, Held<K, V> held, boolean hasNewKeys) {
        this.graph = graph;
        this.parent = parent;
        this.how = how;
        this.held = held;
        this.hasNewKeys = hasNewKeys;
    }

    @Override
    public <R> KStream<K, R> mapValues(ValueMapper<? super V, ? extends R> mapper) {
        return step().mapValues(mapper);
    }

    @Override
    public <R> KStream<K, R> mapValues(ValueMapperWithKey<? super K, ? super V, ? extends R> mapper) {
        return step().mapValues(mapper);
    }

    @Override
    public <L, R> KStream<L, R> map(
            KeyValueMapper<? super K, ? super V, ? extends KeyValue<? extends L, ? extends R>> mapper) {
        return step().map(mapper);
    }

    @Override
    public <L, R> KStream<L, R> flatMap(
            KeyValueMapper<? super K, ? super V, ? extends Iterable<? extends KeyValue<? extends L, ? extends R>>>
                    mapper) {
        return step().flatMap(mapper);
    }

    @Override
    public <R> KStream<K, R> mapAsync(AsyncMapper<? super K, ? super V, ? extends R> mapper, Async calls) {
        return step().mapAsync(mapper, calls);
    }

    @Override
    public <R> KStream<K, R> mapAsync(AsyncMapper<? super K, ? super V, ? extends R> mapper, Async calls, Named named) {
        return step().mapAsync(mapper, calls, named);
    }

    @Override
    public void foreach(ForeachAction<? super K, ? super V> action) {
        step().foreach(action);
    }

    @Override
    public <L, R> KStream<L, R> process(
            ProcessorSupplier<? super K, ? super V, L, R> supplier, String... stateStoreNames) {
        return step().process(supplier, stateStoreNames);
    }

    @Override
    public <R> KStream<K, R> processValues(
            FixedKeyProcessorSupplier<? super K, ? super V, R> supplier, String... stateStoreNames) {
        return step().processValues(supplier, stateStoreNames);
    }

    /** The stream behind an operator that guards one step. */
    private KStream<K, V> step() {
        String name = graph.name(held.named(), "KSTREAM-RETRY-");
        String letters = how.deadLetterTopic();
        Retrying.RetryPolicy plan = new Retrying.RetryPolicy(
                how.pauses().stream().map(Duration::toMillis).toList(), how.isRetried(), letters);
        graph.addHolding(name, parent, held, store -> Retrying.of(store, held.keySerde(), held.valueSerde(), plan));
        if (letters != null) {
            graph.add(new SinkNode(
                    name + Retrying.NODE_SUFFIX,
                    List.of(name),
                    letters,
                    held.keySerde(),
                    held.valueSerde(),
                    null,
                    null));
        }
        KStream<K, V> guarded = new DslStream<>(graph, name, held.keySerde(), held.valueSerde(), hasNewKeys);
        graph.builder().continueCall(name);
        return guarded;
    }
}
