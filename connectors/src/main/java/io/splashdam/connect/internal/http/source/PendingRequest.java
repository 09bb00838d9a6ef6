package io.splashdam.connect.internal.http.source;

import io.splashdam.broker.console.Page;
import io.splashdam.pipeline.connector.SourceRecord;
import io.splashdam.pipeline.internal.index.Digest;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Holds the records of a request that has no response yet. Thread-safe. */
final class PendingRequest {
    /** The approximate size of the objects that hold a record. */
    private static final int RECORD_OVERHEAD_BYTES = 96;

    final List<SourceRecord> records;
    final Consumer<Page> respond;

    /** Null if the sender has given the delivery no id. */
    final @Nullable Digest delivery;

    /** The memory that the records take. */
    final long bytes;

    final long arrivedNs = System.nanoTime();

    PendingRequest(List<SourceRecord> records, @Nullable Digest delivery, Consumer<Page> respond) {
        this.delivery = delivery;
        this.records = records;
        this.respond = respond;
        this.bytes = records.stream()
                .mapToLong(record -> RECORD_OVERHEAD_BYTES + length(record.key()) + length(record.value()))
                .sum();
    }

    private static long length(byte @Nullable [] bytes) {
        return bytes == null ? 0 : bytes.length;
    }
}
