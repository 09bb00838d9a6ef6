package io.splashdam.broker.record;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.record.BatchCheckResult.RecordError;
import io.splashdam.broker.record.BatchCheckResult.Rejected;
import io.splashdam.broker.record.BatchCheckResult.Valid;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Validates the batches of an append before they enter the ring. Checks everything that does not depend on the state of
 * the partition. Compressed batches are decompressed to validate their records: a batch that cannot be read would block
 * the log cleaner and every consumer of the partition.
 *
 * <p>Returns the same errors as Kafka 4.4 ({@code ProduceRequest.validateRecords}, {@code
 * UnifiedLog.analyzeAndValidateRecords}, {@code LogValidator}). It also rejects some batches that Kafka appends
 * although consumers cannot read them completely. These have bytes after the last record, offset deltas that are not
 * consecutive, or damaged headers, keys or values in compressed records.
 *
 * <p>Corrects a wrong maximum timestamp in the header of an otherwise valid batch in place, as Kafka does.
 *
 * <p>Not thread-safe, because it owns a decompression buffer. The position and the limit of the buffer delimit the
 * batches, and are not changed.
 */
public final class BatchCheck {
    private static final long NO_TIMESTAMP = -1L;

    private final BatchView batch = new BatchView();
    private VarintReader headerReader = new VarintReader();
    private final RecordScan scan = new RecordScan();
    private final LongConsumer beforeGrowth;
    private @Nullable RecordCursor cursor;
    private int cursorLimitBytes;

    /** Creates a check that allocates without reporting it. */
    public BatchCheck() {
        this(bytes -> {});
    }

    /** Creates a check that calls {@code beforeGrowth} as {@link RecordCursor#reportingGrowth} describes. */
    public BatchCheck(LongConsumer beforeGrowth) {
        this.beforeGrowth = beforeGrowth;
    }

    /**
     * Validates one or more whole batches.
     *
     * @param batches from position to limit; a wrong maximum timestamp is corrected in place
     * @param nowMs the time that the timestamps are compared with
     */
    public BatchCheckResult check(ByteBuffer batches, BatchRules rules, long nowMs) {
        int end = batches.limit();
        int count = 0;
        int records = 0;
        long maxTimestamp = NO_TIMESTAMP;
        for (int at = batches.position(); at < end; at += batch.sizeBytes()) {
            batch.wrap(batches, at);
            Rejected rejected = checkBatch(rules, nowMs);
            if (rejected != null) {
                return rejected;
            }
            count++;
            records += batch.count();
            maxTimestamp = Math.max(maxTimestamp, batch.maxTimestamp());
        }
        if (count == 0) {
            return new Rejected(ErrorCode.INVALID_RECORD, "Expected a record batch, but there is none");
        }
        if (batches.remaining() > rules.maxAppendBytes()) {
            return new Rejected(
                    ErrorCode.RECORD_LIST_TOO_LARGE,
                    "Expected at most " + rules.maxAppendBytes() + " bytes, which is a segment, but there are "
                            + batches.remaining());
        }
        return new Valid(count, records, maxTimestamp);
    }

    private @Nullable Rejected checkBatch(BatchRules rules, long nowMs) {
        Rejected rejected = checkFrame();
        if (rejected == null) {
            rejected = checkRequest(rules);
        }
        if (rejected == null) {
            rejected = checkChecksum();
        }
        if (rejected == null) {
            rejected = checkHeader(rules);
        }
        if (rejected == null) {
            rejected = checkRecords(rules, nowMs);
        }
        return rejected;
    }

    /** Checks the message format and the length. The other fields can only be read if these are correct. */
    private @Nullable Rejected checkFrame() {
        int available = batch.buffer().limit() - batch.position();
        if (available > BatchView.MAGIC_AT && batch.magic() != BatchView.MAGIC) {
            return batch.magic() < 0 || batch.magic() > BatchView.MAGIC
                    ? rejected(ErrorCode.CORRUPT_MESSAGE, "Expected record format 2, but found " + batch.magic())
                    : rejected(
                            ErrorCode.INVALID_RECORD, "Expected record format 2, but found the older " + batch.magic());
        }
        if (!batch.isComplete()) {
            String found = batch.hasHeader() ? "its length field says " + batch.sizeBytes() : "its header is cut short";
            return rejected(
                    ErrorCode.CORRUPT_MESSAGE, "Expected a whole batch in " + available + " bytes, but " + found);
        }
        return null;
    }

