package io.splashdam.pipeline.internal.preview;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.pipeline.internal.graph.PipelineApplication;
import io.splashdam.pipeline.internal.graph.PipelineDefinition;
import io.splashdam.pipeline.internal.metadata.PipelineRecords;
import io.splashdam.pipeline.internal.metadata.PreviewMark;
import io.splashdam.pipeline.internal.metadata.RecordType;
import io.splashdam.pipeline.internal.metadata.TopicIds;
import io.splashdam.pipeline.internal.recalculate.Chain;
import io.splashdam.pipeline.internal.reset.Request;
import io.splashdam.pipeline.internal.reset.ResetOperation;
import io.splashdam.pipeline.internal.runtime.PipelineInstance;
import io.splashdam.pipeline.internal.runtime.StartChecks;
import io.splashdam.pipeline.internal.task.SourceOffsets;
import io.splashdam.pipeline.internal.task.TopicScan;
import io.splashdam.schemas.client.RegistryClient;
import io.splashdam.streams.engine.log.HostBroker;
import io.splashdam.streams.engine.log.InputHistory;
import io.splashdam.streams.engine.log.LogAdmin.OffsetWriter;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.pipeline.StoredApplication;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Makes the log of a preview look like the live log after the reset of a recalculation. Names and offsets stay the same, because the
 * order of records, the boundaries and the skips depend on them. Used by one thread.
 */
record LogCopier(PreviewPlan plan, Cut cut, LogClient live, LogClient local, Watch watch) {
    /** Returns true if the schemas are in the live log, and not in a registry that the settings name. */
    static boolean hasSchemasInLog(PreviewPlan plan, LogClient live) {
        HostBroker host = live.host();
        return host != null
                && plan.graph().applications().stream()
                        .noneMatch(each -> each.config().originals().containsKey(RegistryClient.URL))
                && (live.partitionCount(ClusterImage.SCHEMAS_TOPIC) > 0
                        || !host.registrySettings().isEmpty());
    }

    /** Fills an empty log with all that later previews do not change. */
    void begin(PipelineDefinition candidate) {
        records(local).put(PreviewMark.TYPE, RecordType.SINGLE, new PreviewMark());
        if (hasSchemasInLog(plan, live) && live.partitionCount(ClusterImage.SCHEMAS_TOPIC) > 0) {
            local.createTopicIfAbsent(ClusterImage.SCHEMAS_TOPIC, 1, Map.of());
            copy(ClusterImage.SCHEMAS_TOPIC, Chain.ends(live, ClusterImage.SCHEMAS_TOPIC));
        }
        liveTopics().forEach(this::create);
        try (var instance = new PipelineInstance(candidate, local, watch.signals())) {
            new StartChecks(instance).createMissingTopics();
        }
        var _ = ResetOperation.ofRecalculation(Set.copyOf(plan.applicationIds()), Set.of())
                .run(Request.of(local, candidate, Duration.ZERO, any -> {}));
        for (String id : plan.applicationIds()) {
            var original = new StoredApplication(live, id);
            if (original.isRescaled()) {
                var copy = new StoredApplication(local, id);
                copy.setDefinitions(original.definitions());
                copy.keepOnlyRescale();
            }
        }
    }

    /** Returns the topics of the candidate that exist in the live log. */
    private Set<String> liveTopics() {
        Set<String> topics = plan.graph().namedTopics();
        topics.addAll(plan.resultNames());
        topics.retainAll(plan.existing());
        return topics;
    }

    /** No record may be removed, because the live topic has it, or because it has yet to be compared. */
    private void create(String topic) {
        Map<String, String> settings = plan.isCompacted(topic, live)
                ? Map.of("cleanup.policy", "compact", "min.compaction.lag.ms", String.valueOf(Long.MAX_VALUE))
                : Map.of();
        local.createTopicIfAbsent(topic, live.partitionCount(topic), LogClient.forEventTimes(settings));
    }

    /** Adds the input up to the cut, and the records that say in which order it has been processed. */
    void catchUp() {
        cut.inputs().forEach(this::copy);
        var ids = new TopicIds();
        liveTopics().forEach(topic -> ids.put(live.topicId(topic), local.topicId(topic)));
        records(local).replaceWith(records(live), List.of(PreviewMark.TYPE), ids::replaceIn);
        SourceOffsets.endSnapshots(records(local));
        markAsProcessed();
    }

    private void copy(String topic, List<Long> ends) {
        List<Long> copied = Chain.ends(local, topic);
        if (copied.equals(ends)) {
            return;
        }
        OffsetWriter writer = local.admin().offsetWriter(topic);
        Runnable onRecord = watch.counting("copying " + topic, Results.sum(ends) - Results.sum(copied));
        new TopicScan(live, topic).read(copied::get, ends, (partition, offset, row) -> {
            writer.append(partition, offset, row);
            onRecord.run();
        });
        writer.finish(ends);
    }

    /** A replay applies the boundaries to the records that have been processed before. */
    private void markAsProcessed() {
        List<InputHistory> histories =
                plan.liveIds().stream().map(id -> InputHistory.read(live, id)).toList();
        for (PipelineApplication each : plan.graph().applications()) {
            var application = new StoredApplication(local, each.id());
            for (String topic : each.inputsWithOffsets()) {
                if (cut.processed().contains(topic)) {
                    application.setProcessed(
                            topic, Objects.requireNonNull(cut.inputs().get(topic)));
                    histories.stream()
                            .mapToLong(history -> history.reachedMs(topic))
                            .filter(timeMs -> timeMs >= 0)
                            .max()
                            .ifPresent(timeMs -> application.setReachedMs(topic, timeMs));
                }
            }
        }
    }

    private PipelineRecords records(LogClient log) {
        return new PipelineRecords(log, plan.graph().id());
    }
}
