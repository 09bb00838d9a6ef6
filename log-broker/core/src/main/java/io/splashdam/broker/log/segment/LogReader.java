package io.splashdam.broker.log.segment;

import io.splashdam.broker.log.disk.CorruptLogException;
import io.splashdam.broker.log.disk.DiskFile;
import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.record.RecordCursor;
import io.splashdam.broker.record.RecordView;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Finds batches and records in the segments of a log. Stateless; any thread may call it with the segments and the log
 * end that it has read.
 */
public final class LogReader {
    /**
     * The number of bytes that are read at once when searching for a batch: several small batches, or the header of a
     * large one.
     */
    private static final int SEEK_BYTES = 512;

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
        return segment == end.segment() ? end.position() : segment.sizeBytes();
    }

    /** Returns the log end after removing all batches with a record at or above {@code offset}. */
    public static LogEnd endBefore(Segment[] segments, LogEnd end, long offset) throws IOException {
        Segment last = segments[segmentOf(segments, offset)];
        int limit = limitOf(last, end);
        if (limit == 0) {
            return new LogEnd(offset, last, 0);
        }
        BatchScanner scanner = new BatchScanner(last.file().pin());
        try {
            scanner.open(last.floorByOffset(offset), limit);
            while (scanner.next()) {
                // The batch contains the offset, or compaction has left a gap before it.
                if (scanner.batch().nextOffset() > offset) {
                    long before = Math.min(offset, scanner.batch().baseOffset());
                    return new LogEnd(before, last, (int) scanner.position());
                }
            }
            return new LogEnd(offset, last, (int) scanner.position());
        } finally {
            last.file().unpin();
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

    /** Reads from one segment. Returns null if compaction has removed all its records from {@code offset} on. */
    private static @Nullable LogSlice read(
            Segment[] segments, int index, LogEnd end, long offset, int maxBytes, long limit, boolean atLeastOneBatch)
            throws IOException {
        Segment segment = segments[index];
        int endPosition = limitOf(segment, end);
        if (endPosition == 0) {
            return null;
        }
        DiskFile file = segment.file().pin();
        boolean isOwnershipTransferred = false;
        try {
            BatchScanner scanner = new BatchScanner(file, SEEK_BYTES);
            if (!seek(scanner, segment, offset, endPosition)) {
                return null;
            }
            BatchView batch = scanner.batch();
            if (batch.nextOffset() > limit) {
                return LogSlice.empty(offset);
            }
            int position = (int) scanner.position();
            long firstBatchOffset = batch.baseOffset();
            int firstBytes = batch.sizeBytes();
            boolean isLimitBeyond =
                    index + 1 < segments.length ? segments[index + 1].baseOffset() <= limit : end.offset() <= limit;
            int readable = isLimitBeyond ? endPosition : endOfWhole(scanner, segment, limit, endPosition);
            if (firstBytes > maxBytes && !atLeastOneBatch) {
                return LogSlice.empty(offset);
            }
            int wanted = Math.max(firstBytes, maxBytes);
            int bytes = readable - position;
            long endOffset = index + 1 < segments.length ? Math.min(limit, segments[index + 1].baseOffset()) : limit;
            if (bytes > wanted) {
                bytes = endOfBytes(scanner, segment, position, wanted, endPosition) - position;
                // The scanner stands on the first batch that did not fit.
                endOffset = Math.min(endOffset, scanner.batch().baseOffset());
            }
            isOwnershipTransferred = true;
            return new LogSlice(segments, segment, file, position, bytes, firstBatchOffset, endOffset);
        } finally {
            if (!isOwnershipTransferred) {
                segment.file().unpin();
            }
        }
    }

    /**
     * Moves the scanner to the batch that contains {@code offset}, or to the next one if compaction has removed it.
     * Rebuilds the index if it is wrong. Returns false if there is no such batch in the segment.
     */
    private static boolean seek(BatchScanner scanner, Segment segment, long offset, int endPosition)
            throws IOException {
        int from = segment.floorByOffset(offset);
        if (find(scanner, from, offset, endPosition)) {
            return true;
        }
        if (from > 0 && scanner.position() < endPosition) {
            segment.rebuildIndexes("offset " + offset + " is not at position " + from + " as the index says");
            if (find(scanner, segment.floorByOffset(offset), offset, endPosition)) {
                return true;
            }
        }
        if (scanner.position() < endPosition) {
            throw new CorruptLogException(
                    segment.toString(),
                    scanner.position(),
                    "expected the batch with offset " + offset + ", but there is none");
        }
        return false;
    }

    /**
     * Searches forward from position {@code from}. Returns false if no batch reaches the offset. Also returns false if
     * the first batch already begins after the offset, which means that the index was wrong.
     */
    private static boolean find(BatchScanner scanner, int from, long offset, int endPosition) throws IOException {
        scanner.open(from, endPosition);
        while (scanner.next()) {
            BatchView batch = scanner.batch();
            if (batch.lastOffset() >= offset) {
                return batch.baseOffset() <= offset || from == 0 || scanner.position() > from;
            }
        }
        return false;
    }

    /** Returns the position after the last batch whose records are all below {@code limit}. */
    private static int endOfWhole(BatchScanner scanner, Segment segment, long limit, int endPosition)
            throws IOException {
        scanner.open(segment.floorByOffset(limit), endPosition);
        while (scanner.next() && scanner.batch().nextOffset() <= limit) {
            // Each step moves one batch forward.
        }
        return (int) scanner.position();
    }

    /** Returns the position after the last whole batch within {@code bytes} from {@code position}. */
    private static int endOfBytes(BatchScanner scanner, Segment segment, int position, int bytes, int endPosition)
            throws IOException {
        int latest = position + bytes;
        scanner.open(Math.max(position, segment.floorByPosition(latest)), endPosition);
        while (scanner.next() && scanner.nextPosition() <= latest) {
            // Each step moves one batch forward.
        }
        return (int) scanner.position();
    }

    /**
     * Returns the first record at or above offset {@code start} whose timestamp is at least {@code timestampMs}, or
     * null if there is none below {@code limit}.
     */
    static @Nullable public TimestampedOffset firstAtOrAfter(
            Segment[] segments, LogEnd end, long start, long timestampMs, long limit) throws IOException {
        for (int i = segmentOf(segments, start); i < segments.length; i++) {
            Segment segment = segments[i];
            int endPosition = limitOf(segment, end);
            if (endPosition == 0 || segment.maxTimestampMs() < timestampMs) {
                continue;
            }
            DiskFile file = segment.file().pin();
            try {
                BatchScanner scanner = new BatchScanner(file).open(segment.floorByTime(timestampMs), endPosition);
                while (scanner.next() && scanner.batch().baseOffset() < limit) {
                    if (scanner.batch().maxTimestamp() >= timestampMs
                            && scanner.batch().lastOffset() >= start) {
                        TimestampedOffset found = firstAtOrAfter(scanner.whole(), start, timestampMs);
                        if (found != null) {
                            return found.offset() < limit ? found : null;
                        }
                    }
                }
            } finally {
                segment.file().unpin();
            }
        }
        return null;
    }

    private static @Nullable TimestampedOffset firstAtOrAfter(BatchView batch, long start, long timestampMs) {
        int leaderEpoch = batch.leaderEpoch();
        RecordCursor cursor = RecordCursor.skippingDamage().open(batch);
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
            int endPosition = limitOf(segment, end);
            if (endPosition == 0 || segment.baseOffset() >= limit || segment.maxTimestampMs() <= greatest) {
                continue;
            }
            DiskFile file = segment.file().pin();
            try {
                int from = segment.floorByOffset(Math.max(start, segment.baseOffset()));
                BatchScanner scanner = new BatchScanner(file).open(from, endPosition);
                while (scanner.next() && scanner.batch().baseOffset() < limit) {
                    greatest = Math.max(greatest, greatestTimestamp(scanner, start));
                }
            } finally {
                segment.file().unpin();
            }
        }
        return greatest;
    }

    private static long greatestTimestamp(BatchScanner scanner, long start) throws IOException {
        BatchView batch = scanner.batch();
        if (batch.count() == 0 || batch.lastOffset() < start) {
            return Segment.NO_TIMESTAMP;
        }
        if (batch.baseOffset() >= start) {
            return batch.maxTimestamp();
        }
        long greatest = Segment.NO_TIMESTAMP;
        RecordCursor cursor = RecordCursor.skippingDamage().open(scanner.whole());
        while (cursor.next()) {
            if (cursor.record().offset() >= start) {
                greatest = Math.max(greatest, cursor.record().timestampMs());
            }
        }
        return greatest;
    }
}
