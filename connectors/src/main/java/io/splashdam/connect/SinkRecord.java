package io.splashdam.connect;

import io.splashdam.broker.cluster.TopicPartition;
import java.util.List;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/** Represents a record of a topic that a {@link Sink} is to write. The arrays must not be modified. */
// Instances are never compared, and copying the arrays would cost time for each record.
@SuppressWarnings("ArrayRecordComponent")
public record SinkRecord(
        TopicPartition partition,
        long offset,
        long timestampMs,
        byte @Nullable [] key,
        byte @Nullable [] value,
        List<Header> headers) {
    /** Returns an identifier that is the same each time the record is read, such as {@code orders-3-17}. */
    public String id() {
        return partition + "-" + offset;
    }
}