    /** Checks the conditions that Kafka verifies for the request before it reads the records. */
    private @Nullable Rejected checkRequest(BatchRules rules) {
        if (batch.compressionId() == Compression.ZSTD.id() && !rules.allowsZstd()) {
            return rejected(
                    ErrorCode.UNSUPPORTED_COMPRESSION_TYPE,
                    "Expected another codec than zstd, which needs Produce version 7");
        }
        if (!rules.allowsSeveralBatches()
                && batch.position() + batch.sizeBytes() < batch.buffer().limit()) {
            // A damaged length field looks the same as a second batch.
            Rejected damage = checkChecksum();
            return damage != null
                    ? damage
                    : invalid("Expected exactly one batch for a partition, but more bytes follow it");
        }
        if (batch.baseOffset() != 0) {
            return invalid("Expected base offset 0 in a client's batch, but found " + batch.baseOffset());
        }
        if (batch.sizeBytes() > rules.maxMessageBytes()) {
            return rejected(
                    ErrorCode.MESSAGE_TOO_LARGE,
                    "Expected a batch of at most max.message.bytes=" + rules.maxMessageBytes() + ", but it has "
                            + batch.sizeBytes() + " bytes");
        }
        return null;
    }

    private @Nullable Rejected checkChecksum() {
        int computed = batch.computedCrc();
        if (computed != batch.crc()) {
            return rejected(
                    ErrorCode.CORRUPT_MESSAGE,
                    "Expected the checksum " + Integer.toUnsignedString(batch.crc()) + ", but the bytes have "
                            + Integer.toUnsignedString(computed));
        }
        return null;
    }

    private @Nullable Rejected checkHeader(BatchRules rules) {
        if (batch.count() <= 0 || batch.lastOffsetDelta() != batch.count() - 1) {
            return invalid("Expected the last offset delta of a batch to be its record count less one, but found "
                    + batch.lastOffsetDelta() + " with " + batch.count() + " records");
        }
        if (batch.count() > rules.maxDecompressedBytes() / RecordView.MIN_BYTES) {
            return invalid("Expected " + batch.count() + " records to fit into " + rules.maxDecompressedBytes()
                    + " bytes when decompressed, which is impossible");
        }
        if (!Compression.isKnown(batch.compressionId())) {
            return invalid("Expected a compression id from 0 to 4, but found " + batch.compressionId());
        }
        if (batch.isControl()) {
            return invalid("Expected records of a client, but found a control batch");
        }
        if (batch.isBoundToJournalEntry()) {
            return invalid("Expected only attributes that Kafka defines, but bit 15 is set");
        }
        return checkProducer(rules);
    }

    private @Nullable Rejected checkProducer(BatchRules rules) {
        if (batch.hasProducerId() && (batch.baseSequence() < 0 || batch.producerEpoch() < 0)) {
            return invalid("Expected an epoch and a sequence from 0 on for producer " + batch.producerId()
                    + ", but found " + batch.producerEpoch() + " and " + batch.baseSequence());
        }
        if (batch.isTransactional() && !batch.hasProducerId()) {
            return invalid("Expected a producer id in a transactional batch, but found " + batch.producerId());
        }
        if (batch.isTransactional() && !rules.allowsTransactional()) {
            return rejected(
                    ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED,
                    "Expected a transactional id in a request with transactional records, but it names none");
        }
        return null;
    }

    private @Nullable Rejected checkRecords(BatchRules rules, long nowMs) {
        if (batch.isLogAppendTime()) {
            return rejected(ErrorCode.INVALID_TIMESTAMP, notLogAppendTime());
        }
        RecordCursor walker = cursor(rules.maxDecompressedBytes());
        try {
            return acceptOrdinary(walker.open(batch), rules, nowMs) ? null : walk(walker, rules, nowMs);
        } catch (DecompressedTooLargeException e) {
            // A Kafka producer reacts to this error by splitting the batch.
            return rejected(ErrorCode.MESSAGE_TOO_LARGE, String.valueOf(e.getMessage()));
        } catch (MalformedBatchException e) {
            return invalid(String.valueOf(e.getMessage()));
        } finally {
            if (walker.isLarge()) {
                // Both refer to the buffer, which each thread would otherwise keep.
                cursor = null;
                headerReader = new VarintReader();
            }
        }
    }

