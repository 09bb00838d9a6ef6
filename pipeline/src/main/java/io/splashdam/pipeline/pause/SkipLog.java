package io.splashdam.pipeline.pause;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.provenance.ProvenanceLog;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.operator.FailedRecord;
import io.splashdam.streams.engine.plan.EventTimeTopics;
import java.util.Map;

/**
 * Stores which records users have allowed to be skipped. A decision holds for all processes of the pipeline, after a crash, and
 * whenever the record is read again. Thread-safe.
 */
record SkipLog(LogClient logClient, String pipelineId) {
    /** Stores a decision, after it has created the topic for the dead letter. */
    void allow(SupervisedPart part, FailedRecord record) {
        createTopic(part);
        provenance().allowSkip(key(part, record));
    }

    /** Returns true if there is a decision for the record. The topic for the dead letter then exists. */
    boolean allows(SupervisedPart part, FailedRecord record) {
        boolean isAllowed = provenance().allowsSkip(key(part, record));
        if (isAllowed) {
            createTopic(part);
        }
        return isAllowed;
    }

    /** Returns a number that changes with each decision. It is much cheaper than {@link #allows}. */
    long version() {
        String topic = provenance().topic();
        return logClient.topics().contains(topic) ? logClient.endOffset(new TopicPartition(topic, 0)) : -1;
    }

    private void createTopic(SupervisedPart part) {
        logClient.createTopicIfAbsent(part.deadLetterTopic(), 1, EventTimeTopics.settings(Map.of()));
    }

    /** A topic that has been created again has other records at the same offsets. */
    private String key(SupervisedPart part, FailedRecord record) {
        String topicId = record.topic().isEmpty() ? "" : logClient.topicId(record.topic());
        return part.name() + "/" + topicId + "/" + record;
    }

    private ProvenanceLog provenance() {
        return new ProvenanceLog(logClient, pipelineId);
    }
}
