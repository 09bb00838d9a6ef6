package io.splashdam.streams.kstream;

/**
 * Represents a table whose rows are grouped by a new key. A changed row is subtracted from its old group and added to
 * its new one.
 *
 * <p>Not thread-safe. Each call adds nodes to the topology; no record is processed until the application runs.
 */
public interface KGroupedTable<K, V> {
    /**
     * Counts the rows of each group.
     *
     * <pre>{@code
     * grouped.count(Materialized.as("counts"))
     * }</pre>
     */
    KTable<K, Long> count();

    /**
     * Counts the rows of each group.
     *
     * @param named the name of the operator
     */
    KTable<K, Long> count(Named named);

    /**
     * Counts the rows of each group.
     *
     * @param materialized the name, serdes and changelog of the result's store
     */
    KTable<K, Long> count(Materialized<K, Long, ?> materialized);

    /**
     * Counts the rows of each group.
     *
     * @param named the name of the operator
     * @param materialized the name, serdes and changelog of the result's store
     */
    KTable<K, Long> count(Named named, Materialized<K, Long, ?> materialized);

    /**
     * Combines the values of each group into one value of the same type.
     *
     * <pre>{@code
     * grouped.reduce(Long::sum, (sum, old) -> sum - old)
     * }</pre>
     */
    KTable<K, V> reduce(Reducer<V> adder, Reducer<V> subtractor);

    /**
     * Combines the values of each group into one value of the same type.
     *
     * @param materialized the name, serdes and changelog of the result's store
     */
    KTable<K, V> reduce(Reducer<V> adder, Reducer<V> subtractor, Materialized<K, V, ?> materialized);

    /**
     * Combines the values of each group into one value of the same type.
     *
     * @param named the name of the operator
     * @param materialized the name, serdes and changelog of the result's store
     */
    KTable<K, V> reduce(Reducer<V> adder, Reducer<V> subtractor, Named named, Materialized<K, V, ?> materialized);

    /**
     * Aggregates the rows of each group. The initializer returns the first aggregate.
     *
     * <pre>{@code
     * grouped.aggregate(() -> 0L, (key, value, sum) -> sum + value, (key, value, sum) -> sum - value)
     * }</pre>
     */
    <A> KTable<K, A> aggregate(
            Initializer<A> initializer,
            Aggregator<? super K, ? super V, A> adder,
            Aggregator<? super K, ? super V, A> subtractor);

    /**
     * Aggregates the rows of each group.
     *
     * @param named the name of the operator
     */
    <A> KTable<K, A> aggregate(
            Initializer<A> initializer,
            Aggregator<? super K, ? super V, A> adder,
            Aggregator<? super K, ? super V, A> subtractor,
            Named named);

    /**
     * Aggregates the rows of each group.
     *
     * @param materialized the name, serdes and changelog of the result's store
     */
    <A> KTable<K, A> aggregate(
            Initializer<A> initializer,
            Aggregator<? super K, ? super V, A> adder,
            Aggregator<? super K, ? super V, A> subtractor,
            Materialized<K, A, ?> materialized);

    /**
     * Aggregates the rows of each group.
     *
     * @param named the name of the operator
     * @param materialized the name, serdes and changelog of the result's store
     */
    <A> KTable<K, A> aggregate(
            Initializer<A> initializer,
            Aggregator<? super K, ? super V, A> adder,
            Aggregator<? super K, ? super V, A> subtractor,
            Named named,
            Materialized<K, A, ?> materialized);
}
