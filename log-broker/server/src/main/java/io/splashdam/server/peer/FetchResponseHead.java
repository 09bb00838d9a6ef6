package io.splashdam.server.peer;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.jspecify.annotations.Nullable;

/** Reads the beginning of a Fetch response of version 13 or later, whose rest has not been received. Stateless. */
final class FetchResponseHead {
    private FetchResponseHead() {}

    /** Returns the partition in whose records the bytes end, or null if they end elsewhere. */
    static FetchConnection.@Nullable Key lastPartition(ByteBuffer head) {
        try {
            return find(new ByteBufferAccessor(head));
        } catch (BufferUnderflowException | IllegalArgumentException e) {
            return null;
        }
    }

    private static FetchConnection.@Nullable Key find(ByteBufferAccessor in) {
        // The correlation id.
        skip(in, 4);
        skipTags(in);
        // The throttle time, the error and the session id.
        skip(in, 10);
        for (int topics = count(in); topics > 0; topics--) {
            Uuid topicId = in.readUuid();
            for (int partitions = count(in); partitions > 0; partitions--) {
                int partition = in.readInt();
                skipToRecords(in);
                int recordsBytes = count(in);
                if (recordsBytes > in.remaining()) {
                    return new FetchConnection.Key(topicId, partition);
                }
                skip(in, recordsBytes);
                skipTags(in);
            }
            skipTags(in);
        }
        return null;
    }

    /** Skips the error, three offsets, the aborted transactions and the preferred read replica. */
    private static void skipToRecords(ByteBufferAccessor in) {
        skip(in, 26);
        for (int aborted = count(in); aborted > 0; aborted--) {
            skip(in, 16);
            skipTags(in);
        }
        skip(in, 4);
    }

    private static int count(ByteBufferAccessor in) {
        return Math.max(0, in.readUnsignedVarint() - 1);
    }

    private static void skipTags(ByteBufferAccessor in) {
        for (int tags = in.readUnsignedVarint(); tags > 0; tags--) {
            in.readUnsignedVarint();
            skip(in, in.readUnsignedVarint());
        }
    }

    private static void skip(ByteBufferAccessor in, int bytes) {
        in.buffer().position(in.buffer().position() + bytes);
    }
}
