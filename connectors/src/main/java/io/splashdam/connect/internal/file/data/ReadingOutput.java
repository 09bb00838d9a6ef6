package io.splashdam.connect.internal.file.data;

import io.splashdam.connect.internal.file.read.ContentChecksum;
import io.splashdam.pipeline.connector.SourceOutput;
import io.splashdam.pipeline.connector.SourceRecord;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Notes the records of a file in its {@link Reading}, and passes on those that its earlier readings did not have. Owned by one
 * thread.
 *
 * @param overlap null if the file has no earlier readings
 */
record ReadingOutput(Reading reading, @Nullable Overlap overlap, SourceOutput target) implements SourceOutput {
    /** Holds the records that the file had before, and which of them it has had again so far. */
    record Overlap(KnownRecords known, KnownRecords.Matcher matcher) {}

    @Override
    public boolean offer(String sourcePartition, SourceRecord record, Supplier<String> place) {
        if (overlap != null) {
            int index = overlap.matcher().take(ContentChecksum.hash(record.value()));
            if (index != KnownRecords.NONE) {
                reading.add(overlap.known().spanAt(index));
                return true;
            }
        }
        if (target.offer(sourcePartition, record, place)) {
            reading.onDelivered();
            return true;
        }
        reading.add(Span.ofRejected(ContentChecksum.hash(record.value())));
        return false;
    }

    @Override
    public void reject(String sourcePartition, String place, byte[] bytes, String reason) {
        long hash = ContentChecksum.hash(bytes);
        // Damage has no bytes by which it could be recognized.
        if (overlap == null || bytes.length == 0 || overlap.matcher().rejected(hash) == KnownRecords.NONE) {
            target.reject(sourcePartition, place, bytes, reason);
        }
        if (bytes.length > 0) {
            reading.add(Span.ofRejected(hash));
        }
    }

    @Override
    public void setOffset(String sourcePartition, @Nullable String offset) {
        target.setOffset(sourcePartition, offset);
    }
}
