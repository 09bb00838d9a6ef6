package io.splashdam.pipeline.internal.task;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.connector.ReplacingSinkConnector.ReplacingSink;
import io.splashdam.streams.engine.log.LogClient;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Follows one attempt of a sink to replace its target. The sink writes the records that its topics have at the beginning of the
 * attempt, and commits no offset until it has published them. Owned by the thread of the connector's task.
 */
final class SinkReplacement {
    private final PendingReplacement pending;
    private final ReplacingSink sink;
    private final Map<TopicPartition, Long> nextOffsets = new HashMap<>();
    private final Map<TopicPartition, Long> endOffsets = new HashMap<>();

    SinkReplacement(
            PendingReplacement pending, ReplacingSink sink, List<TopicPartition> partitions, LogClient logClient) {
        this.pending = pending;
        this.sink = sink;
        for (TopicPartition partition : partitions) {
            nextOffsets.put(partition, logClient.beginningOffset(partition));
            endOffsets.put(partition, logClient.endOffset(partition));
        }
    }

    /** Returns the offset of the next record to write, for each partition. */
    Map<TopicPartition, Long> nextOffsets() {
        return Map.copyOf(nextOffsets);
    }

    void onWritten(Map<TopicPartition, Long> offsets) {
        nextOffsets.putAll(offsets);
    }

    boolean isComplete() {
        return endOffsets.entrySet().stream()
                .allMatch(end -> nextOffsets.getOrDefault(end.getKey(), 0L) >= end.getValue());
    }

    /** A crash before the last step repeats the whole replacement. */
    void publish(SinkProgress progress) throws IOException {
        sink.publish(nextOffsets());
        progress.commit(nextOffsets());
        pending.finish();
    }
}
