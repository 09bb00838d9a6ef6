package io.splashdam.broker.simulation;

import io.splashdam.broker.log.PartitionLog;
import io.splashdam.broker.log.segment.LogSlice;
import io.splashdam.broker.partition.IsolationLevel;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.record.EndTransactionMarker;
import io.splashdam.broker.record.RecordCursor;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads a partition like a {@code read_committed} consumer and checks the guarantees of atomic transactions. Offsets
 * have no gaps, markers directly follow their batches, and no transaction is open or aborted.
 */
final class WholeLogWalk {
    /** Gets each record. */
    interface Visitor {
        void record(long offset, String key, String value);
    }

    private WholeLogWalk() {}

    /** @param isWhole every transaction was written whole, so none may be open */
    static void walk(Partition partition, boolean isWhole, @Nullable Visitor visitor) throws IOException {
        PartitionLog log = partition.log();
        BatchView batch = new BatchView();
        RecordCursor cursor = new RecordCursor();
        Set<Long> open = new HashSet<>();
        long end = partition.readableEnd(IsolationLevel.READ_COMMITTED);
        long offset = log.startOffset();
        if (isWhole && end != partition.highWatermark()) {
            throw new AssertionError("Expected no open transaction in " + partition + ", but the last stable offset is "
                    + end + " and the high watermark " + partition.highWatermark());
        }
        while (offset < end) {
            LogSlice slice = partition.read(offset, 4096, IsolationLevel.READ_COMMITTED, true);
            ByteBuffer bytes = slice.read();
            slice.release();
            if (!bytes.hasRemaining()) {
                throw new AssertionError("Expected a batch of " + partition + " at offset " + offset);
            }
            for (int at = 0; at < bytes.limit(); at += batch.sizeBytes()) {
                batch.wrap(bytes, at);
                if (!batch.isValid() || batch.baseOffset() != offset) {
                    throw new AssertionError(
                            "Expected a sound batch of " + partition + " at offset " + offset + ", but found " + batch);
                }
                offset = batch.nextOffset();
                followTransactions(partition, batch, open);
                if (!batch.isControl() && visitor != null) {
                    cursor.open(batch);
                    while (cursor.next()) {
                        visitor.record(
                                cursor.record().offset(),
                                text(cursor.record().keyCopy()),
                                text(cursor.record().valueCopy()));
                    }
                }
            }
        }
    }

    private static void followTransactions(Partition partition, BatchView batch, Set<Long> open) {
        if (batch.isControl()) {
            EndTransactionMarker marker = EndTransactionMarker.of(batch);
            if (!open.remove(batch.producerId()) || marker == null || !marker.isCommit()) {
                throw new AssertionError("Expected a commit of batches before it in " + partition + ", but found "
                        + marker + " in " + batch);
            }
        } else if (batch.isTransactional()) {
            open.add(batch.producerId());
        } else if (!open.isEmpty()) {
            throw new AssertionError(
                    "Expected the marker of producers " + open + " in " + partition + ", but found " + batch);
        }
    }

    private static String text(byte @Nullable [] bytes) {
        return bytes == null ? "" : new String(bytes, StandardCharsets.UTF_8);
    }
}
