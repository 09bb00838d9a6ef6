package io.splashdam.pipeline.internal.task;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.connector.SourceHistory;
import io.splashdam.pipeline.connector.SourceRecord;
import io.splashdam.pipeline.internal.metadata.PipelineRecords;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.operator.Row;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;

/** Reads the topic of a source from the log. It keeps no state. */
public record TopicHistory(LogClient logClient, String pipelineId, String topic) implements SourceHistory {
    @Override
    public void read(long fromMs, Predicate<SourceRecord> receiver) {
        List<TopicPartition> partitions = partitions();
        if (partitions.isEmpty()) {
            return;
        }
        // Committed records of the source can follow the open transaction of another writer.
        Map<TopicPartition, Long> ends = logClient.logEndOffsets(Set.copyOf(partitions));
        AdoptedRecords adopted = AdoptedRecords.of(logClient, new PipelineRecords(logClient, pipelineId), topic);
        AtomicBoolean isDone = new AtomicBoolean();
        new TopicScan(logClient, topic)
                .read(
                        number -> fromMs == 0 ? 0 : logClient.offsetForTime(partitions.get(number), fromMs),
                        partitions.stream()
                                .map(partition -> ends.getOrDefault(partition, 0L))
                                .toList(),
                        (number, offset, row) -> isDone.set(
                                isDone.get() || !receiver.test(adopted.marked(recordOf(number, row), offset))),
                        isDone::get);
    }

    List<TopicPartition> partitions() {
        return logClient.partitionsOf(topic);
    }

    /** Returns the id of the topic and its log start offsets. */
    String beginning() {
        List<Long> offsets =
                partitions().stream().map(logClient::beginningOffset).toList();
        return offsets.isEmpty() ? "" : logClient.topicId(topic) + offsets;
    }

    /** Returns a copy of a record that a {@link TopicScan} has read. */
    public static SourceRecord recordOf(int partition, Row row) {
        return new SourceRecord(partition, row.timestampMs(), row.keyBytes(), row.valueBytes(), row.headers());
    }
}
