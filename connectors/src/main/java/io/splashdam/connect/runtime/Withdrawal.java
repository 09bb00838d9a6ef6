package io.splashdam.connect.runtime;

import io.splashdam.connect.SinkRecord;
import io.splashdam.streams.engine.log.CompactedTopic;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.ResetMarker;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;

/**
 * Identifies the results that returns to savepoints have undone, and the tombstones of these returns. A sink skips those
 * that its target rejects. The offsets are in the topic of the pipeline's {@link ResetMarker}. Immutable.
 *
 * <pre>
 *   key: withdrawn/TOPIC_ID/PARTITION/FIRST_OFFSET      value: the end offset
 * </pre>
 */
public final class Withdrawal {
    /** Marks a tombstone, also for the sinks of other pipelines. */
    public static final Header HEADER = new RecordHeader("splashdam.withdrawn", new byte[0]);

    private final Map<String, String> ranges;

    Withdrawal(LogClient logClient, String pipelineId) {
        String topic = ResetMarker.topicOf(pipelineId);
        this.ranges = logClient.topics().contains(topic) ? CompactedTopic.read(logClient, topic) : Map.of();
    }

    /** Returns the entries for the records between two offsets of each partition. A missing first offset is 0. */
    public static Map<String, Long> entries(String topicId, List<Long> from, List<Long> to) {
        Map<String, Long> entries = new HashMap<>();
        for (int partition = 0; partition < to.size(); partition++) {
            entries.put(
                    prefix(topicId, partition) + (partition < from.size() ? from.get(partition) : 0),
                    to.get(partition));
        }
        return entries;
    }

    boolean includes(SinkRecord record) {
        String prefix = prefix(record.topicId(), record.partition().partition());
        return record.headers().contains(HEADER)
                || ranges.entrySet().stream()
                        .anyMatch(range -> range.getKey().startsWith(prefix)
                                && record.offset()
                                        >= Long.parseLong(range.getKey().substring(prefix.length()))
                                && record.offset() < Long.parseLong(range.getValue()));
    }

    private static String prefix(String topicId, int partition) {
        return "withdrawn/" + topicId + "/" + partition + "/";
    }
}
