package io.splashdam.streams.kstream;

/**
 * Represents a stream whose records are grouped by key, to be aggregated into a table. Records without a key or a
 * value are dropped.
 *
 * <p>Not thread-safe. Each call adds nodes to the topology; no record is processed until the application runs.
 */
public interface KGroupedStream<K, V> {
    /**
     * Counts the records of each key.
     *
     * <pre>{@code
     * grouped.count(Materialized.as("counts"))
     * }</pre>
     */
    KTable<K, Long> count();

    /**
     * Counts the records of each key.
     *
     * @param named the name of the operator
     */
    KTable<K, Long> count(Named named);

    /**
     * Counts the records of each key.
     *
     * @param materialized the name, serdes and changelog of the result's store
     */
    KTable<K, Long> count(Materialized<K, Long, ?> materialized);

    /**
     * Counts the records of each key.
     *
     * @param operator the name of the operator
     * @param materialized the name, serdes and changelog of the result's store
     */
    KTable<K, Long> count(Named operator, Materialized<K, Long, ?> materialized);

    /**
     * Combines the values of each key into one value of the same type.
     *
     * <pre>{@code
     * grouped.reduce(Math::max)
     * }</pre>
     */
    KTable<K, V> reduce(Reducer<V> reducer);

    /**
     * Combines the values of each key into one value of the same type.
     *
     * @param materialized the name, serdes and changelog of the result's store
     */
    KTable<K, V> reduce(Reducer<V> reducer, Materialized<K, V, ?> materialized);

    /**
     * Combines the values of each key into one value of the same type.
     *
     * @param operator the name of the operator
     * @param materialized the name, serdes and changelog of the result's store
     */
    KTable<K, V> reduce(Reducer<V> reducer, Named operator, Materialized<K, V, ?> materialized);

    /**
     * Aggregates the records of each key. The initializer returns the first aggregate.
     *
     * <pre>{@code
     * grouped.aggregate(() -> 0L, (key, value, sum) -> sum + value)
     * }</pre>
     */
    <A> KTable<K, A> aggregate(Initializer<A> initializer, Aggregator<? super K, ? super V, A> aggregator);

    /**
     * Aggregates the records of each key.
     *
     * @param materialized the name, serdes and changelog of the result's store
     */
    <A> KTable<K, A> aggregate(
            Initializer<A> initializer,
            Aggregator<? super K, ? super V, A> aggregator,
            Materialized<K, A, ?> materialized);

    /**
     * Aggregates the records of each key.
     *
     * @param operator the name of the operator
     * @param materialized the name, serdes and changelog of the result's store
     */
    <A> KTable<K, A> aggregate(
            Initializer<A> initializer,
            Aggregator<? super K, ? super V, A> aggregator,
            Named operator,
            Materialized<K, A, ?> materialized);

    /**
     * Adds a grouped stream with its aggregator to an aggregation of several streams.
     *
     * <pre>{@code
     * clicks.<Visit>cogroup(addClick).cogroup(orders, addOrder).aggregate(Visit::new)
     * }</pre>
     */
    <A> CogroupedKStream<K, A> cogroup(Aggregator<? super K, ? super V, A> aggregator);

    /**
     * Groups the records of each key by time windows.
     *
     * <pre>{@code
     * grouped.windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofMinutes(5)))
     * }</pre>
     */
    <W extends Window> TimeWindowedKStream<K, V> windowedBy(Windows<W> windows);

    /**
     * Groups the records of each key by sliding windows.
     *
     * <pre>{@code
     * grouped.windowedBy(SlidingWindows.ofTimeDifferenceWithNoGrace(Duration.ofMinutes(5)))
     * }</pre>
     */
    TimeWindowedKStream<K, V> windowedBy(SlidingWindows windows);

    /**
     * Groups the records of each key by sessions.
     *
     * <pre>{@code
     * grouped.windowedBy(SessionWindows.ofInactivityGapWithNoGrace(Duration.ofMinutes(30)))
     * }</pre>
     */
    SessionWindowedKStream<K, V> windowedBy(SessionWindows windows);
}
