package io.splashdam.pipeline.recalculate;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.definition.Part;
import io.splashdam.pipeline.records.MovedOffsets;
import io.splashdam.pipeline.records.PipelineRecords;
import io.splashdam.pipeline.records.RecordType;
import io.splashdam.pipeline.records.Snapshot;
import io.splashdam.streams.engine.log.LogClient;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Records where the partitions began that a part has to read from their beginning. The part has no offset for them, so nothing else
 * would show that their first records have been deleted (ADR 241). It is stored as JSON, so the names are part of the format.
 *
 * @param offsets by {@code TOPIC_ID/PARTITION}
 */
public record FirstOffsets(Map<String, Long> offsets) {
    /** Named by the key of the part. */
    static final RecordType<FirstOffsets> TYPE = RecordType.of("first-offsets", FirstOffsets.class);

    static final FirstOffsets NONE = new FirstOffsets(Map.of());

    /**
     * Lets the stored offsets of a topic apply to its copy, whose records may have moved up.
     *
     * @param topicId the id by which the entries name the copy
     */
    public static void move(PipelineRecords records, String topic, String topicId, int partitions, MovedOffsets moved) {
        Snapshot stored = records.read();
        stored.all(TYPE).forEach((part, first) -> {
            Map<String, Long> offsets = new TreeMap<>(first.offsets);
            for (int number = 0; number < partitions; number++) {
                var partition = new TopicPartition(topic, number);
                offsets.computeIfPresent(key(topicId, partition), (key, offset) -> moved.of(partition, offset));
            }
            stored.put(TYPE, part, new FirstOffsets(offsets));
        });
        stored.write();
    }

    /** Reads the present beginnings of the partitions in which a part has not advanced. Topics that keep their rows are left out. */
    FirstOffsets next(Part part, Map<TopicPartition, Long> committed, LogClient logClient) {
        Map<String, Long> next = new TreeMap<>();
        for (String topic : part.inputsWithOffsets()) {
            String topicId = logClient.topicId(topic);
            List<TopicPartition> unread = Chain.partitions(logClient, topic)
                    .filter(each -> committed.getOrDefault(each, -1L)
                            <= get(topicId, each).orElse(-1L))
                    .toList();
            if (!unread.isEmpty() && !logClient.keepsRows(topic)) {
                unread.forEach(each -> next.put(key(topicId, each), logClient.beginningOffset(each)));
            }
        }
        return new FirstOffsets(next);
    }

    private static String key(String topicId, TopicPartition partition) {
        return topicId + "/" + partition.partition();
    }

    Optional<Long> get(String topicId, TopicPartition partition) {
        return Optional.ofNullable(offsets.get(key(topicId, partition)));
    }

    /** Returns a copy in which the partitions that an earlier start has recorded have their earlier offsets. */
    FirstOffsets keeping(FirstOffsets earlier) {
        Map<String, Long> kept = new TreeMap<>(offsets);
        kept.replaceAll((key, offset) -> Math.min(offset, earlier.offsets.getOrDefault(key, offset)));
        return new FirstOffsets(kept);
    }
}
