package io.splashdam.pipeline.internal.recalculate;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.internal.graph.Part;
import io.splashdam.pipeline.internal.metadata.Metadata;
import io.splashdam.pipeline.internal.metadata.MovedOffsets;
import io.splashdam.pipeline.internal.metadata.PipelineRecords;
import io.splashdam.pipeline.internal.metadata.RecordType;
import io.splashdam.streams.engine.log.LogClient;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Records where the partitions began that a part has to read from their beginning. The part has no offset for them, so nothing else
 * would show that their first records have been deleted (docs/internals/design/retention.md). It is stored as JSON, so
 * the names are part of the format.
 *
 * @param offsets by {@code TOPIC_ID/PARTITION}
 */
public record FirstOffsets(Map<String, Long> offsets) {
    /** Named by the key of the part. */
    static final RecordType<FirstOffsets> TYPE = RecordType.of("first-offsets", FirstOffsets.class);

    static final FirstOffsets NONE = new FirstOffsets(Map.of());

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

    /** Gives the recorded beginnings of a topic the offsets that they have in its copy, which has this id. */
    public static void move(PipelineRecords records, String topic, String topicId, MovedOffsets moved) {
        Metadata stored = records.read();
        stored.all(TYPE).forEach((part, first) -> stored.put(TYPE, part, first.moved(topic, topicId, moved)));
        stored.write();
    }

    private FirstOffsets moved(String topic, String topicId, MovedOffsets moved) {
        String prefix = topicId + "/";
        Map<String, Long> all = new TreeMap<>(offsets);
        all.replaceAll((key, offset) -> key.startsWith(prefix)
                ? moved.of(new TopicPartition(topic, Integer.parseInt(key.substring(prefix.length()))), offset)
                : offset);
        return new FirstOffsets(all);
    }

    static String key(String topicId, TopicPartition partition) {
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
