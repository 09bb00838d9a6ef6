package io.splashdam.app.dump;

import io.splashdam.broker.record.BatchView;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads the three index files of a segment. Compares the offset index with the segment if that is in the same
 * directory.
 *
 * <pre>
 *  .index      relative offset (4) position (4)
 *  .timeindex  timestamp (8) relative offset (4)
 *  .txnindex   version (2) producer id (8) first offset (8) last offset (8) last stable offset (8)
 * </pre>
 *
 * <p>Kafka preallocates the first two files of the active segment. Zeros at their end are therefore not entries.
 */
final class IndexFiles {
    private static final int OFFSET_ENTRY_BYTES = 8;
    private static final int TIME_ENTRY_BYTES = 12;
    private static final int TRANSACTION_ENTRY_BYTES = 34;

    private final DumpReport dumpReport;

    IndexFiles(DumpReport dumpReport) {
        this.dumpReport = dumpReport;
    }

    void offsets(Path file, ByteBuffer in) throws IOException {
        long baseOffset = FileKind.baseOffset(file);
        long before = -1;
        try (FileChannel segment = segmentOf(file)) {
            while (in.remaining() >= OFFSET_ENTRY_BYTES && !isRestZero(in)) {
                int at = in.position();
                long offset = baseOffset + in.getInt();
                int position = in.getInt();
                dumpReport.entry(fields("offset", offset, "position", position));
                dumpReport.includeOffsets(offset, offset);
                if (offset <= before) {
                    dumpReport.problem(at, "offset " + offset + " follows offset " + before);
                }
                before = offset;
                if (segment != null) {
                    checkBatch(segment, at, offset, position);
                }
            }
        }
        checkRest(in, OFFSET_ENTRY_BYTES);
    }

    /** Checks that a batch with this offset begins at the position. */
    private void checkBatch(FileChannel segment, int at, long offset, int position) throws IOException {
        ByteBuffer header = ByteBuffer.allocate(BatchView.HEADER_BYTES);
        if (position < 0 || segment.read(header, position) < BatchView.HEADER_BYTES) {
            dumpReport.problem(at, "position " + position + " is beyond the end of the segment");
            return;
        }
        header.flip();
        BatchView batch = new BatchView().wrap(header, 0);
        // Within a batch, the magic byte and the offsets can fit by chance.
        boolean isBatch = batch.magic() == BatchView.MAGIC
                && batch.sizeBytes() >= BatchView.HEADER_BYTES
                && batch.sizeBytes() <= segment.size() - position;
        if (!isBatch || offset < batch.baseOffset() || offset > batch.lastOffset()) {
            dumpReport.problem(
                    at, "no batch with offset " + offset + " begins at position " + position + " of the segment");
        }
    }

    void times(Path file, ByteBuffer in) throws IOException {
        long baseOffset = FileKind.baseOffset(file);
        long before = Long.MIN_VALUE;
        long offsetBefore = -1;
        while (in.remaining() >= TIME_ENTRY_BYTES && !isRestZero(in)) {
            int at = in.position();
            long timestamp = in.getLong();
            long offset = baseOffset + in.getInt();
            dumpReport.entry(fields("timestamp", timestamp, "offset", offset));
            dumpReport.includeOffsets(offset, offset);
            if (timestamp < before || offset < offsetBefore) {
                dumpReport.problem(
                        at,
                        "timestamp " + timestamp + " of offset " + offset + " follows timestamp " + before
                                + " of offset " + offsetBefore);
            }
            before = timestamp;
            offsetBefore = offset;
        }
        checkRest(in, TIME_ENTRY_BYTES);
    }

    void transactions(ByteBuffer in) {
        while (in.remaining() >= TRANSACTION_ENTRY_BYTES) {
            int at = in.position();
            short version = in.getShort();
            var fields = fields("version", version, "producer_id", in.getLong());
            long first = in.getLong();
            long last = in.getLong();
            fields.put("first_offset", first);
            fields.put("last_offset", last);
            fields.put("last_stable_offset", in.getLong());
            dumpReport.entry(fields);
            dumpReport.includeOffsets(first, last);
            if (version != 0 || last < first) {
                dumpReport.problem(
                        at, "invalid entry with version " + version + " and offsets " + first + " to " + last);
            }
        }
        if (in.hasRemaining()) {
            dumpReport.problem(in.position(), "the last " + in.remaining() + " bytes are too few for an entry");
        }
    }

    private void checkRest(ByteBuffer in, int entryBytes) {
        if (in.hasRemaining() && in.remaining() < entryBytes) {
            dumpReport.problem(in.position(), "the last " + in.remaining() + " bytes are too few for an entry");
        }
    }

    /**
     * Returns whether only zeros follow. A valid entry of zeros is only possible at the beginning, with other entries
     * after it.
     */
    private static boolean isRestZero(ByteBuffer in) {
        for (int i = in.position(); i < in.limit(); i++) {
            if (in.get(i) != 0) {
                return false;
            }
        }
        return true;
    }

    private static @Nullable FileChannel segmentOf(Path index) throws IOException {
        Path segment = index.resolveSibling(String.valueOf(index.getFileName()).replace(".index", ".log"));
        return Files.isRegularFile(segment) ? FileChannel.open(segment) : null;
    }

    private static Map<String, Object> fields(String name, Object value, String other, Object otherValue) {
        var fields = new LinkedHashMap<String, Object>();
        fields.put("type", "entry");
        fields.put(name, value);
        fields.put(other, otherValue);
        return fields;
    }
}
