package io.splashdam.streams.kstream;

/**
 * Represents several streams that are aggregated into one table of sessions.
 *
 * <p>Not thread-safe. Each call adds nodes to the topology; no record is processed until the application runs.
 */
public interface SessionWindowedCogroupedKStream<K, A> {
    /**
     * Aggregates the records of each session. The initializer returns the first aggregate.
     *
     * <pre>{@code
     * grouped.aggregate(() -> 0L, (key, one, other) -> one + other)
     * }</pre>
     */
    KTable<Windowed<K>, A> aggregate(Initializer<A> initializer, Merger<? super K, A> sessionMerger);

    /**
     * Aggregates the records of each session.
     *
     * @param named the name of the operator
     */
    KTable<Windowed<K>, A> aggregate(Initializer<A> initializer, Merger<? super K, A> sessionMerger, Named named);

    /**
     * Aggregates the records of each session.
     *
     * @param materialized the name, serdes and changelog of the result's store
     */
    KTable<Windowed<K>, A> aggregate(
            Initializer<A> initializer, Merger<? super K, A> sessionMerger, Materialized<K, A, ?> materialized);

    /**
     * Aggregates the records of each session.
     *
     * @param named the name of the operator
     * @param materialized the name, serdes and changelog of the result's store
     */
    KTable<Windowed<K>, A> aggregate(
            Initializer<A> initializer,
            Merger<? super K, A> sessionMerger,
            Named named,
            Materialized<K, A, ?> materialized);
}
