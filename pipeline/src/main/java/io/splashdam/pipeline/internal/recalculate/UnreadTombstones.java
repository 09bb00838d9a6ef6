package io.splashdam.pipeline.internal.recalculate;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.internal.graph.Part;
import io.splashdam.pipeline.internal.metadata.Metadata;
import io.splashdam.pipeline.internal.metadata.PipelineRecords;
import io.splashdam.pipeline.internal.metadata.RecordType;
import io.splashdam.pipeline.internal.runtime.PipelineInstance;
import io.splashdam.streams.engine.log.LogClient;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Finds out whether Apache Kafka may have removed tombstones that a part has not read, and whose rows the part cannot find by itself
 * (docs/internals/design/retention.md). Used by one thread at a time.
 */
final class UnreadTombstones {
    /** Named by the key of the part. */
    private static final RecordType<ReadTimes> TYPE = RecordType.of("read-times", ReadTimes.class);

    private final Part part;
    private final PipelineRecords records;
    private final LogClient logClient;
    private final List<String> topics;

    /**
     * Tells the age of unread records, whose timestamps may be the times of old events. It is stored as JSON, so the names are part of the format.
     *
     * @param passedMs the part has read all that was written before this time
     * @param ends the end offsets at {@code timeMs}, by {@link FirstOffsets#key}
     */
    record ReadTimes(long passedMs, long timeMs, Map<String, Long> ends) {}

    UnreadTombstones(Part part, PipelineInstance instance, long nowMs) {
        this.part = part;
        this.records = instance.records();
        this.logClient = instance.logClient();
        this.topics = part.inputsWithOffsets().stream()
                .filter(topic ->
                        logClient.partitionCount(topic) > 0 && logClient.tombstoneRetentionMs(topic, nowMs) < nowMs)
                .filter(topic -> !LogClient.isOfSplashdam(logClient.topicSettings(topic)))
                .filter(topic -> instance.definition().graph().applications().stream()
                        .noneMatch(each -> each.key().equals(part.key())
                                && each.outline().repairsMissedTombstones(topic, logClient)))
                .toList();
    }

    Part part() {
        return part;
    }

    /** Returns false if no input of the part can lose tombstones. */
    boolean isPossible() {
        return !topics.isEmpty();
    }

    /** Returns a topic that may have lost a tombstone. Records how far the part has read. */
    Optional<String> find(long nowMs) {
        Metadata stored = records.read();
        FirstOffsets unread = stored.get(FirstOffsets.TYPE, part.key()).orElse(FirstOffsets.NONE);
        Map<TopicPartition, Long> positions =
                new HashMap<>(logClient.latestCommittedOffsets(part.group(records.pipelineId())));
        Map<String, Long> reached = new TreeMap<>();
        Map<String, Long> ends = new TreeMap<>();
        for (String topic : topics) {
            String topicId = logClient.topicId(topic);
            logClient.partitionsOf(topic).forEach(each -> {
                // A plugin does not commit the offsets of the markers behind its last record.
                positions.computeIfPresent(
                        each,
                        (_, offset) ->
                                Math.max(offset, unread.get(topicId, each).orElse(0L)));
                reached.put(FirstOffsets.key(topicId, each), positions.getOrDefault(each, 0L));
                ends.put(FirstOffsets.key(topicId, each), logClient.endOffset(each));
            });
        }
        ReadTimes times = stored.get(TYPE, part.key()).orElse(new ReadTimes(0, 0, Map.of()));
        if (reached.values().stream().allMatch(offset -> offset == 0)) {
            // The part has no row that an existing tombstone could delete.
            times = new ReadTimes(nowMs, nowMs, ends);
        } else if (times.ends.entrySet().stream()
                .allMatch(end -> reached.getOrDefault(end.getKey(), Long.MAX_VALUE) >= end.getValue())) {
            times = new ReadTimes(times.timeMs, nowMs, ends);
        }
        stored.put(TYPE, part.key(), times).write();
        long unreadMs = nowMs - times.passedMs;
        return topics.stream()
                .filter(topic -> unreadMs > logClient.tombstoneRetentionMs(topic, nowMs))
                .filter(topic ->
                        logClient.findTombstoneGap(topic, positions, nowMs).isPresent())
                .findFirst();
    }
}
