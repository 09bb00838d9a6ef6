package io.splashdam.pipeline.internal.reset;

import io.splashdam.pipeline.internal.graph.TopicDefinition;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.ResetState;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.json.JsonMapper;

/**
 * Holds the changes of topics. It is stored before the first one is made, so that a repetition knows the topics that an
 * interrupted reset has deleted.
 *
 * @param deleted the internal topics of each application
 * @param emptied the topics that are deleted and created again
 */
public record Journal(Map<String, Set<String>> deleted, Map<String, Topic> emptied) {
    public static final ObjectMapper JSON = JsonMapper.builderWithJackson2Defaults()
            .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
            .build();

    /** Holds what is needed to create a topic again. */
    public record Topic(int partitions, int replicationFactor, Map<String, String> config) {
        /** Returns a copy with the values that a pipeline file declares. */
        public Topic with(TopicDefinition declared) {
            Map<String, String> all = new TreeMap<>(config);
            all.putAll(declared.settings());
            String replicas = all.remove(LogClient.REPLICATION_FACTOR);
            return new Topic(
                    declared.partitions() > 0 ? declared.partitions() : partitions,
                    // A single broker ignores this setting.
                    replicas == null || replicationFactor == 1 ? replicationFactor : Integer.parseInt(replicas),
                    all);
        }
    }

    public static Journal empty() {
        return new Journal(new TreeMap<>(), new TreeMap<>());
    }

    /** Adds the changes of an operation that has not finished. */
    public void addPending(ResetState state) {
        if (state instanceof ResetState.Pending pending && !pending.steps().isEmpty()) {
            Journal stored = parse(pending.steps());
            deleted.putAll(stored.deleted);
            emptied.putAll(stored.emptied);
        }
    }

    private static Journal parse(String text) {
        try {
            return JSON.readValue(text, Journal.class);
        } catch (JacksonException e) {
            throw new IllegalStateException("Expected the steps of a reset as JSON, but got " + text, e);
        }
    }

    public String toJson() {
        return JSON.<JsonNode>valueToTree(this).toString();
    }
}
