package io.splashdam.pipeline.internal.task;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.connector.SinkRecord;
import io.splashdam.streams.engine.log.SourceBatch;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.order.PositionHeader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/** Collects the records of the next write of a sink. Owned by the thread of the connector's task. */
final class PendingRecords {
    private static final int RECORD_OVERHEAD_BYTES = 100;
    private static final int MAX_RECORDS = 10_000;

    private final long maxBytes;
    private final Row row = Row.reusable();
    private final List<SinkRecord> records = new ArrayList<>();

    /** All headers of the records. The sink does not see those that name their lines and writers. */
    private final Map<SinkRecord, List<Header>> headers = new IdentityHashMap<>();

    private final Map<TopicPartition, Long> nextOffsets = new HashMap<>();
    private long bytes;

    PendingRecords(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** Adds a copy of a record. Its offset counts only after {@link #advance}. */
    void add(SourceBatch batch, int index, String topicId) {
        batch.wrap(index, row);
        SinkRecord record = new SinkRecord(
                batch.partition(),
                batch.offset(index),
                row.timestampMs(),
                row.keyBytes(),
                row.valueBytes(),
                PositionHeader.remove(row.headers()),
                topicId);
        records.add(record);
        if (record.headers().size() < row.headers().size()) {
            headers.put(record, row.headers());
        }
        bytes += RECORD_OVERHEAD_BYTES + length(record.key()) + length(record.value());
    }

    private static int length(byte @Nullable [] content) {
        return content == null ? 0 : content.length;
    }

    void advance(TopicPartition partition, long nextOffset) {
        nextOffsets.put(partition, nextOffset);
    }

    boolean hasAdvanced(TopicPartition partition) {
        return nextOffsets.containsKey(partition);
    }

    /** Returns true if there is nothing to commit. Offsets can also advance without records. */
    boolean isEmpty() {
        return nextOffsets.isEmpty();
    }

    boolean isFull() {
        return bytes >= maxBytes || records.size() >= MAX_RECORDS;
    }

    /** Returns a modifiable copy. */
    List<SinkRecord> records() {
        return new ArrayList<>(records);
    }

    Map<TopicPartition, Long> nextOffsets() {
        return Map.copyOf(nextOffsets);
    }

    List<Header> allHeaders(SinkRecord record) {
        return headers.getOrDefault(record, record.headers());
    }

    void clear() {
        records.clear();
        headers.clear();
        nextOffsets.clear();
        bytes = 0;
    }
}
