package io.splashdam.broker.log.segment;

import io.splashdam.broker.log.disk.CorruptLogException;
import io.splashdam.broker.log.disk.DiskFile;
import io.splashdam.broker.log.disk.PooledFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Represents consecutive whole batches of one segment. Keeps the segment file open until it is released, which must be
 * done exactly once. Batches are verified when they are copied; call {@link #verify} before they are sent from the
 * file.
 */
public final class LogSlice {
    private static final Segment[] NONE = {};

    /** Larger slices and batches are verified in parts. */
    private static final int VERIFY_BYTES = 256 << 10;

    private static final ThreadLocal<ByteBuffer> VERIFY_BUFFER =
            ThreadLocal.withInitial(() -> ByteBuffer.allocateDirect(VERIFY_BYTES));

    private final @Nullable PooledFile pooled;
    private final @Nullable DiskFile file;
    private final long position;
    private final int bytes;
    private final long firstBatchOffset;
    private final long endOffset;
    private final Segment[] segments;
    private final long segmentBase;
    private final int startDigest;
    private final int endDigest;
    private Consumer<CorruptLogException> onDamage = damage -> {};
    private boolean isFresh;
    private boolean isReleased;

    /** Is equal for two slices of a log with the same batches. */
    public record Identity(long segmentBase, long position, int bytes, int startDigest, int endDigest) {}

    /**
     * @param segments the segments of the log when the slice was read
     * @param from where the first batch begins
     * @param to where the last batch ends, with an offset above all its records
     */
    LogSlice(Segment[] segments, LogEnd from, LogEnd to) throws IOException {
        this.pooled = from.segment().file();
        this.file = pooled.pin();
        this.position = from.position();
        this.bytes = to.position() - from.position();
        this.firstBatchOffset = from.offset();
        this.endOffset = to.offset();
        this.segments = segments;
        this.segmentBase = from.segment().baseOffset();
        this.startDigest = from.digest();
        this.endDigest = to.digest();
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
        this.startDigest = Digests.NONE;
        this.endDigest = Digests.NONE;
    }

    /**
     * Sets what the log knows about the slice, and returns it.
     *
     * @param isRecent whether the batches were written or verified so recently that they can only come from the page cache
     * @param listener is called before a method reports damage
     */
    public LogSlice watched(boolean isRecent, Consumer<CorruptLogException> listener) {
        isFresh = isRecent;
        onDamage = listener;
        return this;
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

    /** Returns an offset above all records of the batches, at which the next slice begins. */
    public long endOffset() {
        return endOffset;
    }

    /** Returns what tells this slice from the others of its log. */
    public Identity identity() {
        return new Identity(segmentBase, position, bytes, startDigest, endDigest);
    }

    /**
     * Returns the aborted transactions with records in this slice, in the order of their markers. Must be called before
     * the slice is released, because it reads the transaction indexes.
     */
    public List<AbortedTransaction> abortedTransactions() throws IOException {
        List<AbortedTransaction> aborted = new ArrayList<>();
        boolean isComplete = false;
        try {
            for (Segment each : segments) {
                if (!isComplete && each.baseOffset() >= segmentBase) {
                    isComplete = each.transactions().collect(firstBatchOffset, endOffset, aborted);
                }
            }
        } catch (CorruptLogException e) {
            throw reported(e);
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
        ByteBuffer copy = into.slice(into.position(), bytes);
        file().readFully(position, copy);
        var check = new SliceCheck(startDigest);
        check.add(copy.flip());
        requireIntact(check);
        into.position(into.position() + bytes);
    }

    /**
     * Reads the batches to compare them with their checksums, unless they have just been written or verified. Returns true if it
     * has read them.
     *
     * @throws CorruptLogException if one is damaged
     */
    public boolean verify() throws IOException {
        if (isFresh || bytes == 0) {
            return false;
        }
        ByteBuffer part = VERIFY_BUFFER.get();
        var check = new SliceCheck(startDigest);
        do {
            part.clear().limit(Math.min(VERIFY_BYTES, bytes - check.bytes()));
            file().readFully(position + check.bytes(), part);
        } while (check.add(part.flip()) && check.bytes() < bytes);
        requireIntact(check);
        return true;
    }

    private void requireIntact(SliceCheck check) throws CorruptLogException {
        if (check.validBytes() != bytes || check.digest() != endDigest) {
            throw reported(damage(check));
        }
    }

    /** The offsets after the first batch are not certain, because their headers have not been verified on their own. */
    private CorruptLogException damage(SliceCheck check) {
        boolean isChecksum = check.validBytes() != bytes;
        return new CorruptLogException(
                Objects.requireNonNull(pooled).path(),
                isChecksum ? position + check.validBytes() : position,
                firstBatchOffset,
                "a batch between the offsets " + firstBatchOffset + " and " + endOffset
                        + (isChecksum ? " is incomplete or has a wrong checksum" : " has a damaged header"));
    }

    private CorruptLogException reported(CorruptLogException damage) {
        onDamage.accept(damage);
        return damage;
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
