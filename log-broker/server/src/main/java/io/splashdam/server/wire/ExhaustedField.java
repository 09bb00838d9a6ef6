package io.splashdam.server.wire;

import io.splashdam.broker.coordinator.share.ShareState;
import java.nio.ByteBuffer;
import org.apache.kafka.common.protocol.Message;

/** Reads and writes the tagged field with the exhausted records of a share partition, see {@link ShareState}. */
public final class ExhaustedField {
    private ExhaustedField() {}

    /** Returns the count in a structure, or 0 if it has none. */
    public static long read(Message partition) {
        return TaggedFields.find(partition, ShareState.EXHAUSTED_TAG)
                .filter(field -> field.length == Long.BYTES)
                .map(field -> ByteBuffer.wrap(field).getLong())
                .orElse(0L);
    }

    /** Adds the count to a structure unless it is 0, and returns the structure. */
    public static <M extends Message> M add(M partition, long count) {
        return count == 0 ? partition : set(partition, count);
    }

    /** Adds the count to a structure, and returns the structure. */
    public static <M extends Message> M set(M partition, long count) {
        TaggedFields.add(
                partition,
                ShareState.EXHAUSTED_TAG,
                ByteBuffer.allocate(Long.BYTES).putLong(count).array());
        return partition;
    }
}