    /** Has the same effect as {@link #walk} if it returns true. Otherwise the records may be valid or not. */
    private boolean acceptOrdinary(RecordCursor cursor, BatchRules rules, long nowMs) {
        if (!cursor.isAcceptedBy(scan) || (rules.isCompacted() && scan.lacksKey())) {
            return false;
        }
        if (rules.isLogAppendTime()) {
            return true;
        }
        long minTimestamp = batch.baseTimestamp() + scan.minTimestampDelta();
        long maxTimestamp = batch.baseTimestamp() + scan.maxTimestampDelta();
        // The two limits stand for all timestamps only if none of them is missing or has overflowed.
        if (minTimestamp < 0
                || maxTimestamp < 0
                || !isInRange(minTimestamp, rules, nowMs)
                || !isInRange(maxTimestamp, rules, nowMs)) {
            return false;
        }
        if (maxTimestamp != batch.maxTimestamp()) {
            batch.correctMaxTimestamp(maxTimestamp);
        }
        return true;
    }

    private @Nullable Rejected walk(RecordCursor cursor, BatchRules rules, long nowMs) {
        RecordView record = cursor.record();
        List<RecordError> errors = null;
        ErrorCode error = ErrorCode.NONE;
        long maxTimestamp = NO_TIMESTAMP;
        boolean checksTimes = !rules.isLogAppendTime();
        for (int index = 0; cursor.next(); index++) {
            record.checkHeaders();
            if (record.offset() != index) {
                return invalid("Expected offset delta " + index + " in a client's batch, but found " + record.offset());
            }
            maxTimestamp = Math.max(maxTimestamp, record.timestampMs());
            boolean lacksKey = rules.isCompacted() && !record.hasKey();
            if (lacksKey || (checksTimes && !isInRange(record.timestampMs(), rules, nowMs))) {
                errors = errors == null ? new ArrayList<>() : errors;
                error = lacksKey && error != ErrorCode.INVALID_TIMESTAMP
                        ? ErrorCode.INVALID_RECORD
                        : ErrorCode.INVALID_TIMESTAMP;
                if (errors.size() < Rejected.MAX_RECORD_ERRORS) {
                    errors.add(new RecordError(
                            index, lacksKey ? noKey() : outOfRange(record.timestampMs(), rules, nowMs)));
                }
            }
        }
        if (errors != null) {
            return new Rejected(
                    error,
                    "The batch was refused. Its first invalid record: "
                            + errors.get(0).message(),
                    errors);
        }
        if (checksTimes && maxTimestamp != batch.maxTimestamp()) {
            batch.correctMaxTimestamp(maxTimestamp);
        }
        return null;
    }

    private static boolean isInRange(long timestampMs, BatchRules rules, long nowMs) {
        long ageMs = nowMs - timestampMs;
        return timestampMs == NO_TIMESTAMP
                || (ageMs <= rules.timestampBeforeMaxMs() && -ageMs <= rules.timestampAfterMaxMs());
    }

    private static String outOfRange(long timestampMs, BatchRules rules, long nowMs) {
        return "Expected a timestamp at most message.timestamp.before.max.ms=" + rules.timestampBeforeMaxMs()
                + " before and message.timestamp.after.max.ms=" + rules.timestampAfterMaxMs() + " after " + nowMs
                + ", but found " + timestampMs;
    }

    private static String notLogAppendTime() {
        return "Expected the timestamps of a producer, but the batch claims log append time";
    }

    private static String noKey() {
        return "Expected a key in each record of a compacted topic, but there is none";
    }

    private RecordCursor cursor(int limitBytes) {
        RecordCursor current = cursor;
        if (current == null || cursorLimitBytes != limitBytes) {
            current = new RecordCursor(limitBytes).reportingGrowth(beforeGrowth);
            cursor = current;
            cursorLimitBytes = limitBytes;
        }
        return current;
    }

    private static Rejected invalid(String message) {
        return rejected(ErrorCode.INVALID_RECORD, message);
    }

    private static Rejected rejected(ErrorCode error, String message) {
        return new Rejected(error, message);
    }
}
