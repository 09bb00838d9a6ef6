package io.splashdam.pipeline.task;

import io.splashdam.pipeline.SinkRecord;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.ResetMarker;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.jspecify.annotations.Nullable;

/**
 * Identifies the results that returns to savepoints have undone, and the tombstones of these returns. A sink skips those
 * that its target rejects. The offsets are in the topic of the pipeline's {@link ResetMarker}. Immutable.
 *
 * <pre>
 *   key: withdrawn/TOPIC_ID/PARTITION/FIRST_OFFSET      value: the end offset
 * </pre>
 */
public final class Withdrawal {
    private static final String HEADER = "splashdam.withdrawn";

    private final Map<String, String> ranges;

    Withdrawal(LogClient logClient, String pipelineId) {
        this.ranges = ResetMarker.read(logClient, pipelineId);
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

    /** Marks a tombstone, also for the sinks of other pipelines. The undone value names the row to delete. */
    public static Header header(byte @Nullable [] undoneValue) {
        return new RecordHeader(HEADER, undoneValue);
    }

    /** Returns the value in a {@link #header}, or null. */
    public static byte @Nullable [] undoneValue(List<Header> headers) {
        return find(headers).map(Header::value).orElse(null);
    }

    /** Returns true for a tombstone with a {@link #header}. */
    static boolean isMarked(SinkRecord record) {
        return record.value() == null && find(record.headers()).isPresent();
    }

    private static Optional<Header> find(List<Header> headers) {
        return headers.stream().filter(each -> each.key().equals(HEADER)).findAny();
    }

    /** Returns the offset after the corrections of the last return, or 0. */
    long end(String topicId, int partition) {
        return ranges.entrySet().stream()
                .filter(range -> range.getKey().startsWith(prefix(topicId, partition)))
                .mapToLong(range -> Long.parseLong(range.getValue()))
                .reduce(0, Math::max);
    }

    boolean includes(SinkRecord record) {
        String prefix = prefix(record.topicId(), record.partition().partition());
        return find(record.headers()).isPresent()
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
