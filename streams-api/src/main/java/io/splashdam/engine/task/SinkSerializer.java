package io.splashdam.engine.task;

import io.splashdam.engine.operator.Column;
import io.splashdam.engine.operator.RecordBatch;
import io.splashdam.engine.serde.Codec;
import io.splashdam.engine.serde.SerdeMismatch;
import io.splashdam.state.ByteSink;
import io.splashdam.streams.errors.ProductionExceptionHandler.SerializationExceptionOrigin;
import java.util.Arrays;
import java.util.List;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.jspecify.annotations.Nullable;

/**
 * Serializes the records of a sink, and passes those that cannot be written to the exception handlers. Owned by the
 * task's thread.
 */
final class SinkSerializer {
    private final String sink;
    private final String topic;
    private final FailurePolicy policy;

    private final Codec<?> keyCodec;
    private final Codec<?> valueCodec;
    private final boolean usesHeaders;

    /** The headers of the current row, to which the serdes may add. Null if they do not use headers. */
    private @Nullable Headers headers;

    private boolean isLastNull;

    SinkSerializer(String sink, String topic, Codec<?> keyCodec, Codec<?> valueCodec, FailurePolicy policy) {
        this.keyCodec = keyCodec;
        this.valueCodec = valueCodec;
        this.usesHeaders = keyCodec.usesHeaders() || valueCodec.usesHeaders();
        this.sink = sink;
        this.topic = topic;
        this.policy = policy;
    }

    Codec<?> keyCodec() {
        return keyCodec;
    }

    Codec<?> valueCodec() {
        return valueCodec;
    }

    /** Must be called before the key and the value of a row are serialized. */
    void begin(RecordBatch in, int row) {
        if (usesHeaders) {
            headers = new RecordHeaders(in.headers(row));
            keyCodec.setHeaders(headers);
            valueCodec.setHeaders(headers);
        }
    }

    /** Returns the headers of the current row, with the changes that the serdes have made. */
    List<Header> headers(RecordBatch in, int row) {
        return headers == null ? in.headers(row) : List.of(headers.toArray());
    }

    /** Serializes a key. Returns false if the record is to be skipped. */
    boolean writeKey(RecordBatch in, int row, Codec<?> serde, ByteSink into) {
        return write(in.keys(), in, row, serde, into, SerializationExceptionOrigin.KEY);
    }

    /** Serializes a value. Returns false if the record is to be skipped. */
    boolean writeValue(RecordBatch in, int row, Codec<?> serde, ByteSink into) {
        return write(in.values(), in, row, serde, into, SerializationExceptionOrigin.VALUE);
    }

    /** Returns the length of the key or value that was serialized last, or -1 if the serde has returned null. */
    int lastLength(ByteSink written) {
        return isLastNull ? -1 : written.size();
    }

    /** Serializes the old and the new value of a table's change. Returns false if the record is to be skipped. */
    boolean writeChange(RecordBatch in, int row, ChangeCodec changeCodec, Codec<?> serde, ByteSink into) {
        into.clear();
        try {
            changeCodec.encode(in, row, serde, into);
            return true;
        } catch (RuntimeException e) {
            policy.handleUnserializable(sink, topic, in, row, e, SerializationExceptionOrigin.VALUE);
            return false;
        }
    }

    private boolean write(
            Column column,
            RecordBatch in,
            int row,
            Codec<?> serde,
            ByteSink into,
            SerializationExceptionOrigin origin) {
        into.clear();
        try {
            if (serde.convertsNull()) {
                isLastNull = !SerdeMismatch.writeNullable(serde, column.get(row), into);
            } else {
                isLastNull = false;
                column.serialize(row, serde, into);
            }
            return true;
        } catch (RuntimeException e) {
            policy.handleUnserializable(sink, topic, in, row, e, origin);
            return false;
        }
    }

    /** Handles a record that is larger than its topic allows. Returns if the record is to be skipped. */
    void tooLarge(RecordBatch in, int row, byte @Nullable [] key, byte @Nullable [] value, long bytes, int maxBytes) {
        refuse(in, row, key, value, new RecordTooLarge(topic, bytes, maxBytes));
    }

    /** Handles a record without a key for a compacted topic. Returns if the record is to be skipped. */
    void withoutKey(RecordBatch in, int row, byte @Nullable [] value) {
        refuse(in, row, null, value, new MissingKey(topic));
    }

    private void refuse(
            RecordBatch in, int row, byte @Nullable [] key, byte @Nullable [] value, RuntimeException cause) {
        ProducerRecord<byte[], byte[]> record =
                new ProducerRecord<>(topic, null, in.timestampMs(row), key, value, new RecordHeaders(in.headers(row)));
        policy.handleRejected(sink, in, row, record, cause);
    }

    /** Returns a copy of the bytes, or null if the length is negative. */
    static byte @Nullable [] copy(byte[] bytes, int at, int length) {
        return length < 0 ? null : Arrays.copyOfRange(bytes, at, at + length);
    }
}
