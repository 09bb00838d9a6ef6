package io.splashdam.engine.kafka;

import io.splashdam.cluster.TopicPartition;
import io.splashdam.engine.operator.Column;
import io.splashdam.engine.operator.Header;
import io.splashdam.engine.operator.RecordBatch;
import io.splashdam.engine.runtime.SourceBatch;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecord;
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
    private List<ConsumerRecord<ByteBuffer, ByteBuffer>> records = List.of();
    private int at;
    private long endPosition;
    private boolean isEmpty = true;

    /**
     * Sets the records to convert next.
     *
     * @param endPosition the consumer's position after {@code some}
     */
    void setRecords(TopicPartition of, List<ConsumerRecord<ByteBuffer, ByteBuffer>> some, long endPosition) {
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
            rows.keys().borrow(shared, null);
            rows.values().borrow(shared, null);
        }
        long bytes = 0;
        while (at < records.size()
                && !rows.isFull()
                && (shared == null || !isShared || isIn(shared, records.get(at)))) {
            ConsumerRecord<ByteBuffer, ByteBuffer> record = records.get(at++);
            add(rows.keys(), record.key(), isShared);
            add(rows.values(), record.value(), isShared);
            rows.endRow(record.timestamp(), (int) (record.offset() - out.baseOffset()));
            rows.setLastHeaders(headers(record));
            bytes += Math.max(0, record.serializedKeySize()) + Math.max(0, record.serializedValueSize());
        }
        isEmpty = at == records.size();
        out.end(isEmpty ? endPosition : records.get(at).offset(), bytes);
        return out;
    }

    private static byte @Nullable [] arrayOf(ConsumerRecord<ByteBuffer, ByteBuffer> record) {
        ByteBuffer any = record.value() != null ? record.value() : record.key();
        return any == null ? null : any.array();
    }

    private static boolean isIn(byte[] array, ConsumerRecord<ByteBuffer, ByteBuffer> record) {
        return (record.key() == null || record.key().array() == array)
                && (record.value() == null || record.value().array() == array);
    }

    private static void add(Column column, @Nullable ByteBuffer bytes, boolean isShared) {
        if (bytes == null) {
            column.addNull();
        } else if (isShared) {
            column.addSlice(bytes.arrayOffset() + bytes.position(), bytes.remaining());
        } else {
            column.addBytes(bytes.array(), bytes.arrayOffset() + bytes.position(), bytes.remaining());
        }
    }

    private static List<Header> headers(ConsumerRecord<ByteBuffer, ByteBuffer> record) {
        org.apache.kafka.common.header.Header[] theirs = record.headers().toArray();
        if (theirs.length == 0) {
            return List.of();
        }
        List<Header> headers = new ArrayList<>(theirs.length);
        for (org.apache.kafka.common.header.Header header : theirs) {
            headers.add(new Header(header.key(), header.value()));
        }
        return headers;
    }
}
