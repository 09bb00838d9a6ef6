package io.splashdam.pipeline.internal.task;

import io.splashdam.pipeline.connector.OffsetRanges;
import io.splashdam.pipeline.connector.OffsetRanges.Range;
import io.splashdam.pipeline.internal.metadata.Metadata;
import io.splashdam.pipeline.internal.metadata.RecordType;
import java.util.List;
import java.util.Map;

/** Stores the offsets that a sink writes although they are {@linkplain OmittedOffsets omitted}, because a recalculation has found them new. */
public final class NewResults {
    /** The name is {@code GROUP/TOPIC/TOPIC_ID/PARTITION/NUMBER}. */
    private static final RecordType<Chunk> TYPE = RecordType.of("new-results", Chunk.class);

    private static final int RANGES_PER_CHUNK = 10_000;

    /** @param offsets see {@link OffsetRanges#toString} */
    record Chunk(String offsets) {}

    private NewResults() {}

    /** Replaces the offsets of a sink in a topic, which are given by partition. The caller writes the changes. */
    public static void put(
            Metadata stored, String group, String topic, String topicId, Map<Integer, List<Range>> offsets) {
        String ofTopic = group + "/" + topic + "/";
        List.copyOf(stored.under(TYPE, ofTopic).keySet()).forEach(rest -> stored.delete(TYPE, ofTopic + rest));
        offsets.forEach((partition, ranges) -> {
            for (int from = 0; from < ranges.size(); from += RANGES_PER_CHUNK) {
                var chunk = new OffsetRanges(ranges.subList(from, Math.min(ranges.size(), from + RANGES_PER_CHUNK)));
                stored.put(TYPE, prefix(group, topic, topicId, partition) + from, new Chunk(chunk.toString()));
            }
        });
    }

    static OffsetRanges of(Metadata stored, String group, String topic, String topicId, int partition) {
        return new OffsetRanges(stored.under(TYPE, prefix(group, topic, topicId, partition)).values().stream()
                .flatMap(chunk -> OffsetRanges.parse(chunk.offsets).ranges().stream())
                .toList());
    }

    private static String prefix(String group, String topic, String topicId, int partition) {
        return group + "/" + topic + "/" + topicId + "/" + partition + "/";
    }
}
