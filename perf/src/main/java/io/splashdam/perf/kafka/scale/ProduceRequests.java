package io.splashdam.perf.kafka.scale;

import io.splashdam.broker.record.BatchBuilder;
import io.splashdam.perf.load.RecordValues;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.SplittableRandom;

/** Encodes Produce requests of version 3 with {@code acks=all}. They differ only in their partition. Not thread-safe. */
final class ProduceRequests {
    private static final short PRODUCE = 0;
    private static final short VERSION = 3;
    private static final short NULL_STRING = -1;
    private static final short ACKS_ALL = -1;
    private static final int TIMEOUT_MS = 60_000;
    private static final int MAX_HEADER_BYTES = 1024;
    private static final int MAX_RECORD_OVERHEAD_BYTES = 20;

    private final ByteBuffer request;
    private final int partitionPosition;
    private final int errorPosition;

    ProduceRequests(String topic, RequestShape shape) {
        byte[] name = topic.getBytes(StandardCharsets.UTF_8);
        ByteBuffer batch = batch(shape);
        request = ByteBuffer.allocateDirect(MAX_HEADER_BYTES + batch.remaining());
        // The length, the API, its version, the correlation id and the client id.
        request.putInt(0).putShort(PRODUCE).putShort(VERSION).putInt(0).putShort(NULL_STRING);
        // The transactional id, the acknowledgements and their timeout, and one topic with one partition.
        request.putShort(NULL_STRING).putShort(ACKS_ALL).putInt(TIMEOUT_MS);
        request.putInt(1).putShort((short) name.length).put(name).putInt(1);
        partitionPosition = request.position();
        request.putInt(0).putInt(batch.remaining()).put(batch).flip();
        request.putInt(0, request.limit() - Integer.BYTES);
        // A response has the length, the correlation id, the number of topics, the name, the number of partitions and
        // the partition before the error code.
        errorPosition = 5 * Integer.BYTES + Short.BYTES + name.length;
    }

    private static ByteBuffer batch(RequestShape shape) {
        int maxBytes = MAX_HEADER_BYTES + shape.recordsPerRequest() * (shape.recordBytes() + MAX_RECORD_OVERHEAD_BYTES);
        var builder = new BatchBuilder(maxBytes);
        var values = new RecordValues(shape.recordBytes(), new SplittableRandom(1));
        builder.begin(ByteBuffer.allocate(maxBytes));
        long nowMs = System.currentTimeMillis();
        for (int index = 0; index < shape.recordsPerRequest(); index++) {
            builder.append(nowMs, null, values.value(index));
        }
        return builder.build();
    }

    /** Returns the request for a partition. It is valid until the next call. */
    ByteBuffer to(int partition) {
        return request.rewind().putInt(partitionPosition, partition);
    }

    /** Returns the size of a response. The error code is followed by an offset, a time and the throttle time. */
    int responseBytes() {
        return errorPosition + Short.BYTES + 2 * Long.BYTES + Integer.BYTES;
    }

    /** Returns the error code of the response at the position of the buffer, and moves the position behind it. */
    short readError(ByteBuffer responses) {
        short error = responses.getShort(responses.position() + errorPosition);
        responses.position(responses.position() + responseBytes());
        return error;
    }
}
