package io.splashdam.pipeline.internal.metadata;

import io.splashdam.streams.engine.log.LogClient;

/** Records that a topic has been restored from a backup. It has a new id but its old records, so the stored offsets still apply. */
public record RestoredTopic(String name) {
    /** Named by the new id of the topic. */
    private static final RecordType<RestoredTopic> TYPE = RecordType.of("restored-topic", RestoredTopic.class);

    /** Records the restore in all pipelines of a log. */
    public static void announce(LogClient logClient, String topic) {
        for (PipelineRecords records : PipelineRecords.ofAllPipelines(logClient)) {
            records.put(TYPE, logClient.topicId(topic), new RestoredTopic(topic));
        }
    }

    /** Returns true if the topic with this id has been restored. */
    public static boolean isIn(Metadata metadata, String topicId) {
        return metadata.get(TYPE, topicId).isPresent();
    }
}
