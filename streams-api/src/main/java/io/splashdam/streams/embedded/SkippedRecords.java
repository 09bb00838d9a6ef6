package io.splashdam.streams.embedded;

import io.splashdam.broker.failure.EscapingLogger;
import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.record.MalformedBatchException;
import io.splashdam.broker.record.RecordCursor;
import org.slf4j.Logger;

/**
 * Logs records that were skipped because they are malformed. The broker rejects such batches. A partition can still
 * contain some that were copied from an Apache Kafka broker, which accepts several kinds.
 */
final class SkippedRecords {
    private static final Logger log = EscapingLogger.of(SkippedRecords.class);

    private SkippedRecords() {}

    /**
     * Logs a warning if the cursor stopped at a malformed record. Must be called when the cursor has reached the end of
     * the batch.
     */
    static void report(String topic, int partition, BatchView batch, RecordCursor cursor) {
        MalformedBatchException damage = cursor.damage();
        if (damage != null) {
            log.warn(
                    "{}-{}: skipped malformed records of the batch with the offsets {} to {}: {}",
                    topic,
                    partition,
                    batch.baseOffset(),
                    batch.lastOffset(),
                    damage.getMessage());
        }
    }
}
