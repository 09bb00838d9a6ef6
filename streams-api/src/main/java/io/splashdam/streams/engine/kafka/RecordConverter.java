package io.splashdam.streams.engine.kafka;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.log.SourceBatch;
import io.splashdam.streams.engine.operator.Column;
import io.splashdam.streams.engine.operator.RecordBatch;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * Converts the consumer's records of one partition into columns. All records of an uncompressed batch are in the array
 * that was fetched, so the columns refer to it. Each record of a compressed batch has its own array, so these records
 * are copied.
 *
 * <p>Owned by its source.
 */
final class RecordConverter {
    private final SourceBatch out = new SourceBatch();
    private TopicPartition partition = new TopicPartition("", -1);
    private List<ConsumerRecord<Object, Object>> records = List.of();
    private int at;
    private long endPosition;
    private boolean isEmpty = true;

    /**
     * Sets the records to convert next.
     *
     * @param endPosition the consumer's position after {@code some}
     */
    void setRecords(TopicPartition of, List<ConsumerRecord<Object, Object>> some, long endPosition) {
        this.partition = of;
        this.records = some;
        this.at = 0;
        this.endPosition = endPosition;
        this.isEmpty = false;
    }

    /** Returns true if all records have been converted. */
    boolean isEmpty() {
        return isEmpty;
    }

    /** Discards the records that have not been converted, if they are of this partition. */
    void discard(TopicPartition of) {
        isEmpty |= partition.equals(of);
    }

    /**
     * Returns the next records, or null if all have been converted. The result can be empty, for example after a
     * transaction marker. It then only advances the position.
     */
    @Nullable
    SourceBatch next() {
        if (isEmpty) {
            records = List.of();
            return null;
        }
        if (records.isEmpty()) {
            isEmpty = true;
            out.begin(partition, endPosition);
            return out;
        }
        RecordBatch rows = out.begin(partition, records.get(at).offset());
        byte[] shared = arrayOf(records.get(at));
        boolean isShared = shared != null && at + 1 < records.size() && isIn(shared, records.get(at + 1));
        if (shared != null && isShared) {
            rows.borrow(shared);
        }
        long bytes = 0;
        while (at < records.size()
                && !rows.isFull()
                && (shared == null || !isShared || isIn(shared, records.get(at)))) {
            ConsumerRecord<Object, Object> record = records.get(at++);
            bytes += add(rows.keys(), KafkaClients.buffer(record.key()), isShared);
            bytes += add(rows.values(), KafkaClients.buffer(record.value()), isShared);
            rows.endRow(record.timestamp(), (int) (record.offset() - out.baseOffset()));
            rows.setLastHeaders(headers(record));
        }
        isEmpty = at == records.size();
        out.end(isEmpty ? endPosition : records.get(at).offset(), bytes);
        return out;
    }

    private static byte @Nullable [] arrayOf(ConsumerRecord<Object, Object> record) {
        Object any = record.value() != null ? record.value() : record.key();
        return any instanceof ByteBuffer buffer ? buffer.array() : null;
    }

    private static boolean isIn(byte[] array, ConsumerRecord<Object, Object> record) {
        ByteBuffer key = KafkaClients.buffer(record.key());
        ByteBuffer value = KafkaClients.buffer(record.value());
        return (key == null || key.array() == array) && (value == null || value.array() == array);
    }

    /** Returns the number of bytes. */
    private static int add(Column column, @Nullable ByteBuffer bytes, boolean isShared) {
        if (bytes == null) {
            column.addNull();
        } else if (isShared) {
            column.addSlice(bytes.arrayOffset() + bytes.position(), bytes.remaining());
        } else {
            column.addBytes(bytes.array(), bytes.arrayOffset() + bytes.position(), bytes.remaining());
        }
        return bytes == null ? 0 : bytes.remaining();
    }

    private static List<Header> headers(ConsumerRecord<Object, Object> record) {
        Header[] headers = record.headers().toArray();
        return headers.length == 0 ? List.of() : List.of(headers);
    }
}
