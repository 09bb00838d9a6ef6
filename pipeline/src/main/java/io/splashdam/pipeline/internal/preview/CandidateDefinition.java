package io.splashdam.pipeline.internal.preview;

import io.splashdam.pipeline.ConnectSettings;
import io.splashdam.pipeline.internal.graph.ConnectorDefinition;
import io.splashdam.pipeline.internal.graph.PartGraph;
import io.splashdam.pipeline.internal.graph.PipelineApplication;
import io.splashdam.pipeline.internal.graph.PipelineDefinition;
import io.splashdam.pipeline.internal.graph.PipelineSettings;
import io.splashdam.pipeline.internal.graph.TopicDefinition;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.pipeline.StoredApplication;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Derives the pipeline that runs in the log of a preview. It has no sinks. Its sources never start, but they tell rows from events. */
final class CandidateDefinition {
    private CandidateDefinition() {}

    /** @param drafts the directory for the schemas that no registry has */
    static PipelineDefinition of(PreviewPlan plan, LogClient live, Path stateDirectory, Path drafts) {
        PipelineDefinition given = plan.definition();
        PartGraph graph = given.graph().only(part -> !part.isSink()).map(part -> switch (part) {
            case PipelineApplication application ->
                application.detached(stateDirectory, drafts, addedSettings(application, live));
            case ConnectorDefinition source ->
                new ConnectorDefinition(
                        source.name(), source.topics(), source.source(), null, ConnectSettings.defaults());
            default -> part;
        });
        List<TopicDefinition> newTopics = given.graph().topics().stream()
                .filter(topic -> !plan.existing().contains(topic.name()))
                .map(topic -> new TopicDefinition(topic.name(), topic.partitions(), Map.of()))
                .toList();
        Map<String, String> keys = new TreeMap<>(Map.of("application.id", given.id(), "console", "off"));
        keys.computeIfAbsent(PipelineSettings.SKIP, any -> given.settings().skip());
        return new PipelineDefinition(PipelineSettings.of(keys, false), graph.withTopics(newTopics));
    }

    private static Map<String, Object> addedSettings(PipelineApplication application, LogClient live) {
        Map<String, Object> added = new TreeMap<>(application.config().originals());
        added.keySet().removeIf(key -> !PipelineSettings.isOfRegistry(key));
        // Stream time and timers belong to tasks, so the candidate gets the tasks of the live version.
        var stored = new StoredApplication(live, application.id());
        if (!stored.hasTasksOfOneThread() && (live.hasGroups() || stored.hasRecords())) {
            added.put("tasks.follow.threads", "false");
        }
        return added;
    }
}
