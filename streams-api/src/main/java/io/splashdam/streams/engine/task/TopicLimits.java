package io.splashdam.streams.engine.task;

import io.splashdam.streams.engine.operator.Row;
import java.util.List;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * Describes which records a topic accepts.
 *
 * @param maxBytes the maximum size of an uncompressed batch
 * @param requiresKeys true if the topic is compacted
 */
public record TopicLimits(String topic, long maxBytes, boolean requiresKeys) {
    /** The remedies in a refusal that do not apply to connectors. */
    public static final String OR_SKIP = ", or skip such records with production.exception.handler=continue";

    static final String AND_OF_PRODUCER = "and max.request.size of the producer,";

    private static final int BATCH_HEADER_BYTES = 61;

    /** The attributes, the timestamp delta and the offset delta of the first record of a batch. */
    private static final int FIRST_RECORD_BYTES = 3;

    /** Implements {@link SinkTarget#refusal}. */
    public @Nullable KafkaException refusal(Row serialized) {
        long bytes = batchBytes(serialized);
        if (bytes > maxBytes) {
            return new RecordTooLargeException("a record of " + bytes + " bytes for topic " + topic
                    + ", which accepts at most " + maxBytes + " bytes; increase max.message.bytes of the topic "
                    + AND_OF_PRODUCER + " write smaller records" + OR_SKIP);
        }
        if (requiresKeys && serialized.key().isNull()) {
            return new InvalidRecordException("a record without a key for topic " + topic
                    + ", which is compacted; give each record a key, set cleanup.policy=delete" + OR_SKIP);
        }
        return null;
    }

    /** Returns the size of a batch that contains only this record. */
    public static long batchBytes(Row serialized) {
        List<Header> headers = serialized.headers();
        long body = FIRST_RECORD_BYTES
                + field(serialized.key().length())
                + field(serialized.value().length())
                + varint(headers.size());
        for (int i = 0; i < headers.size(); i++) {
            byte[] value = headers.get(i).value();
            body += field(Utils.utf8Length(headers.get(i).key())) + field(value == null ? -1 : value.length);
        }
        return BATCH_HEADER_BYTES + field(body);
    }

    /** Returns the size of bytes together with their length, which is negative for null. */
    private static long field(long length) {
        return length < 0 ? 1 : varint(length) + length;
    }

    /** Returns the size of a number that is not negative, in zigzag encoding. */
    private static int varint(long value) {
        return (Long.SIZE - Long.numberOfLeadingZeros(value)) / 7 + 1;
    }
}
