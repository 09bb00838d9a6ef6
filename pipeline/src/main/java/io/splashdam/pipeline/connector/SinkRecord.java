package io.splashdam.pipeline.connector;

import io.splashdam.broker.cluster.TopicPartition;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32C;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * Represents a record of a topic that a {@link Sink} is to write. The arrays must not be modified.
 *
 * @param topicId the id of the topic, or an empty string if the brokers do not report it
 * @param fieldTypes the types of the value's fields, in their order, as far as its schema or its class defines them
 * @param keyTypes the types of the key's fields, if the key has been {@linkplain SinkConnector#decoding decoded} and its class
 *     is known. A key that is a single value has the name {@link #WHOLE_KEY}
 */
// Instances are never compared, and copying the arrays would cost time for each record.
@SuppressWarnings("ArrayRecordComponent")
public record SinkRecord(
        TopicPartition partition,
        long offset,
        long timestampMs,
        byte @Nullable [] key,
        byte @Nullable [] value,
        List<Header> headers,
        String topicId,
        Map<String, FieldType> fieldTypes,
        Map<String, FieldType> keyTypes) {
    /** The name in {@link #keyTypes} for a key without fields. */
    public static final String WHOLE_KEY = "";

    /** Creates a record whose key has an unknown class. */
    public SinkRecord(
            TopicPartition partition,
            long offset,
            long timestampMs,
            byte @Nullable [] key,
            byte @Nullable [] value,
            List<Header> headers,
            String topicId,
            Map<String, FieldType> fieldTypes) {
        this(partition, offset, timestampMs, key, value, headers, topicId, fieldTypes, Map.of());
    }

    /** Creates a record without a schema. */
    public SinkRecord(
            TopicPartition partition,
            long offset,
            long timestampMs,
            byte @Nullable [] key,
            byte @Nullable [] value,
            List<Header> headers,
            String topicId) {
        this(partition, offset, timestampMs, key, value, headers, topicId, Map.of());
    }

    /** Creates a record of a topic whose id is unknown. */
    public SinkRecord(
            TopicPartition partition,
            long offset,
            long timestampMs,
            byte @Nullable [] key,
            byte @Nullable [] value,
            List<Header> headers) {
        this(partition, offset, timestampMs, key, value, headers, "");
    }

    /**
     * Returns an identifier that is the same each time the record is read, such as
     * {@code orders-3-17-TOPIC_ID-CHECKSUM}. The topic id distinguishes the records of a later topic with the same name.
     * The checksum of timestamp, key and value distinguishes a record that gets the same offset after a restore.
     */
    public String id() {
        CRC32C checksum = new CRC32C();
        checksum.update(ByteBuffer.allocate(Long.BYTES + Integer.BYTES)
                .putLong(timestampMs)
                .putInt(key == null ? -1 : key.length)
                .flip());
        if (key != null) {
            checksum.update(key);
        }
        if (value != null) {
            checksum.update(value);
        }
        return partition + "-" + offset + (topicId.isEmpty() ? "" : "-" + topicId) + "-"
                + HexFormat.of().toHexDigits((int) checksum.getValue());
    }
}
