package io.splashdam.server.wire;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.server.net.Payload;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Represents the response to a Produce request. It has one row for each partition, in the order of the request. Rows
 * may be completed in any order.
 *
 * <p>Different threads may complete different rows. The thread that calls {@link #encode} must have synchronized with
 * all of them, for example by an atomic counter. Numbers in parentheses are sizes in bytes, brackets are arrays.
 *
 * <pre>
 *  [ topic · [ partition (4) · error (2) · base offset (8) · log append time (8) · from 5: log start offset (8)
 *              · from 8: [ record errors ] · error message · from 10, tagged 0: current leader ] ]
 *  · throttle time (4) · from 10, tagged 0: [ node endpoints ]
 * </pre>
 */
public final class ProduceResponse {
    private static final long NONE = -1;
    private static final int LEADER_TAG_BYTES = 9;

    private final ProduceRequest request;
    private final ErrorCode[] errors;
    private final long[] baseOffsets;
    private final long[] appendTimesMs;
    private final long[] logStartOffsets;
    private final @Nullable ErrorDetails[] detailsByRow;
    private List<NodeEndpoint> endpoints = List.of();

    /** Details about a rejected row, in addition to its error code. */
    private record ErrorDetails(@Nullable String message, List<RecordError> records, int leaderId, int leaderEpoch) {}

    /** Describes a record that caused its batch to be rejected. {@code index} is its position in the batch, from 0. */
    public record RecordError(int index, @Nullable String message) {}

    /** Creates a response in which all rows have the error UNKNOWN_SERVER_ERROR until they are completed. */
    public ProduceResponse(ProduceRequest request) {
        int count = request.partitions().size();
        this.request = request;
        this.errors = new ErrorCode[count];
        this.baseOffsets = new long[count];
        this.appendTimesMs = new long[count];
        this.logStartOffsets = new long[count];
        this.detailsByRow = new ErrorDetails[count];
        Arrays.fill(errors, ErrorCode.UNKNOWN_SERVER_ERROR);
    }

    /**
     * Completes a row whose batches were appended.
     *
     * @param row the partition's index in the request
     * @param baseOffset the offset of the first record
     * @param appendTimeMs -1 unless the topic uses {@code message.timestamp.type=LogAppendTime}
     * @param logStartOffset the partition's log start offset
     */
    public void succeed(int row, long baseOffset, long appendTimeMs, long logStartOffset) {
        errors[row] = ErrorCode.NONE;
        baseOffsets[row] = baseOffset;
        appendTimesMs[row] = appendTimeMs;
        logStartOffsets[row] = logStartOffset;
    }

    /**
     * Completes a row with an error.
     *
     * @param message null if there is nothing to say beyond the error code
     */
    public void fail(int row, ErrorCode error, @Nullable String message) {
        fail(row, error, message, List.of());
    }

    /** Completes a row with an error that individual records caused. */
    public void fail(int row, ErrorCode error, @Nullable String message, List<RecordError> records) {
        fail(row, error, new ErrorDetails(message, records, -1, -1));
    }

    /** Completes a row with an error that tells the client which node leads the partition (KIP-951). */
    public void failWithLeader(int row, ErrorCode error, int leaderId, int leaderEpoch) {
        fail(row, error, new ErrorDetails(null, List.of(), leaderId, leaderEpoch));
    }

    /** Adds addresses of the leaders that {@link #failWithLeader} named. */
    public void endpoints(List<NodeEndpoint> endpoints) {
        this.endpoints = Stream.concat(this.endpoints.stream(), endpoints.stream())
                .distinct()
                .toList();
    }

    /** Returns the error code of a row. */
    public ErrorCode error(int row) {
        return errors[row];
    }

    /** Encodes the response. All rows must have been completed. */
    public Payload encode(RequestHeader header, int throttleTimeMs) {
        short version = request.version();
        boolean isFlexible = version >= ProduceRequest.FIRST_FLEXIBLE;
        Payload payload = Payload.withHead(32 + 64 * errors.length);
        ResponseEncoder.writeHeader(header, payload);
        ByteBuf head = payload.head();
        ByteBufWritable out = new ByteBufWritable(head);
        List<ProduceRequest.ProducePartition> partitions = request.partitions();
        out.count(topicCount(partitions), isFlexible);
        for (int row = 0; row < errors.length; ) {
            int end = endOfTopic(partitions, row);
            out.topic(partitions.get(row).topic(), version >= ProduceRequest.FIRST_WITH_TOPIC_IDS, isFlexible);
            out.count(end - row, isFlexible);
            for (; row < end; row++) {
                writeRow(out, row, partitions.get(row).partition(), version, isFlexible);
            }
            out.noTags(isFlexible);
        }
        out.writeInt(throttleTimeMs);
        writeEndpoints(out, version >= 10 ? endpoints : List.of(), isFlexible);
        return payload;
    }

    private void writeRow(ByteBufWritable out, int row, int partition, short version, boolean isFlexible) {
        ErrorDetails errorDetails = detailsByRow[row];
        out.writeInt(partition);
        out.error(errors[row]);
        out.writeLong(baseOffsets[row]);
        out.writeLong(appendTimesMs[row]);
        if (version >= 5) {
            out.writeLong(logStartOffsets[row]);
        }
        if (version >= 8) {
            writeExplanation(out, errorDetails, isFlexible);
        }
        if (version >= 10 && errorDetails != null && errorDetails.leaderId >= 0) {
            out.writeUnsignedVarint(1);
            out.writeUnsignedVarint(0);
            out.writeUnsignedVarint(LEADER_TAG_BYTES);
            out.writeInt(errorDetails.leaderId);
            out.writeInt(errorDetails.leaderEpoch);
            out.noTags(true);
        } else {
            out.noTags(isFlexible);
        }
    }

    private static void writeExplanation(ByteBufWritable out, @Nullable ErrorDetails errorDetails, boolean isFlexible) {
        List<RecordError> records = errorDetails == null ? List.of() : errorDetails.records;
        out.count(records.size(), isFlexible);
        for (RecordError record : records) {
            out.writeInt(record.index());
            out.string(record.message(), isFlexible);
            out.noTags(isFlexible);
        }
        out.string(errorDetails == null ? null : errorDetails.message, isFlexible);
    }

    /**
     * Writes the tagged fields at the end of a Produce or Fetch response: the endpoints as field 0, if there are any.
     */
    static void writeEndpoints(ByteBufWritable out, List<NodeEndpoint> endpoints, boolean isFlexible) {
        if (endpoints.isEmpty()) {
            out.noTags(isFlexible);
            return;
        }
        out.writeUnsignedVarint(1);
        out.writeUnsignedVarint(0);
        ByteBuf measured = Unpooled.buffer();
        ByteBufWritable field = new ByteBufWritable(measured);
        field.count(endpoints.size(), true);
        for (NodeEndpoint endpoint : endpoints) {
            endpoint.write(field);
        }
        out.writeUnsignedVarint(measured.readableBytes());
        out.writeByteBuffer(measured.nioBuffer());
    }

    private void fail(int row, ErrorCode error, ErrorDetails errorDetails) {
        errors[row] = error;
        baseOffsets[row] = NONE;
        appendTimesMs[row] = NONE;
        logStartOffsets[row] = NONE;
        detailsByRow[row] = errorDetails;
    }

    /**
     * Returns the index after the last row of the topic that {@code row} belongs to. Rows of one topic are adjacent and
     * share one {@link RequestedTopic} instance.
     */
    // Compares instances, because a request may list the same topic twice.
    @SuppressWarnings("ReferenceEquality")
    private static int endOfTopic(List<ProduceRequest.ProducePartition> partitions, int row) {
        RequestedTopic topic = partitions.get(row).topic();
        int end = row + 1;
        while (end < partitions.size() && partitions.get(end).topic() == topic) {
            end++;
        }
        return end;
    }

    private static int topicCount(List<ProduceRequest.ProducePartition> partitions) {
        int count = 0;
        for (int row = 0; row < partitions.size(); row = endOfTopic(partitions, row)) {
            count++;
        }
        return count;
    }
}
