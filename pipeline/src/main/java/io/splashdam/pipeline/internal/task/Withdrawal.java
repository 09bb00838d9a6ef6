package io.splashdam.pipeline.internal.task;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.connector.OffsetRanges;
import io.splashdam.pipeline.connector.SinkRecord;
import io.splashdam.pipeline.internal.metadata.Metadata;
import io.splashdam.pipeline.internal.metadata.MovedOffsets;
import io.splashdam.pipeline.internal.metadata.PipelineRecords;
import io.splashdam.pipeline.internal.metadata.RecordType;
import io.splashdam.streams.engine.source.LineHeader;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.jspecify.annotations.Nullable;

/**
 * Identifies the records that rollbacks have withdrawn, and the tombstones of these rollbacks
 * (docs/internals/design/backups.md). Used by one thread at a time.
 */
public final class Withdrawal {
    private static final String HEADER = "splashdam.withdrawn";

    private static final String RESTORED = "restored";

    /** Named {@code TOPIC_ID/PARTITION}. */
    private static final RecordType<Returns> TYPE = RecordType.of("returns", Returns.class);

    private final Metadata stored;
    private final Map<String, Returns> entries;

    /**
     * Describes a rollback in one partition. The names are part of the format of a savepoint.
     *
     * @param from the end offset at the savepoint
     * @param undoneEnd the offset after the undone results. Corrections and copies of unread records follow them
     * @param end the offset of the first new result
     */
    public record Return(long from, long undoneEnd, long end) {
        /** Returns the same return in a copy of its partition. */
        public Return moved(TopicPartition partition, MovedOffsets offsets) {
            return new Return(
                    offsets.of(partition, from), offsets.of(partition, undoneEnd), offsets.of(partition, end));
        }
    }

    /** Holds the rollbacks that are in effect for one partition, with the oldest one first. */
    private record Returns(List<Return> all) {}

    /** Reads the rollbacks of a pipeline from the log. */
    public Withdrawal(PipelineRecords records) {
        this.stored = records.read();
        this.entries = stored.all(TYPE);
    }

    /** Replaces the rollbacks of each partition of a topic in the log. This object keeps the earlier ones. */
    public void replace(String topicId, List<List<Return>> returns) {
        for (int partition = 0; partition < returns.size(); partition++) {
            stored.put(TYPE, name(topicId, partition), new Returns(returns.get(partition)));
        }
        stored.write();
    }

    /** Returns the rollbacks that are in effect for each partition of a topic, with the oldest one first. */
    public List<List<Return>> returns(String topicId, int partitionCount) {
        return IntStream.range(0, partitionCount)
                .mapToObj(partition -> returnsIn(topicId, partition).toList())
                .toList();
    }

    private Stream<Return> returnsIn(String topicId, int partition) {
        return Stream.ofNullable(entries.get(name(topicId, partition))).flatMap(returns -> returns.all().stream());
    }

    /**
     * Returns the offsets that a sink does not write. A sink that upserts needs the corrections. It also needs the
     * copies of unread records, because compaction may have removed their originals.
     */
    public Map<TopicPartition, OffsetRanges> skipped(
            List<TopicPartition> partitions, Map<String, String> topicIds, boolean upserts) {
        Map<TopicPartition, OffsetRanges> skipped = new HashMap<>();
        for (TopicPartition partition : partitions) {
            List<OffsetRanges.Range> ranges = returnsIn(
                            topicIds.getOrDefault(partition.topic(), ""), partition.partition())
                    .map(each -> new OffsetRanges.Range(each.from, upserts ? each.undoneEnd : each.end))
                    .toList();
            skipped.put(partition, new OffsetRanges(ranges));
        }
        return Map.copyOf(skipped);
    }

    /** Marks a tombstone, also for the sinks of other pipelines. The undone value names the row to delete. */
    public static Header header(byte @Nullable [] undoneValue) {
        return new RecordHeader(HEADER, undoneValue);
    }

    /** Returns the value in a {@link #header}, or null. */
    public static byte @Nullable [] undoneValue(List<Header> headers) {
        return find(headers).map(Header::value).orElse(null);
    }

    /** Marks the saved record with which a rollback corrects a row. Functions and sinks do not see this header. */
    public static Header restoredHeader() {
        return LineHeader.ofMark(RESTORED);
    }

    static boolean isRestored(List<Header> headers) {
        return RESTORED.equals(LineHeader.markOf(headers));
    }

    /** Returns true if headers are those of a rollback's tombstone. */
    public static boolean isMarked(List<Header> headers) {
        return find(headers).isPresent();
    }

    /** Returns true for a tombstone with a {@link #header}. */
    static boolean isMarked(SinkRecord record) {
        return record.value() == null && isMarked(record.headers());
    }

    private static Optional<Header> find(List<Header> headers) {
        return headers.stream().filter(each -> each.key().equals(HEADER)).findAny();
    }

    /** Returns the offset after the corrections of the last return, or 0. */
    long end(String topicId, int partition) {
        return returnsIn(topicId, partition).mapToLong(Return::end).reduce(0, Math::max);
    }

    /** Returns true for an undone result, and for a tombstone of a rollback. */
    boolean includes(SinkRecord record, String topicId) {
        return find(record.headers()).isPresent()
                || returnsIn(topicId, record.partition().partition())
                        .anyMatch(each -> record.offset() >= each.from && record.offset() < each.undoneEnd);
    }

    private static String name(String topicId, int partition) {
        return topicId + "/" + partition;
    }
}
