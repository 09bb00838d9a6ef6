package io.splashdam.streams.kstream;

import io.splashdam.streams.KeyValue;
import io.splashdam.streams.processor.api.FixedKeyProcessorSupplier;
import io.splashdam.streams.processor.api.ProcessorSupplier;

/**
 * Represents a stream whose next operator is retried for records at which it throws an exception. Only that operator
 * is repeated. A retried record has the headers of {@link io.splashdam.streams.engine.delay.Attempts}, and later records of
 * its key may overtake it. Kafka Streams does not have this interface.
 *
 * <p>Not thread-safe. Each call adds nodes to the topology; no record is processed until the application runs.
 */
public interface RetriedKStream<K, V> {
    /** Works like {@link KStream#mapValues}, with retries. */
    <R> KStream<K, R> mapValues(ValueMapper<? super V, ? extends R> mapper);

    /**
     * Works like {@link KStream#mapValues}, with retries.
     *
     * @param mapper also receives the key, which it must not change
     */
    <R> KStream<K, R> mapValues(ValueMapperWithKey<? super K, ? super V, ? extends R> mapper);

    /** Works like {@link KStream#map}, with retries. */
    <L, R> KStream<L, R> map(KeyValueMapper<? super K, ? super V, ? extends KeyValue<? extends L, ? extends R>> mapper);

    /** Works like {@link KStream#flatMap}, with retries. */
    <L, R> KStream<L, R> flatMap(
            KeyValueMapper<? super K, ? super V, ? extends Iterable<? extends KeyValue<? extends L, ? extends R>>>
                    mapper);

    /**
     * Works like {@link KStream#mapAsync}, with retries. A retry begins after all attempts of the call have failed.
     *
     * @param calls the order, the limits and the retries of the calls
     */
    <R> KStream<K, R> mapAsync(AsyncMapper<? super K, ? super V, ? extends R> mapper, Async calls);

    /** Works like {@link #mapAsync(AsyncMapper, Async)}, with a name for the operator that makes the calls. */
    <R> KStream<K, R> mapAsync(AsyncMapper<? super K, ? super V, ? extends R> mapper, Async calls, Named named);

    /** Works like {@link KStream#foreach}, with retries. */
    void foreach(ForeachAction<? super K, ? super V> action);

    /**
     * Works like {@link KStream#process}, with retries. Changes that the processor made before it threw an exception
     * remain.
     *
     * @param stateStoreNames the state stores that it uses, which must have been added
     */
    <L, R> KStream<L, R> process(ProcessorSupplier<? super K, ? super V, L, R> supplier, String... stateStoreNames);

    /**
     * Works like {@link KStream#processValues}, with retries. Changes that the processor made before it threw an
     * exception remain.
     *
     * @param stateStoreNames the state stores that it uses, which must have been added
     */
    <R> KStream<K, R> processValues(
            FixedKeyProcessorSupplier<? super K, ? super V, R> supplier, String... stateStoreNames);
}
