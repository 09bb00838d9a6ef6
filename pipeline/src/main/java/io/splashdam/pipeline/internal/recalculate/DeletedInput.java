package io.splashdam.pipeline.internal.recalculate;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.internal.graph.Part;
import io.splashdam.pipeline.internal.metadata.PipelineRecords;
import io.splashdam.pipeline.internal.metadata.RecordType;
import io.splashdam.pipeline.internal.runtime.PipelineInstance;
import io.splashdam.pipeline.internal.runtime.StartChecks;
import io.splashdam.pipeline.internal.task.SourceOffsets;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.LogClient.Commit;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Records that the topic of a source has been deleted, and that the user has kept its results. The new topic lacks the earlier
 * records until its source reads them again. It is stored as JSON, so the names are part of the format.
 *
 * @param since the time of the decision
 */
record DeletedInput(String since) {
    /** Named by the topic. */
    private static final RecordType<DeletedInput> TYPE = RecordType.of("deleted-input", DeletedInput.class);

    static Optional<DeletedInput> of(PipelineRecords records, String topic) {
        return records.get(TYPE, topic);
    }

    /** Lets a stopped source and its applications continue with a new topic. It can be repeated. */
    static void accept(StoredPipeline pipeline, Part source, PipelineInstance instance) {
        String topic = pipeline.topicOf(source).name();
        pipeline.records()
                .put(
                        TYPE,
                        topic,
                        new DeletedInput(
                                Instant.now().truncatedTo(ChronoUnit.SECONDS).toString()));
        new StartChecks(instance).createMissingTopics();
        pipeline.request().graph().readersOf(topic).stream()
                .filter(Part::isApplication)
                .forEach(application -> beginAtNewTopic(pipeline.logClient(), application.id(), topic));
        SourceOffsets.continueInNewTopic(pipeline.records(), source.id());
    }

    /** An application with state does not start without offsets. */
    private static void beginAtNewTopic(LogClient log, String group, String topic) {
        Set<TopicPartition> known = log.latestCommittedOffsets(group).keySet();
        Map<TopicPartition, Commit> first = Chain.partitions(log, topic)
                .filter(partition -> !known.contains(partition))
                .collect(Collectors.toMap(
                        partition -> partition, partition -> Commit.at(log.beginningOffset(partition))));
        if (!first.isEmpty()) {
            log.admin().setOffsets(group, first);
        }
    }

    /** Called when the source of a topic reads its origin again. */
    static void forget(PipelineRecords records, String topic) {
        records.delete(TYPE, topic);
    }
}
