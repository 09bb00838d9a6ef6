package io.splashdam.pipeline.internal.recalculate;

import io.splashdam.pipeline.connector.InputReview;
import io.splashdam.pipeline.internal.graph.ConnectorDefinition;
import io.splashdam.pipeline.internal.graph.Part;
import io.splashdam.pipeline.internal.graph.PipelineDefinition;
import io.splashdam.pipeline.internal.metadata.PipelineRecords;
import io.splashdam.pipeline.internal.reread.InputTopic;
import io.splashdam.pipeline.internal.reread.Origin;
import io.splashdam.pipeline.internal.reread.OriginComparison;
import io.splashdam.pipeline.internal.reset.Cluster;
import io.splashdam.pipeline.internal.reset.Request;
import io.splashdam.pipeline.internal.task.SourceTopic;
import io.splashdam.pipeline.internal.task.TopicHistory;
import io.splashdam.streams.engine.log.LogClient;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Gives access to the log and the origins of a pipeline, for the time of one {@link Review}. Used by one thread. */
final class StoredPipeline {
    private final Request request;
    private final PipelineRecords records;
    private final Map<Part, OriginComparison> comparisons = new HashMap<>();

    StoredPipeline(Request request) {
        this.request = request;
        this.records = new PipelineRecords(request.cluster().logClient(), request.pipelineId());
    }

    Request request() {
        return request;
    }

    PipelineRecords records() {
        return records;
    }

    Cluster cluster() {
        return request.cluster();
    }

    LogClient logClient() {
        return records.logClient();
    }

    PipelineDefinition definition() {
        return Objects.requireNonNull(request.definition());
    }

    /** Describes an existing topic that is declared with another number of partitions. */
    Optional<String> wrongPartitions(String name) {
        int count = logClient().partitionCount(name);
        return request.graph().topics().stream()
                .filter(topic -> topic.name().equals(name) && topic.partitions() > 0)
                .filter(topic -> count > 0 && count != topic.partitions())
                .map(topic -> "topic " + name + " has partitions=" + count + " instead of " + topic.partitions())
                .findAny();
    }

    Origin originOf(Part source) {
        ConnectorDefinition connector = (ConnectorDefinition) source;
        return new Origin(
                connector,
                SourceTopic.of(connector, definition(), logClient()),
                new TopicHistory(logClient(), request.pipelineId(), connector.topic()));
    }

    InputTopic topicOf(Part source) {
        return topic(((ConnectorDefinition) source).topic());
    }

    InputTopic topic(String name) {
        return new InputTopic(cluster(), request.pipelineId(), name);
    }

    /** Reads the origin and the topic of a source. Only the first call takes long. */
    OriginComparison comparison(Part source, InputReview input) throws IOException {
        OriginComparison comparison = comparisons.get(source);
        if (comparison == null) {
            comparison = OriginComparison.of(originOf(source), input, topicOf(source));
            comparisons.put(source, comparison);
        }
        return comparison;
    }
}
