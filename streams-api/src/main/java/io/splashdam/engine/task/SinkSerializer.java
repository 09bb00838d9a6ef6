package io.splashdam.engine.task;

import io.splashdam.engine.operator.Column;
import io.splashdam.engine.operator.RecordBatch;
import io.splashdam.engine.processor.Headers;
import io.splashdam.state.ByteSink;
import io.splashdam.state.serde.Serde;
import io.splashdam.streams.errors.ProducerRecord;
import io.splashdam.streams.errors.ProductionExceptionHandler.SerializationExceptionOrigin;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Serializes the records of a sink, and passes those that cannot be written to the exception handlers. Owned by the
 * task's thread.
 */
final class SinkSerializer {
    private final String sink;
    private final String topic;
    private final FailurePolicy policy;

    SinkSerializer(String sink, String topic, FailurePolicy policy) {
        this.sink = sink;
        this.topic = topic;
        this.policy = policy;
    }

    /** Serializes a key. Returns false if the record is to be skipped. */
    boolean writeKey(RecordBatch in, int row, Serde<?> serde, ByteSink into) {
        return write(in.keys(), in, row, serde, into, SerializationExceptionOrigin.KEY);
    }

    /** Serializes a value. Returns false if the record is to be skipped. */
    boolean writeValue(RecordBatch in, int row, Serde<?> serde, ByteSink into) {
        return write(in.values(), in, row, serde, into, SerializationExceptionOrigin.VALUE);
    }

    /** Serializes the old and the new value of a table's change. Returns false if the record is to be skipped. */
    boolean writeChange(RecordBatch in, int row, ChangeCodec changeCodec, Serde<?> serde, ByteSink into) {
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
            Serde<?> serde,
            ByteSink into,
            SerializationExceptionOrigin origin) {
        into.clear();
        try {
            column.serialize(row, serde, into);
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
                new ProducerRecord<>(topic, null, in.timestampMs(row), key, value, Headers.of(in.headers(row)));
        policy.handleRejected(sink, in, row, record, cause);
    }

    /** Returns a copy of the bytes, or null if the length is negative. */
    static byte @Nullable [] copy(byte[] bytes, int at, int length) {
        return length < 0 ? null : Arrays.copyOfRange(bytes, at, at + length);
    }
}
