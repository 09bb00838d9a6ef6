package io.splashdam.streams.kstream;

/**
 * Represents several grouped streams that are aggregated into one table, each with its own aggregator.
 *
 * <p>Not thread-safe. Each call adds nodes to the topology; no record is processed until the application runs.
 */
public interface CogroupedKStream<K, A> {
    /**
     * Adds a grouped stream with its aggregator to an aggregation of several streams.
     *
     * <pre>{@code
     * clicks.<Visit>cogroup(addClick).cogroup(orders, addOrder).aggregate(Visit::new)
     * }</pre>
     */
    <V> CogroupedKStream<K, A> cogroup(KGroupedStream<K, V> grouped, Aggregator<? super K, ? super V, A> aggregator);

    /**
     * Aggregates the records of each key. The initializer returns the first aggregate.
     *
     * <pre>{@code
     * grouped.aggregate(() -> 0L)
     * }</pre>
     */
    KTable<K, A> aggregate(Initializer<A> initializer);

    /**
     * Aggregates the records of each key.
     *
     * @param named the name of the operator
     */
    KTable<K, A> aggregate(Initializer<A> initializer, Named named);

    /**
     * Aggregates the records of each key.
     *
     * @param materialized the name, serdes and changelog of the result's store
     */
    KTable<K, A> aggregate(Initializer<A> initializer, Materialized<K, A, ?> materialized);

    /**
     * Aggregates the records of each key.
     *
     * @param named the name of the operator
     * @param materialized the name, serdes and changelog of the result's store
     */
    KTable<K, A> aggregate(Initializer<A> initializer, Named named, Materialized<K, A, ?> materialized);

    /**
     * Groups the records of each key by time windows.
     *
     * <pre>{@code
     * grouped.windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofMinutes(5)))
     * }</pre>
     */
    <W extends Window> TimeWindowedCogroupedKStream<K, A> windowedBy(Windows<W> windows);

    /**
     * Groups the records of each key by sliding windows.
     *
     * <pre>{@code
     * grouped.windowedBy(SlidingWindows.ofTimeDifferenceWithNoGrace(Duration.ofMinutes(5)))
     * }</pre>
     */
    TimeWindowedCogroupedKStream<K, A> windowedBy(SlidingWindows windows);

    /**
     * Groups the records of each key by sessions.
     *
     * <pre>{@code
     * grouped.windowedBy(SessionWindows.ofInactivityGapWithNoGrace(Duration.ofMinutes(30)))
     * }</pre>
     */
    SessionWindowedCogroupedKStream<K, A> windowedBy(SessionWindows windows);
}
