package io.splashdam.pipeline.reset;

import io.splashdam.broker.cluster.ApplicationsTopic;
import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.PipelineException.Reason;
import io.splashdam.pipeline.definition.PluginDefinition;
import io.splashdam.streams.engine.changes.Announcements;
import io.splashdam.streams.engine.changes.TopologySummary;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.ResetMarker;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * An application or a connector of a pipeline, with its topics.
 *
 * @param id the application id, or the name of a connector
 * @param reads all topics that it reads
 * @param writes the topics that it writes, without the one for dead letters
 * @param application null for a connector
 * @param plugin null unless it is a connector of Kafka Connect
 */
public record ResetStage(
        StageKind kind,
        String id,
        Set<String> reads,
        Set<String> writes,
        @Nullable String deadLetters,
        @Nullable StageApplication application,
        @Nullable PluginDefinition plugin) {
    public ResetStage(
            StageKind kind,
            String id,
            Set<String> reads,
            Set<String> writes,
            @Nullable String deadLetters,
            @Nullable StageApplication application) {
        this(kind, id, reads, writes, deadLetters, application, null);
    }

    /**
     * Returns an application whose topology is unknown. Its offsets show what it reads.
     *
     * @throws PipelineException if the cluster does not know it
     */
    static ResetStage of(String id, Path stateDirectory, LogClient logClient) {
        Cluster cluster = new Cluster(logClient);
        Set<String> topics = cluster.topics();
        Set<String> reads = new TreeSet<>(cluster.topicsReadBy(id));
        if (reads.isEmpty()
                && !topics.contains(id + InternalTopics.DEFINITIONS)
                && !topics.contains(ResetMarker.topicOf(id))
                && !cluster.admin().groups().containsKey(id)) {
            throw new PipelineException(
                    Reason.NOT_FOUND, "there is no application " + id + "; `splashdam groups --list` shows the ids");
        }
        reads.removeIf(topic -> InternalTopics.isRepartition(id, topic));
        return new ResetStage(
                StageKind.APPLICATION,
                id,
                reads,
                Set.of(),
                null,
                new StageApplication(Set.of(), Set.of(), null, stateDirectory, true));
    }

    /** Adds the outputs that an application with an unknown topology has announced to its readers. */
    public ResetStage withAnnouncedOutputs(Cluster cluster) {
        if (application == null
                || application.internalTopics() != null
                || !cluster.topics().contains(ApplicationsTopic.NAME)) {
            return this;
        }
        List<TopologySummary> announced = Announcements.matching(
                cluster.logClient(), summary -> summary.id().equals(id));
        Set<String> outputs =
                announced.stream().flatMap(summary -> summary.topics("outputs")).collect(Collectors.toSet());
        return new ResetStage(kind, id, reads, outputs, null, application);
    }

    /** Returns true for its outputs, and for the topic of its dead letters. */
    public boolean isWriterOf(String topic) {
        return writes.contains(topic) || topic.equals(deadLetters);
    }

    @Override
    public String toString() {
        return kind.name().toLowerCase(Locale.ROOT) + " " + id;
    }
}
