package io.splashdam.broker.coordinator;

import io.splashdam.broker.limit.Owner;
import io.splashdam.broker.record.BatchBuilder;
import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.record.EndTransactionMarker;
import io.splashdam.broker.record.RecordCursor;
import io.splashdam.broker.record.RecordHeader;
import io.splashdam.broker.record.RecordView;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Encodes records of an internal topic as batches, and decodes such batches. Used by implementations of {@link
 * ShardLog}.
 *
 * <p>Not thread-safe: each instance must be used by one thread only.
 */
public final class CoordinatorBatches {
    private static final String OWNER_HEADER = "owner";

    private final BatchBuilder builder = new BatchBuilder();
    private final BatchView batch = new BatchView();
    private final RecordCursor cursor = new RecordCursor();

    /**
     * Encodes the records as one uncompressed batch in a new buffer.
     *
     * @param wallMs the timestamp of all records, in milliseconds since 1970
     */
    public ByteBuffer encode(List<CoordinatorRecord> records, long wallMs) {
        builder.producer(BatchView.NO_PRODUCER_ID, BatchView.NO_PRODUCER_EPOCH, BatchView.NO_SEQUENCE);
        return build(builder.transactional(false), records, wallMs);
    }

    /**
     * Encodes the records as a batch that belongs to {@code transaction}, or encodes the marker that ends the
     * transaction.
     *
     * @param records must be empty for an end marker
     * @param transaction null for a batch that belongs to no transaction
     * @param wallMs the timestamp of all records, in milliseconds since 1970
     */
    public ByteBuffer encode(List<CoordinatorRecord> records, @Nullable TransactionWrite transaction, long wallMs) {
        if (transaction == null) {
            return encode(records, wallMs);
        }
        if (transaction instanceof TransactionWrite.EndMarker endMarker) {
            return new EndTransactionMarker(endMarker.isCommit(), endMarker.coordinatorEpoch())
                    .toBatch(endMarker.producerId(), endMarker.epoch(), wallMs);
        }
        builder.producer(transaction.producerId(), transaction.epoch(), BatchView.NO_SEQUENCE);
        return build(builder.transactional(true), records, wallMs);
    }

    private static ByteBuffer build(BatchBuilder builder, List<CoordinatorRecord> records, long wallMs) {
        int bytes = BatchView.HEADER_BYTES;
        for (CoordinatorRecord record : records) {
            bytes += record.sizeBytes();
        }
        builder.begin(ByteBuffer.allocate(bytes));
        for (CoordinatorRecord record : records) {
            builder.append(wallMs, record.key(), record.value(), headersOf(record.owner()));
        }
        return builder.build();
    }

    private static List<RecordHeader> headersOf(Owner owner) {
        return owner.isNone()
                ? List.of()
                : List.of(new RecordHeader(
                        OWNER_HEADER,
                        ByteBuffer.allocate(2 * Long.BYTES)
                                .putLong(owner.id())
                                .putLong(owner.sinceMs())
                                .array()));
    }

    private static Owner ownerOf(RecordView record) {
        for (RecordHeader header : record.headers()) {
            byte[] value = header.value();
            if (header.key().equals(OWNER_HEADER) && value != null && value.length >= Long.BYTES) {
                ByteBuffer fields = ByteBuffer.wrap(value);
                return Owner.stored(fields.getLong(), fields.remaining() < Long.BYTES ? 0 : fields.getLong());
            }
        }
        return Owner.NONE;
    }

    /**
     * Decodes the batches between the buffer's position and limit, and passes their records and transaction markers to
     * {@code into}. The buffer's position does not change.
     *
     * @throws IllegalArgumentException if the buffer ends in the middle of a batch
     */
    public void decode(ByteBuffer batches, LogReplay into) {
        int at = batches.position();
        while (at < batches.limit()) {
            if (!batch.wrap(batches, at).isComplete()) {
                throw new IllegalArgumentException(
                        "Expected whole batches, but at position " + at + " of " + batches.limit() + " is " + batch);
            }
            at += batch.sizeBytes();
            if (!batch.isControl()) {
                decode(into);
                continue;
            }
            EndTransactionMarker marker = EndTransactionMarker.of(batch);
            if (marker != null) {
                into.onEndMarker(batch.producerId(), batch.producerEpoch(), marker.isCommit());
            }
        }
    }

    private void decode(LogReplay into) {
        cursor.open(batch);
        while (cursor.next()) {
            RecordView record = cursor.record();
            byte[] key = record.keyCopy();
            if (key != null) {
                CoordinatorRecord decoded = new CoordinatorRecord(key, record.valueCopy(), ownerOf(record));
                if (batch.isTransactional()) {
                    into.onPendingRecord(decoded, batch.producerId(), batch.producerEpoch());
                } else {
                    into.onRecord(decoded);
                }
            }
        }
    }
}
