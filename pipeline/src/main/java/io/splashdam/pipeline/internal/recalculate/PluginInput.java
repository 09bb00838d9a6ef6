package io.splashdam.pipeline.internal.recalculate;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.internal.graph.Part;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.RecordSource;
import io.splashdam.streams.engine.log.SourceBatch;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Finds out whether the unread input of a sink of Kafka Connect has been deleted, which its consumer passes over
 * (docs/internals/design/retention.md). Such a sink commits the offset behind its last record, so a deletion of
 * transaction markers would look like a loss. Its {@link FirstOffsets} therefore say where the first unread record of
 * each partition was.
 */
final class PluginInput {
    private static final long POLL_MS = 100;

    private final LogClient logClient;
    private final Map<TopicPartition, Long> committed;
    private final Map<String, String> topicIds = new HashMap<>();
    private final Map<TopicPartition, Long> beginnings = new HashMap<>();

    /** Reads the offsets. */
    PluginInput(Part sink, String pipelineId, LogClient logClient) {
        this.logClient = logClient;
        for (String topic : sink.inputs()) {
            if (logClient.partitionCount(topic) > 0) {
                topicIds.put(topic, logClient.topicId(topic));
                logClient.partitionsOf(topic).forEach(each -> beginnings.put(each, logClient.beginningOffset(each)));
            }
        }
        // These come last, because the sink may be running in another process.
        this.committed = logClient.latestCommittedOffsets(sink.group(pipelineId));
    }

    boolean hasLostRecords(FirstOffsets earlier) {
        return beginnings.keySet().stream().anyMatch(partition -> hasLostRecords(partition, -1, earlier));
    }

    /**
     * Returns true if a partition begins behind the first unread record. A topic that keeps its rows loses nothing that way.
     *
     * @param fetched the offset before which a running task has got all records, or -1
     */
    boolean hasLostRecords(TopicPartition partition, long fetched, FirstOffsets earlier) {
        long recorded = earlier.get(topicId(partition), partition).orElse(-1L);
        long known = Math.max(fetched, recorded);
        long next = committed.getOrDefault(partition, -1L);
        // A sink that has passed the known offset may stand before the marker of its last record.
        long unread = next > known ? next + 1 : known;
        return known >= 0 && beginnings.getOrDefault(partition, 0L) > unread && !logClient.keepsRows(partition.topic());
    }

    /** Returns the offset of the first unread record of each partition, or its end. */
    FirstOffsets firstUnread() {
        Map<String, Long> found = new TreeMap<>();
        Map<TopicPartition, Long> ends = new HashMap<>();
        try (RecordSource source = RecordSource.ofCommitted(logClient, (partition, from, to) -> {})) {
            beginnings.forEach((partition, beginning) -> {
                long end = logClient.endOffset(partition);
                long next = Math.max(beginning, committed.getOrDefault(partition, 0L));
                found.put(FirstOffsets.key(topicId(partition), partition), next);
                if (next < end) {
                    ends.put(partition, end);
                    source.assign(partition, next);
                }
            });
            Set<TopicPartition> assigned = Set.copyOf(ends.keySet());
            while (!ends.isEmpty()) {
                SourceBatch batch = source.poll(POLL_MS);
                Long end = batch == null ? null : ends.get(batch.partition());
                if (batch != null && end != null && (batch.count() > 0 || batch.nextOffset() >= end)) {
                    found.put(FirstOffsets.key(topicId(batch.partition()), batch.partition()), batch.offset(0));
                    ends.remove(batch.partition());
                    source.pause(assigned.stream()
                            .filter(each -> !ends.containsKey(each))
                            .collect(Collectors.toSet()));
                }
            }
        }
        return new FirstOffsets(found);
    }

    private String topicId(TopicPartition partition) {
        return topicIds.getOrDefault(partition.topic(), "");
    }
}
