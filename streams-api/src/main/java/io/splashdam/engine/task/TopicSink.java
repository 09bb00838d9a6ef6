package io.splashdam.engine.task;

import io.splashdam.engine.operator.Column;
import io.splashdam.engine.operator.Operator;
import io.splashdam.engine.operator.RecordBatch;
import io.splashdam.engine.operator.RowPartitioner;
import io.splashdam.engine.serde.Codec;
import io.splashdam.state.ByteSink;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * Writes records to a topic. The records without a key in a batch all go to the same partition, and those of the next
 * batch to the next partition.
 */
final class TopicSink implements Operator {
    /**
     * The maximum overhead of a batch with a single record in bytes: 61 bytes of batch header, and the lengths and
     * timestamps of the record.
     */
    private static final int OVERHEAD_BYTES = 100;

    /** The exact size, including headers, is computed only if key and value are larger than this. */
    private final long maxContentBytes;

    private final Outputs.TopicOutput topic;
    private final Codec<?> keySerde;
    private final Codec<?> valueSerde;
    private final ByteSink key = new ByteSink(64);
    private final ByteSink value = new ByteSink(256);
    private final @Nullable ChangeCodec changeCodec;
    private final SinkSerializer serializer;
    private final String name;
    private final @Nullable RowPartitioner partitioner;
    private final int keyEndBytes;
    private final boolean isPartitionedByProducer;
    private int partitionWithoutKey;

    /**
     * @param name the name of the topic
     * @param partitioner null if the bytes of the key determine the partition
     * @param keyEndBytes the number of bytes at the end of a key that do not influence its partition
     * @param changeCodec encodes values as changes of a table; null if values are written as they are
     */
    TopicSink(
            String name,
            @Nullable RowPartitioner partitioner,
            int keyEndBytes,
            Outputs.TopicOutput topic,
            @Nullable ChangeCodec changeCodec,
            int firstPartitionWithoutKey,
            SinkSerializer serializer) {
        this.changeCodec = changeCodec;
        this.serializer = serializer;
        this.name = name;
        this.partitioner = partitioner;
        this.keyEndBytes = keyEndBytes;
        this.topic = topic;
        this.isPartitionedByProducer = keyEndBytes == 0 && topic.hasPartitioner();
        this.maxContentBytes = topic.maxRecordBytes() / 2;
        this.keySerde = serializer.keyCodec();
        this.valueSerde = serializer.valueCodec();
        this.partitionWithoutKey = firstPartitionWithoutKey;
    }

    @Override
    public void process(RecordBatch in) {
        partitionWithoutKey = (partitionWithoutKey + 1) % topic.partitionCount();
        for (int row = 0; row < in.count(); row++) {
            in.currentRow(row);
            if (changeCodec == null || ChangeCodec.isChange(in, row)) {
                append(in, row);
            }
        }
    }

    private void append(RecordBatch in, int row) {
        serializer.begin(in, row);
        Column keys = in.keys();
        byte[] keyBytes = key.array();
        int keyAt = 0;
        int keyLength = -1;
        if (keys.hasBytes(row, keySerde)) {
            keyBytes = keys.bytes();
            keyAt = keys.at(row);
            keyLength = keys.length(row);
        } else if (!keys.isNull(row) || keySerde.convertsNull()) {
            if (!serializer.writeKey(in, row, keySerde, key)) {
                return;
            }
            keyBytes = key.array();
            keyLength = serializer.lastLength(key);
        }
        Column values = in.values();
        byte[] valueBytes = value.array();
        int valueAt = 0;
        int valueLength = -1;
        if (changeCodec != null) {
            if (!serializer.writeChange(in, row, changeCodec, valueSerde, value)) {
                return;
            }
            valueBytes = value.array();
            valueLength = value.size();
        } else if (values.hasBytes(row, valueSerde)) {
            valueBytes = values.bytes();
            valueAt = values.at(row);
            valueLength = values.length(row);
        } else if (!values.isNull(row) || valueSerde.convertsNull()) {
            if (!serializer.writeValue(in, row, valueSerde, value)) {
                return;
            }
            valueBytes = value.array();
            valueLength = serializer.lastLength(value);
        }
        if ((long) Math.max(0, keyLength) + Math.max(0, valueLength) > maxContentBytes
                && isTooLarge(in, row, keyLength, valueLength)) {
            serializer.tooLarge(
                    in,
                    row,
                    SinkSerializer.copy(keyBytes, keyAt, keyLength),
                    SinkSerializer.copy(valueBytes, valueAt, valueLength),
                    bytes(in, row, keyLength, valueLength),
                    topic.maxRecordBytes());
            return;
        }
        if (keyLength < 0 && topic.requiresKeys()) {
            serializer.withoutKey(in, row, SinkSerializer.copy(valueBytes, valueAt, valueLength));
            return;
        }
        int[] chosen = partitioner == null ? null : partitioner.partitions(name, in, row, topic.partitionCount());
        if (chosen == null && isPartitionedByProducer) {
            append(
                    Outputs.TopicOutput.ANY_PARTITION,
                    in,
                    row,
                    keyBytes,
                    keyAt,
                    keyLength,
                    valueBytes,
                    valueAt,
                    valueLength);
            return;
        }
        if (chosen == null) {
            int partition = keyLength < 0
                    ? partitionWithoutKey
                    : PartitionHash.partition(
                            keyBytes, keyAt, Math.max(0, keyLength - keyEndBytes), topic.partitionCount());
            append(partition, in, row, keyBytes, keyAt, keyLength, valueBytes, valueAt, valueLength);
            return;
        }
        for (int partition : chosen) {
            append(partition, in, row, keyBytes, keyAt, keyLength, valueBytes, valueAt, valueLength);
        }
    }

    private void append(
            int partition,
            RecordBatch in,
            int row,
            byte[] keyBytes,
            int keyAt,
            int keyLength,
            byte[] valueBytes,
            int valueAt,
            int valueLength) {
        topic.append(
                partition,
                in.timestampMs(row),
                keyBytes,
                keyAt,
                keyLength,
                valueBytes,
                valueAt,
                valueLength,
                serializer.headers(in, row));
    }

    private boolean isTooLarge(RecordBatch in, int row, int keyLength, int valueLength) {
        return bytes(in, row, keyLength, valueLength) > topic.maxRecordBytes();
    }

    /** Returns an upper bound for the size of a batch that contains only this record. */
    private long bytes(RecordBatch in, int row, int keyLength, int valueLength) {
        long bytes = OVERHEAD_BYTES + Math.max(0, keyLength) + (long) Math.max(0, valueLength);
        for (Header header : serializer.headers(in, row)) {
            byte[] of = header.value();
            bytes += 10 + 3L * header.key().length() + (of == null ? 0 : of.length);
        }
        return bytes;
    }
}
