package io.splashdam.app.dump;

import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.record.Compression;
import io.splashdam.broker.record.EndTransactionMarker;
import io.splashdam.broker.record.MalformedBatchException;
import io.splashdam.broker.record.RecordCursor;
import io.splashdam.broker.record.RecordHeader;
import io.splashdam.broker.record.RecordView;
import io.splashdam.shell.ByteFormat;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads all batches of a segment and verifies their checksums. Used by one thread. */
final class SegmentFile {
    /** No broker accepts larger batches. A greater length is therefore an error, and no memory is allocated for it. */
    private static final int MAX_BATCH_BYTES = 512 * 1024 * 1024;

    private final DumpReport dumpReport;
    private final Options options;
    private final BatchView batch = new BatchView();
    private final RecordCursor cursor = new RecordCursor(MAX_BATCH_BYTES);
    private ByteBuffer buffer = ByteBuffer.allocate(64 * 1024);
    private long expectedOffset;

    /**
     * The options for reading a segment.
     *
     * @param showsRecords whether to print the records of each batch
     * @param maxBytes     how much of the segment to read
     * @param decoder      decodes the records of internal topics, or null
     * @param keyFormat    format of the keys
     * @param valueFormat  format of the values
     */
    record Options(
            boolean showsRecords,
            long maxBytes,
            @Nullable Decoder decoder,
            ByteFormat keyFormat,
            ByteFormat valueFormat) {}

    SegmentFile(DumpReport dumpReport, Options options) {
        this.dumpReport = dumpReport;
        this.options = options;
    }

    void read(FileChannel file, long baseOffset) throws IOException {
        expectedOffset = baseOffset;
        long end = Math.min(file.size(), options.maxBytes());
        long position = 0;
        while (position < end) {
            int bytes = readBatch(file, position, file.size());
            if (bytes <= 0) {
                return;
            }
            position += bytes;
        }
    }

    /** Reads a batch and returns its size, or 0 if the rest of the segment cannot be read. */
    private int readBatch(FileChannel file, long position, long size) throws IOException {
        if (size - position < BatchView.HEADER_BYTES) {
            dumpReport.problem(position, (size - position) + " bytes are too few for a batch: a torn tail");
            return 0;
        }
        fill(file, position, BatchView.HEADER_BYTES);
        int bytes = batch.wrap(buffer, 0).sizeBytes();
        if (bytes == BatchView.LOG_OVERHEAD_BYTES && batch.baseOffset() == 0 && position > 0) {
            dumpReport.problem(
                    position,
                    "the last " + (size - position) + " bytes begin with zeros: preallocated, or never written");
            return 0;
        }
        if (batch.magic() != BatchView.MAGIC) {
            dumpReport.problem(position, "the batch has magic " + batch.magic() + ", but only 2 is supported");
            return 0;
        }
        if (bytes < BatchView.HEADER_BYTES || bytes > MAX_BATCH_BYTES) {
            dumpReport.problem(position, "the batch has the invalid size of " + bytes + " bytes");
            return 0;
        }
        if (bytes > size - position) {
            dumpReport.problem(
                    position,
                    "the batch has " + bytes + " bytes, but only " + (size - position) + " are left: a torn tail");
            return 0;
        }
        fill(file, position, bytes);
        batch.wrap(buffer, 0);
        check(position);
        return bytes;
    }

    private void fill(FileChannel file, long position, int bytes) throws IOException {
        if (buffer.capacity() < bytes) {
            buffer = ByteBuffer.allocate(bytes);
        }
        buffer.clear().limit(bytes);
        while (buffer.hasRemaining()) {
            if (file.read(buffer, position + buffer.position()) < 0) {
                throw new IOException("the file was truncated while it was read");
            }
        }
        buffer.flip();
    }

