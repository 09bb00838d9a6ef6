package io.splashdam.app.reset;

import io.splashdam.connect.pipeline.TopicDefinition;
import io.splashdam.shell.Json;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.ResetMarker;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Holds the changes of topics. It is stored before the first one is made, so that a repetition knows the topics that an
 * interrupted reset has deleted.
 *
 * @param deleted the internal topics of each application
 * @param emptied the topics that are deleted and created again
 */
record Journal(Map<String, Set<String>> deleted, Map<String, Topic> emptied) {
    /** Holds what is needed to create a topic again. */
    record Topic(int partitions, int replicationFactor, Map<String, String> config) {
        /** Returns a copy with the values that a pipeline file declares. */
        Topic with(TopicDefinition declared) {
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

    static Journal empty() {
        return new Journal(new TreeMap<>(), new TreeMap<>());
    }

    /** Adds the content of the value of a {@link ResetMarker}, if its reset has not finished. */
    void addPending(String marker) {
        if (marker.startsWith(ResetMarker.PENDING)) {
            Journal stored = Json.read(marker.substring(ResetMarker.PENDING.length()), Journal.class);
            deleted.putAll(stored.deleted);
            emptied.putAll(stored.emptied);
        }
    }

    String asPending() {
        return ResetMarker.PENDING + Json.line(this);
    }
}
