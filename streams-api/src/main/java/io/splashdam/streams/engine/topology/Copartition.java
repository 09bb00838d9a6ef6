package io.splashdam.streams.engine.topology;

import java.util.List;

/**
 * Describes topics that one operator joins by key. One task reads partition n of each of them, so they must have the
 * same number of partitions.
 *
 * @param operator how messages name the operator
 * @param topics names of the topics, repartition topics included
 */
public record Copartition(String operator, List<String> topics) {
    /** Copies the list of topics. */
    public Copartition {
        topics = List.copyOf(topics);
    }
}
