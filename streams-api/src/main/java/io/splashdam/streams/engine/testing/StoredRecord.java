package io.splashdam.streams.engine.testing;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.log.SourceBatch;
import io.splashdam.streams.engine.operator.RecordBatch;
import io.splashdam.streams.engine.order.PositionHeader;
import java.util.List;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/** A record in a {@link MemoryLog}. */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record StoredRecord(long timestampMs, byte @Nullable [] key, byte @Nullable [] value, List<Header> headers) {
    /** Returns the record with only the headers that the topology has given it. */
    public StoredRecord withoutPosition() {
        return new StoredRecord(timestampMs, key, value, PositionHeader.remove(headers));
    }

    /** Makes this the only record of a batch. */
    public void fill(SourceBatch batch, TopicPartition partition, long offset) {
        addTo(batch.begin(partition, offset), 0);
        batch.end(offset + 1, 0);
    }

    /** Appends this record at the distance {@code origin} from the first offset of the batch. */
    public void addTo(RecordBatch records, int origin) {
        if (key == null) {
            records.keys().addNull();
        } else {
            records.keys().addBytes(key, 0, key.length);
        }
        if (value == null) {
            records.values().addNull();
        } else {
            records.values().addBytes(value, 0, value.length);
        }
        records.endRow(timestampMs, origin);
        records.setLastHeaders(headers);
    }
}
