package io.splashdam.app.verify;

import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.Records;

/**
 * The committed batches that one fetch has read from a replica.
 *
 * @param end the replica has no other records between the fetch offset and this one
 * @param isCorrupt whether the batch at {@code end} is invalid
 */
record Window(int broker, List<RecordBatch> batches, long end, long highWatermark, boolean isCorrupt) {
    static Window of(int broker, long fetchOffset, Records records, long highWatermark) {
        List<RecordBatch> batches = new ArrayList<>();
        long end = fetchOffset;
        try {
            for (RecordBatch batch : records.batches()) {
                if (end >= highWatermark) {
                    break;
                }
                batch.ensureValid();
                batches.add(batch);
                end = Math.max(end, Math.min(batch.nextOffset(), highWatermark));
            }
            return new Window(broker, batches, end, highWatermark, false);
        } catch (KafkaException invalid) {
            return new Window(broker, batches, end, highWatermark, true);
        }
    }

    /** Returns whether the broker has sent nothing although it has committed later offsets. */
    boolean isUnexpectedlyEmpty() {
        return batches.isEmpty() && !isCorrupt && end < highWatermark;
    }

    Window extendedToHighWatermark() {
        return new Window(broker, batches, highWatermark, highWatermark, false);
    }
}
