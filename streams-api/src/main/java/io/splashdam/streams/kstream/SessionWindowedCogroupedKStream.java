package io.splashdam.streams.kstream;

/**
 * Represents several streams that are aggregated into one table of sessions.
 *
 * <p>Not thread-safe. Each call adds nodes to the topology; no record is processed until the application runs.
 */
public interface SessionWindowedCogroupedKStream<K, A> {
    /**
     * Writes the records for closed windows to a topic, which must exist, within the same commit. Each has the serdes of
     * its stream, and the headers of {@link io.splashdam.streams.engine.operator.LateRecords}. Kafka Streams does not have this method.
     *
     * <pre>{@code
     * windowed.withLateRecords("late")
     * }</pre>
     */
    default SessionWindowedCogroupedKStream<K, A> withLateRecords(String topic) {
        throw AdditionalOperators.notImplemented(this, "withLateRecords");
    }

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
