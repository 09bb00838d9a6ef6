package io.splashdam.broker.log.segment;

import io.splashdam.broker.log.disk.CorruptLogException;
import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.record.RecordCursor;
import io.splashdam.broker.record.RecordView;
import io.splashdam.broker.supervision.LargeAllocations;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Finds batches and records in the segments of a log. Stateless; any thread may call it with the segments and the log
 * end that it has read.
 */
public final class LogReader {
    /** The number of bytes that are read at once when searching for a batch: all headers of a block of default size. */
    private static final int SEEK_BYTES = 4096 + BatchView.HEADER_BYTES;

    /** The search for a batch in a damaged block ends after this many bytes, and ignores larger batches. */
    private static final int MAX_SEARCH_BYTES = 4 << 20;

    private LogReader() {}

    /** Returns the index of the segment that contains {@code offset}. */
    public static int segmentOf(Segment[] segments, long offset) {
        int low = 0;
        int high = segments.length - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            if (segments[middle].baseOffset() <= offset) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return Math.max(high, 0);
    }

    /** Returns the position up to which a segment may be read. */
    public static int limitOf(Segment segment, LogEnd end) {
        if (segment == end.segment()) {
            return end.position();
        }
        return segment.baseOffset() > end.segment().baseOffset() ? 0 : segment.sizeBytes();
    }

    /** Returns the log end after removing all batches with a record at or above {@code offset}. */
    public static LogEnd endBefore(Segment[] segments, LogEnd end, long offset) throws IOException {
        Segment last = segments[segmentOf(segments, offset)];
        if (limitOf(last, end) == 0 || offset == last.baseOffset()) {
            return new LogEnd(offset, last, 0, Digests.NONE);
        }
        try (CheckedScanner scanner = new CheckedScanner(last, end)) {
            // The batch contains the offset, or compaction has left a gap before it.
            long before =
                    seek(scanner, offset) ? Math.min(offset, scanner.batch().baseOffset()) : offset;
            return new LogEnd(before, last, scanner.position(), scanner.digest());
        }
    }

    /**
     * Reads whole batches of one segment. The offset must be below {@code limit}, and the limit must not exceed the log
     * end.
     */
    public static LogSlice read(
            Segment[] segments, LogEnd end, long offset, int maxBytes, long limit, boolean atLeastOneBatch)
            throws IOException {
        for (int index = segmentOf(segments, offset); index < segments.length; index++) {
            LogSlice found = read(segments, index, end, offset, maxBytes, limit, atLeastOneBatch);
            if (found != null) {
                return found;
            }
        }
        // Compaction has removed all records up to the limit.
        return LogSlice.empty(offset);
    }

    /**
     * Reads like {@link #read}, but verifies the batches at once, and returns fewer if one of them is damaged.
     *
     * @throws CorruptLogException if the first batch cannot be read
     */
    public static LogSlice readBeforeDamage(
            Segment[] segments, LogEnd end, long offset, int maxBytes, long limit, boolean atLeastOneBatch)
            throws IOException {
        try {
            return verified(read(segments, end, offset, maxBytes, limit, atLeastOneBatch));
        } catch (CorruptLogException e) {
            // A damaged first batch ends the search at once, because clients repeat their requests.
            verified(read(segments, end, offset, 0, limit, true)).release();
            if (maxBytes <= 0) {
                throw e;
            }
            return readBeforeDamage(segments, end, offset, maxBytes / 8, limit, true);
        }
    }

