package io.splashdam.streams.kstream;

/**
 * Represents several streams that are aggregated into one table of time windows.
 *
 * <p>Not thread-safe. Each call adds nodes to the topology; no record is processed until the application runs.
 */
public interface TimeWindowedCogroupedKStream<K, A> {
    /**
     * Writes the records for closed windows to a topic, which must exist, within the same commit. Each has the serdes of
     * its stream, and the headers of {@link io.splashdam.streams.engine.operator.LateRecords}. Kafka Streams does not have this method.
     *
     * <pre>{@code
     * windowed.withLateRecords("late")
     * }</pre>
     */
    default TimeWindowedCogroupedKStream<K, A> withLateRecords(String topic) {
        throw AdditionalOperators.notImplemented(this, "withLateRecords");
    }

    /**
     * Aggregates the records of each key and window. The initializer returns the first aggregate.
     *
     * <pre>{@code
     * grouped.aggregate(() -> 0L)
     * }</pre>
     */
    KTable<Windowed<K>, A> aggregate(Initializer<A> initializer);

    /**
     * Aggregates the records of each key and window.
     *
     * @param named the name of the operator
     */
    KTable<Windowed<K>, A> aggregate(Initializer<A> initializer, Named named);

    /**
     * Aggregates the records of each key and window.
     *
     * @param materialized the name, serdes and changelog of the result's store
     */
    KTable<Windowed<K>, A> aggregate(Initializer<A> initializer, Materialized<K, A, ?> materialized);

    /**
     * Aggregates the records of each key and window.
     *
     * @param named the name of the operator
     * @param materialized the name, serdes and changelog of the result's store
     */
    KTable<Windowed<K>, A> aggregate(Initializer<A> initializer, Named named, Materialized<K, A, ?> materialized);
}
