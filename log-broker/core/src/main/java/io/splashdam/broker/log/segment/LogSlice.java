package io.splashdam.broker.log.segment;

import io.splashdam.broker.log.disk.DiskFile;
import io.splashdam.broker.log.disk.PooledFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Represents consecutive whole batches of one segment. Keeps the segment file open until it is released, which must be
 * done exactly once.
 */
public final class LogSlice {
    private static final Segment[] NONE = {};

    private final @Nullable PooledFile pooled;
    private final @Nullable DiskFile file;
    private final long position;
    private final int bytes;
    private final long firstBatchOffset;
    private final long endOffset;
    private final Segment[] segments;
    private final long segmentBase;
    private boolean isReleased;

    /**
     * @param segments the segments of the log when the slice was read
     * @param segment the segment that contains the batches; the caller has pinned its file
     * @param endOffset an offset above all records of the slice
     */
    LogSlice(
            Segment[] segments,
            Segment segment,
            DiskFile file,
            long position,
            int bytes,
            long firstBatchOffset,
            long endOffset) {
        this.pooled = segment.file();
        this.file = file;
        this.position = position;
        this.bytes = bytes;
        this.firstBatchOffset = firstBatchOffset;
        this.endOffset = endOffset;
        this.segments = segments;
        this.segmentBase = segment.baseOffset();
    }

    private LogSlice(long offset) {
        this.pooled = null;
        this.file = null;
        this.position = 0;
        this.bytes = 0;
        this.firstBatchOffset = offset;
        this.endOffset = offset;
        this.segments = NONE;
        this.segmentBase = 0;
    }

    /** Returns a slice without batches at the given offset. */
    public static LogSlice empty(long offset) {
        return new LogSlice(offset);
    }

    /** Returns whether the slice contains no batches. */
    public boolean isEmpty() {
        return bytes == 0;
    }

    /** Returns the file that contains the batches. Must not be called on an empty slice. */
    public DiskFile file() {
        if (file == null) {
            throw new IllegalStateException("Expected a slice with bytes, but it is empty");
        }
        return file;
    }

    /** Returns the position of the first byte in the file. */
    public long position() {
        return position;
    }

    /** Returns the size of the batches. */
    public int bytes() {
        return bytes;
    }

    /** Returns the base offset of the first batch. For an empty slice this is the requested offset. */
    public long firstBatchOffset() {
        return firstBatchOffset;
    }

    /**
     * Returns the aborted transactions with records in this slice, in the order of their markers. Must be called before
     * the slice is released, because it reads the transaction indexes.
     */
    public List<AbortedTransaction> abortedTransactions() throws IOException {
        List<AbortedTransaction> aborted = new ArrayList<>();
        boolean isComplete = false;
        for (Segment each : segments) {
            if (!isComplete && each.baseOffset() >= segmentBase) {
                isComplete = each.transactions().collect(firstBatchOffset, endOffset, aborted);
            }
        }
        return aborted;
    }

    /** Copies the batches to a new buffer on the heap. */
    public ByteBuffer read() throws IOException {
        ByteBuffer copy = ByteBuffer.allocate(bytes);
        readInto(copy);
        return copy.flip();
    }

    /** Copies the batches to a buffer, which must have enough space. */
    public void readInto(ByteBuffer into) throws IOException {
        if (bytes == 0) {
            return;
        }
        int limit = into.limit();
        into.limit(into.position() + bytes);
        int count = file().readFully(position, into);
        into.limit(limit);
        if (count < bytes) {
            throw new IOException(
                    "Expected " + bytes + " bytes at position " + position + " of a segment, but there were " + count);
        }
    }

    /** Releases the segment file. */
    public void release() {
        if (isReleased) {
            throw new IllegalStateException("Expected a slice to be released once, but it was twice");
        }
        isReleased = true;
        if (pooled != null) {
            pooled.unpin();
        }
    }
}
