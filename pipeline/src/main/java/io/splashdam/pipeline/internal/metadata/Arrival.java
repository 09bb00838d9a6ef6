package io.splashdam.pipeline.internal.metadata;

import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.internal.remedy.PipelineRemedies;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Records that a pipeline moves to this log, and what the move has created here (docs/internals/design/backups.md). It
 * is stored as JSON, so the names are part of the format. Immutable.
 *
 * @param clusterId the id of the cluster or the embedded broker from which it comes
 * @param topics the topics that the move has created, by their names
 * @param groups the groups whose offsets the move may set
 */
public record Arrival(String clusterId, Map<String, Topic> topics, Set<String> groups, boolean isComplete) {
    public static final RecordType<Arrival> TYPE = RecordType.of("moved-from", Arrival.class);

    /**
     * Describes the copy of a topic.
     *
     * @param id is empty while the topic is being created
     * @param firstId the id that the topic had before its first move. Targets and receivers know the topic by that id
     */
    public record Topic(String id, String firstId) {}

    public static Optional<Arrival> in(Metadata stored) {
        return stored.get(TYPE, RecordType.SINGLE);
    }

    /** Returns the ids that some topics had before they were moved. Both maps have the ids by the names of the topics. */
    public static Map<String, String> firstTopicIds(Metadata stored, Map<String, String> presentIds) {
        Map<String, String> ids = new HashMap<>(presentIds);
        in(stored)
                .ifPresent(
                        arrival -> arrival.topics.forEach((name, topic) -> ids.replace(name, topic.id, topic.firstId)));
        return Map.copyOf(ids);
    }

    public Arrival with(String name, Topic topic) {
        Map<String, Topic> all = new TreeMap<>(topics);
        all.put(name, topic);
        return new Arrival(clusterId, all, groups, isComplete);
    }

    /** Returns the failure of a start on this log, unless the move is complete. */
    public Optional<PipelineException> refusal(String pipelineId) {
        return isComplete
                ? Optional.empty()
                : Optional.of(new PipelineException(
                        PipelineException.Reason.CONFLICT,
                        "the move of pipeline " + pipelineId + " to this cluster has not finished; repeat "
                                + PipelineRemedies.move()));
    }
}