    /**
     * Searches a block with a damaged header for the batch with this base offset and leader epoch. Only its checksum
     * confirms it, and no digest. Returns null if there is none.
     */
    public static @Nullable LogSlice findInDamagedBlock(Segment[] segments, LogEnd end, long offset, int epoch)
            throws IOException {
        Segment segment = segments[segmentOf(segments, offset)];
        int limit = limitOf(segment, end);
        long at = segment.indexes().offsets.floorByOffset((int) (offset - segment.baseOffset()));
        long searchEnd = Math.min(limit, at + MAX_SEARCH_BYTES);
        BatchScanner scanner = new BatchScanner(segment.file().pin());
        try {
            while (at < searchEnd) {
                BatchView batch = scanner.batch();
                boolean isSound =
                        scanner.open(at, Math.min(limit, at + MAX_SEARCH_BYTES)).next()
                                && batch.baseOffset() >= segment.baseOffset()
                                && batch.baseOffset() < end.offset()
                                && scanner.whole().isValid();
                if (isSound && batch.baseOffset() == offset && batch.leaderEpoch() == epoch) {
                    return new LogSlice(
                            segments,
                            new LogEnd(offset, segment, (int) at, Digests.NONE),
                            new LogEnd(
                                    batch.nextOffset(),
                                    segment,
                                    (int) scanner.nextPosition(),
                                    Digests.add(Digests.NONE, batch)));
                }
                at = isSound ? scanner.nextPosition() : at + 1;
            }
            return null;
        } finally {
            segment.file().unpin();
        }
    }

    private static LogSlice verified(LogSlice slice) throws IOException {
        try {
            slice.verify();
            return slice;
        } catch (IOException e) {
            slice.release();
            throw e;
        }
    }

    /** Reads from one segment. Returns null if compaction has removed all its records from {@code offset} on. */
    private static @Nullable LogSlice read(
            Segment[] segments, int index, LogEnd end, long offset, int maxBytes, long limit, boolean atLeastOneBatch)
            throws IOException {
        Segment segment = segments[index];
        int endPosition = limitOf(segment, end);
        if (endPosition == 0) {
            return null;
        }
        try (CheckedScanner scanner = new CheckedScanner(segment, end, SEEK_BYTES)) {
            if (!seek(scanner, offset)) {
                return null;
            }
            BatchView batch = scanner.batch();
            if (batch.nextOffset() > limit || batch.sizeBytes() > maxBytes && !atLeastOneBatch) {
                return LogSlice.empty(offset);
            }
            var from = new LogEnd(batch.baseOffset(), segment, scanner.position(), scanner.digest());
            long latest = (long) from.position() + Math.max(batch.sizeBytes(), maxBytes);
            long segmentEnd = segment == end.segment() || index + 1 == segments.length
                    ? end.offset()
                    : segments[index + 1].baseOffset();
            int digest = segment == end.segment() ? end.digest() : segment.digest();
            var to = new LogEnd(segmentEnd, segment, endPosition, digest);
            if (limit < segmentEnd || latest < endPosition) {
                to = endWithin(scanner, to, limit, (int) Math.min(latest, endPosition));
            }
            return new LogSlice(segments, from, to);
        }
    }

    /**
     * Moves the scanner to the batch that contains {@code offset}, or to the next one if compaction has removed it.
     * Returns false if there is no such batch in the segment.
     */
    private static boolean seek(CheckedScanner scanner, long offset) throws IOException {
        scanner.nearOffset(offset);
        while (scanner.next()) {
            if (scanner.batch().lastOffset() >= offset) {
                return true;
            }
        }
        return false;
    }

    /** Returns the end of the last batch that ends at or before both an offset and a position. */
    private static LogEnd endWithin(CheckedScanner scanner, LogEnd end, long offset, int position) throws IOException {
        scanner.nearPosition(Math.min(position, scanner.nearOffset(offset).nextPosition()));
        long endOffset = Math.min(offset, end.offset());
        while (scanner.next()) {
            if (scanner.batch().nextOffset() > offset || scanner.nextPosition() > position) {
                endOffset = Math.min(endOffset, scanner.batch().baseOffset());
                break;
            }
        }
        return new LogEnd(endOffset, end.segment(), scanner.position(), scanner.digest());
    }

