package io.splashdam.streams.kstream;

import java.util.function.Consumer;

/**
 * Represents a stream whose records are grouped by key and session. Records without a key, and records for closed
 * sessions, are dropped. When sessions are merged, the old ones are forwarded as deletions.
 *
 * <p>Not thread-safe. Each call adds nodes to the topology; no record is processed until the application runs.
 */
public interface SessionWindowedKStream<K, V> {
    /**
     * Sets when results are forwarded.
     *
     * <pre>{@code
     * windowed.emitStrategy(EmitStrategy.onWindowClose())
     * }</pre>
     */
    SessionWindowedKStream<K, V> emitStrategy(EmitStrategy strategy);

    /**
     * Passes the records for closed windows to a separate stream, within the same commit. They have the headers of
     * {@link io.splashdam.streams.engine.operator.LateRecords}. Kafka Streams does not have this method.
     *
     * <pre>{@code
     * windowed.withLateRecords(late -> late.to("late"))
     * }</pre>
     */
    default SessionWindowedKStream<K, V> withLateRecords(Consumer<KStream<K, V>> records) {
        throw AdditionalOperators.notImplemented(this, "withLateRecords");
    }

    /**
     * Writes the records for closed windows to a topic, which must exist. Kafka Streams does not have this method.
     */
    default SessionWindowedKStream<K, V> withLateRecords(String topic) {
        return withLateRecords(records -> records.to(topic));
    }

    /**
     * Counts the records of each session.
     *
     * <pre>{@code
     * grouped.count(Materialized.as("counts"))
     * }</pre>
     */
    KTable<Windowed<K>, Long> count();

    /**
     * Counts the records of each session.
     *
     * @param operator the name of the operator
     */
    KTable<Windowed<K>, Long> count(Named operator);

    /**
     * Counts the records of each session.
     *
     * @param materialized the name, serdes and changelog of the result's store
     */
    KTable<Windowed<K>, Long> count(Materialized<K, Long, ?> materialized);

    /**
     * Counts the records of each session.
     *
     * @param operator the name of the operator
     * @param materialized the name, serdes and changelog of the result's store
     */
    KTable<Windowed<K>, Long> count(Named operator, Materialized<K, Long, ?> materialized);

    /**
     * Combines the values of each session into one value of the same type.
     *
     * <pre>{@code
     * grouped.reduce(Math::max)
     * }</pre>
     */
    KTable<Windowed<K>, V> reduce(Reducer<V> reducer);

    /**
     * Combines the values of each session into one value of the same type.
     *
     * @param operator the name of the operator
     */
    KTable<Windowed<K>, V> reduce(Reducer<V> reducer, Named operator);

    /**
     * Combines the values of each session into one value of the same type.
     *
     * @param materialized the name, serdes and changelog of the result's store
     */
    KTable<Windowed<K>, V> reduce(Reducer<V> reducer, Materialized<K, V, ?> materialized);

    /**
     * Combines the values of each session into one value of the same type.
     *
     * @param operator the name of the operator
     * @param materialized the name, serdes and changelog of the result's store
     */
    KTable<Windowed<K>, V> reduce(Reducer<V> reducer, Named operator, Materialized<K, V, ?> materialized);

    /**
     * Aggregates the records of each session. The initializer returns the first aggregate.
     *
     * <pre>{@code
     * grouped.aggregate(() -> 0L, (key, value, sum) -> sum + value, (key, one, other) -> one + other)
     * }</pre>
     */
    <A> KTable<Windowed<K>, A> aggregate(
            Initializer<A> initializer,
            Aggregator<? super K, ? super V, A> aggregator,
            Merger<? super K, A> sessionMerger);

    /**
     * Aggregates the records of each session.
     *
     * @param operator the name of the operator
     */
    <A> KTable<Windowed<K>, A> aggregate(
            Initializer<A> initializer,
            Aggregator<? super K, ? super V, A> aggregator,
            Merger<? super K, A> sessionMerger,
            Named operator);

    /**
     * Aggregates the records of each session.
     *
     * @param materialized the name, serdes and changelog of the result's store
     */
    <A> KTable<Windowed<K>, A> aggregate(
            Initializer<A> initializer,
            Aggregator<? super K, ? super V, A> aggregator,
            Merger<? super K, A> sessionMerger,
            Materialized<K, A, ?> materialized);

    /**
     * Aggregates the records of each session.
     *
     * @param operator the name of the operator
     * @param materialized the name, serdes and changelog of the result's store
     */
    <A> KTable<Windowed<K>, A> aggregate(
            Initializer<A> initializer,
            Aggregator<? super K, ? super V, A> aggregator,
            Merger<? super K, A> sessionMerger,
            Named operator,
            Materialized<K, A, ?> materialized);
}