    private void check(long position) {
        boolean isValid = batch.computedCrc() == batch.crc();
        dumpReport.entry(describe(position, isValid));
        dumpReport.countRecords(batch.count());
        if (batch.baseOffset() < expectedOffset) {
            dumpReport.problem(
                    position, "base offset " + batch.baseOffset() + ", but expected at least " + expectedOffset);
        }
        if (batch.lastOffsetDelta() < 0) {
            dumpReport.problem(position, "invalid last offset delta " + batch.lastOffsetDelta());
        }
        expectedOffset = Math.max(expectedOffset, batch.nextOffset());
        dumpReport.includeOffsets(batch.baseOffset(), batch.lastOffset());
        if (!isValid) {
            dumpReport.problem(
                    position,
                    String.format("wrong checksum %08x, but expected %08x", batch.crc(), batch.computedCrc()));
            return;
        }
        try {
            readRecords();
        } catch (MalformedBatchException | IllegalArgumentException e) {
            dumpReport.problem(position, String.valueOf(e.getMessage()));
        }
    }

    private Map<String, Object> describe(long position, boolean isValid) {
        var fields = new LinkedHashMap<String, Object>();
        fields.put("type", "batch");
        fields.put("base_offset", batch.baseOffset());
        fields.put("last_offset", batch.lastOffset());
        fields.put("count", batch.count());
        fields.put("position", position);
        fields.put("bytes", batch.sizeBytes());
        fields.put("leader_epoch", batch.leaderEpoch());
        fields.put("timestamp", batch.maxTimestamp());
        fields.put("timestamp_type", batch.isLogAppendTime() ? "LogAppendTime" : "CreateTime");
        int codec = batch.compressionId();
        fields.put("codec", Compression.isKnown(codec) ? Compression.of(codec).settingName() : "unknown " + codec);
        if (batch.hasProducerId()) {
            fields.put("producer_id", batch.producerId());
            fields.put("producer_epoch", batch.producerEpoch());
            fields.put("base_sequence", batch.baseSequence());
            fields.put("last_sequence", batch.lastSequence());
        }
        fields.put("transactional", batch.isTransactional());
        fields.put("control", batch.isControl());
        if (batch.hasDeleteHorizon()) {
            fields.put("delete_horizon", batch.baseTimestamp());
        }
        fields.put("crc", isValid ? "ok" : "WRONG");
        return fields;
    }

    /**
     * Reads all records, even if they are not printed, because a batch with a correct checksum can still be malformed.
     */
    private void readRecords() {
        EndTransactionMarker marker = batch.isControl() ? EndTransactionMarker.of(batch) : null;
        cursor.open(batch);
        while (cursor.next()) {
            RecordView record = cursor.record();
            if (options.showsRecords()) {
                dumpReport.detail(describe(record, marker));
            }
        }
    }

    private Map<String, Object> describe(RecordView record, @Nullable EndTransactionMarker marker) {
        var fields = new LinkedHashMap<String, Object>();
        fields.put("type", "record");
        fields.put("offset", record.offset());
        fields.put("timestamp", record.timestampMs());
        if (record.sequence() != BatchView.NO_SEQUENCE) {
            fields.put("sequence", record.sequence());
        }
        if (marker != null) {
            fields.put("marker", marker.isCommit() ? "commit" : "abort");
            fields.put("coordinator_epoch", marker.coordinatorEpoch());
            return fields;
        }
        byte[] key = record.keyCopy();
        byte[] value = record.valueCopy();
        Decoder decoder = options.decoder();
        if (decoder != null && key != null) {
            decoder.decode(key, value, fields);
            return fields;
        }
        fields.put("key", printed(options.keyFormat(), key));
        fields.put("value", printed(options.valueFormat(), value));
        if (record.headerCount() > 0) {
            var headers = new LinkedHashMap<String, @Nullable Object>();
            for (RecordHeader header : record.headers()) {
                headers.put(header.key(), printed(ByteFormat.UTF8, header.value()));
            }
            fields.put("headers", headers);
        }
        return fields;
    }

    private static @Nullable Object printed(ByteFormat byteFormat, byte @Nullable [] bytes) {
        if (bytes == null) {
            return null;
        }
        try {
            return byteFormat.value(bytes);
        } catch (ByteFormat.Mismatch mismatch) {
            return mismatch.getMessage();
        }
    }
}
