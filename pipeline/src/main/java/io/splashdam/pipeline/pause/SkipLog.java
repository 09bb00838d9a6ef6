package io.splashdam.pipeline.pause;

import io.splashdam.pipeline.records.PipelineRecords;
import io.splashdam.pipeline.records.RecordType;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.operator.FailedRecord;
import java.util.Map;

/**
 * Stores which records users have allowed to be skipped. A decision holds for all processes of the pipeline, after a crash, and
 * whenever the record is read again. Thread-safe.
 */
record SkipLog(LogClient logClient, PipelineRecords records) {
    /** Named {@code PART/TOPIC_ID/RECORD}. */
    private static final RecordType<Skip> SKIP = RecordType.of("skip", Skip.class);

    /** Records when a user has allowed the skip. */
    private record Skip(long timeMs) {}

    /** Stores a decision, after it has created the topic for the dead letter. */
    void allow(SupervisedPart part, FailedRecord record) {
        createTopic(part);
        records.put(SKIP, name(part, record), new Skip(System.currentTimeMillis()));
    }

    /** Returns true if there is a decision for the record. The topic for the dead letter then exists. */
    boolean allows(SupervisedPart part, FailedRecord record) {
        boolean isAllowed = records.get(SKIP, name(part, record)).isPresent();
        if (isAllowed) {
            createTopic(part);
        }
        return isAllowed;
    }

    /** Returns a number that changes with each decision. It is much cheaper than {@link #allows}. */
    long version() {
        return records.version(SKIP);
    }

    private void createTopic(SupervisedPart part) {
        logClient.createTopicIfAbsent(part.deadLetterTopic(), 1, LogClient.forEventTimes(Map.of()));
    }

    /** A topic that has been created again has other records at the same offsets. */
    private String name(SupervisedPart part, FailedRecord record) {
        String topicId = record.topic().isEmpty() ? "" : logClient.topicId(record.topic());
        return part.name() + "/" + topicId + "/" + record;
    }
}
