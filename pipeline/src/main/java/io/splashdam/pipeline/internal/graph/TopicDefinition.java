package io.splashdam.pipeline.internal.graph;

import java.util.Map;

/**
 * Describes a topic that a pipeline creates if it is missing.
 *
 * @param partitions the number of partitions, or -1 if it is not given
 * @param settings topic settings in Kafka's notation, and {@code replication.factor}
 */
public record TopicDefinition(String name, int partitions, Map<String, String> settings) {
    /** Copies the settings. */
    public TopicDefinition {
        settings = Map.copyOf(settings);
    }
}