    /**
     * Returns the first record at or above offset {@code start} whose timestamp is at least {@code timestampMs}, or
     * null if there is none below {@code limit}.
     */
    static @Nullable public TimestampedOffset firstAtOrAfter(
            Segment[] segments, LogEnd end, long start, long timestampMs, long limit) throws IOException {
        for (int i = segmentOf(segments, start); i < segments.length; i++) {
            Segment segment = segments[i];
            if (limitOf(segment, end) == 0 || segment.maxTimestampMs() < timestampMs) {
                continue;
            }
            try (CheckedScanner scanner = new CheckedScanner(segment, end)) {
                scanner.nearTime(timestampMs);
                while (scanner.next() && scanner.batch().baseOffset() < limit) {
                    if (scanner.batch().maxTimestamp() >= timestampMs
                            && scanner.batch().lastOffset() >= start) {
                        TimestampedOffset found = firstAtOrAfter(scanner.whole(), start, timestampMs);
                        if (found != null) {
                            return found.offset() < limit ? found : null;
                        }
                    }
                }
            }
        }
        return null;
    }

    private static @Nullable TimestampedOffset firstAtOrAfter(BatchView batch, long start, long timestampMs) {
        int leaderEpoch = batch.leaderEpoch();
        RecordCursor cursor = RecordCursor.skippingDamage()
                .reportingGrowth(LargeAllocations::beforeGrowth)
                .open(batch);
        while (cursor.next()) {
            RecordView record = cursor.record();
            if (record.timestampMs() >= timestampMs && record.offset() >= start) {
                return new TimestampedOffset(record.timestampMs(), record.offset(), leaderEpoch);
            }
        }
        return null;
    }

    /**
     * Returns the first record with the greatest timestamp from offset {@code start} up to {@code limit}, or null if no
     * record has a timestamp. Deleted records are ignored, because an offset below the log start offset could not be
     * fetched.
     */
    static @Nullable public TimestampedOffset maxTimestamp(Segment[] segments, LogEnd end, long start, long limit)
            throws IOException {
        long greatest = Segment.NO_TIMESTAMP;
        for (int i = segmentOf(segments, start); i < segments.length; i++) {
            if (limitOf(segments[i], end) > 0) {
                greatest = Math.max(greatest, segments[i].maxTimestampMs());
            }
        }
        if (greatest < 0) {
            return null;
        }
        TimestampedOffset found = firstAtOrAfter(segments, end, start, greatest, limit);
        if (found != null) {
            return found;
        }
        // The greatest timestamp of a segment belongs to a record that is deleted or not yet readable.
        greatest = greatestTimestamp(segments, end, start, limit);
        return greatest < 0 ? null : firstAtOrAfter(segments, end, start, greatest, limit);
    }

    /**
     * Returns the greatest timestamp between two offsets by reading the header of each batch. Begins with the last
     * segment, because timestamps usually increase. Segments that cannot contain a greater timestamp are skipped.
     */
    private static long greatestTimestamp(Segment[] segments, LogEnd end, long start, long limit) throws IOException {
        long greatest = Segment.NO_TIMESTAMP;
        for (int i = segments.length - 1; i >= segmentOf(segments, start); i--) {
            Segment segment = segments[i];
            if (limitOf(segment, end) == 0 || segment.baseOffset() >= limit || segment.maxTimestampMs() <= greatest) {
                continue;
            }
            try (CheckedScanner scanner = new CheckedScanner(segment, end)) {
                scanner.nearOffset(start);
                while (scanner.next() && scanner.batch().baseOffset() < limit) {
                    greatest = Math.max(greatest, greatestTimestamp(scanner, start));
                }
            }
        }
        return greatest;
    }

    private static long greatestTimestamp(CheckedScanner scanner, long start) throws IOException {
        BatchView batch = scanner.batch();
        if (batch.count() == 0 || batch.lastOffset() < start) {
            return Segment.NO_TIMESTAMP;
        }
        if (batch.baseOffset() >= start) {
            return batch.maxTimestamp();
        }
        long greatest = Segment.NO_TIMESTAMP;
        RecordCursor cursor = RecordCursor.skippingDamage()
                .reportingGrowth(LargeAllocations::beforeGrowth)
                .open(scanner.whole());
        while (cursor.next()) {
            if (cursor.record().offset() >= start) {
                greatest = Math.max(greatest, cursor.record().timestampMs());
            }
        }
        return greatest;
    }
}
