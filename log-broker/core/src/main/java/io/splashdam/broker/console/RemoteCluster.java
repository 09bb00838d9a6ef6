package io.splashdam.broker.console;

import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Lets the console of a process without a broker handle the dead letters of its pipeline, on any Kafka cluster. Immutable.
 *
 * @param pipelineId begins the names of the topics and transactions that the console needs
 * @param clientSettings the settings with which the pipeline connects, and those of its schema registry
 * @param isOwn selects the topics that the pipeline uses. The console accesses no others
 */
public record RemoteCluster(
        String pipelineId, Map<String, Object> clientSettings, Set<String> deadLetterTopics, Predicate<String> isOwn) {
    /** Copies the collections. */
    public RemoteCluster {
        clientSettings = Map.copyOf(clientSettings);
        deadLetterTopics = Set.copyOf(deadLetterTopics);
    }

    /** Leaves out the settings, which can contain passwords. */
    @Override
    public String toString() {
        return pipelineId;
    }
}
