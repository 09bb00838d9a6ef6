package io.splashdam.pipeline.internal.recalculate;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.connector.Replacement;
import io.splashdam.pipeline.internal.metadata.PipelineRecords;
import io.splashdam.pipeline.internal.metadata.RecordType;
import io.splashdam.pipeline.internal.task.PendingReplacement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Implements {@link PendingReplacement} with the entry that a recalculation has left for a sink. Thread-safe. */
final class TargetReplacement implements PendingReplacement {
    /** Named {@code sink NAME}. */
    static final RecordType<Due> TYPE = RecordType.of("replacement", Due.class);

    /** Records that the version of a sink with this fingerprint has to replace its target. */
    record Due(String fingerprint) {}

    private final PipelineRecords records;
    private final String key;
    private final Replacement.Request request;
    private volatile boolean isReleased;
    private volatile boolean isDone;

    TargetReplacement(PipelineRecords records, String key, Replacement.Request request) {
        this.records = records;
        this.key = key;
        this.request = request;
    }

    void release() {
        isReleased = true;
    }

    @Override
    public Replacement.Request request() {
        return request;
    }

    @Override
    public Map<TopicPartition, Long> firstOffsets(List<TopicPartition> partitions, Map<String, String> topicIds) {
        FirstOffsets stored = records.get(FirstOffsets.TYPE, key).orElse(FirstOffsets.NONE);
        Map<TopicPartition, Long> offsets = new HashMap<>();
        for (TopicPartition partition : partitions) {
            stored.get(topicIds.getOrDefault(partition.topic(), ""), partition)
                    .ifPresent(offset -> offsets.put(partition, offset));
        }
        return offsets;
    }

    @Override
    public boolean isReleased() {
        return isReleased;
    }

    @Override
    public boolean isDone() {
        if (!isDone && records.get(TYPE, key).isEmpty()) {
            isDone = true;
        }
        return isDone;
    }

    @Override
    public void finish() {
        records.delete(TYPE, key);
        isDone = true;
    }
}
