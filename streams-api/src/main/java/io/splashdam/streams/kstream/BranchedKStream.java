package io.splashdam.streams.kstream;

import java.util.Map;

/**
 * Splits a stream. Each record goes to the first branch whose predicate is true.
 *
 * <p>Not thread-safe. Each call adds nodes to the topology; no record is processed until the application runs.
 */
public interface BranchedKStream<K, V> {
    /**
     * Adds a branch. Without a name, it is named by its number.
     *
     * <pre>{@code
     * split.branch((key, value) -> value > 10, Branched.as("large"))
     * }</pre>
     */
    BranchedKStream<K, V> branch(Predicate<? super K, ? super V> predicate);

    /**
     * Adds a branch.
     *
     * @param branched the name of the branch, and what is done with it
     */
    BranchedKStream<K, V> branch(Predicate<? super K, ? super V> predicate, Branched<K, V> branched);

    /** Adds a branch for the remaining records, and returns all branches by name. */
    Map<String, KStream<K, V>> defaultBranch();

    /**
     * Adds a branch for the remaining records, and returns all branches by name.
     *
     * @param branched the name of the branch, and what is done with it
     */
    Map<String, KStream<K, V>> defaultBranch(Branched<K, V> branched);

    /** Drops the remaining records, and returns all branches by name. */
    Map<String, KStream<K, V>> noDefaultBranch();
}
