package io.splashdam.pipeline.connector;

import java.util.List;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * Represents a record that a {@link Source} has read and that is to be written to a topic. The arrays must not be
 * modified.
 *
 * @param partition the partition of the topic; -1 chooses it by the key
 * @param timestampMs -1 for the current time
 */
// Instances are never compared, and copying the arrays would cost time for each record.
@SuppressWarnings("ArrayRecordComponent")
public record SourceRecord(
        int partition, long timestampMs, byte @Nullable [] key, byte @Nullable [] value, List<Header> headers) {
    /** Creates a record with the current time and without headers. */
    public static SourceRecord of(byte @Nullable [] key, byte @Nullable [] value) {
        return new SourceRecord(-1, -1, key, value, List.of());
    }

    /** Returns a copy of this record with one more header. */
    public SourceRecord with(Header header) {
        List<Header> all = new java.util.ArrayList<>(headers);
        all.add(header);
        return new SourceRecord(partition, timestampMs, key, value, List.copyOf(all));
    }
}
