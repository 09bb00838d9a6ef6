package io.splashdam.streams.kstream;

import io.splashdam.streams.pattern.Match;

/**
 * Offers the complete and the incomplete matches of a pattern as two streams. A {@link Match} has no serde, so map it to a class of your own before
 * it is written. Kafka Streams does not have this interface.
 *
 * <p>Not thread-safe. Each call adds nodes to the topology; no record is processed until the application runs.
 */
public interface MatchedKStream<K, V> {
    /** Returns the matches. */
    KStream<K, Match<V>> complete();

    /**
     * Returns the partial matches whose time has run out, with that time as their timestamp. Those that an event has refuted are not among them.
     * Unless the pattern is overlapping, the next incomplete match begins after the last event of the previous one.
     */
    KStream<K, Match<V>> incomplete();
}
