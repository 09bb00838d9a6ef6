package io.splashdam.broker.log.segment;

import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.DiskFile;
import io.splashdam.broker.record.BatchView;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Finds the sound batches of one file. After damage it searches for the next batch with a correct checksum. The
 * checksum covers neither the base offset nor the leader epoch, so these are compared with the neighbors, and
 * corrected.
 */
final class SegmentSalvage implements AutoCloseable {
    private static final int CHUNK_BYTES = 1 << 20;

    private final String path;
    private final DiskFile file;
    private final long size;
    private final long endOffset;
    private final BatchScanner scanner;
    private long position;
    private long expectedOffset;
    private int lastEpoch = -1;
    private boolean isSearching;
    private boolean hasSkipped;
    private long gapStart;
    private @Nullable BatchView current;

    /** @param endOffset the offset that follows the file, or -1 */
    SegmentSalvage(Disk disk, String path, long baseOffset, long endOffset) throws IOException {
        this.path = path;
        this.endOffset = endOffset;
        size = disk.size(path);
        file = disk.open(path);
        scanner = new BatchScanner(file);
        expectedOffset = baseOffset;
    }

    /** Returns the first batch with a record at or above {@code offset}, or null. */
    @Nullable
    BatchView next(long offset) throws IOException {
        hasSkipped = false;
        while ((current == null || current.nextOffset() <= offset) && position < size) {
            current = null;
            isSearching = !scanner.open(position, size).next() || !take(offset);
            if (isSearching) {
                hasSkipped = true;
                position++;
            }
        }
        return current != null && current.nextOffset() > offset ? current : null;
    }

    /** Moves past the batch of the scanner, unless it is damaged. */
    private boolean take(long wantedOffset) throws IOException {
        BatchView header = scanner.batch();
        long base = header.baseOffset();
        long count = header.lastOffsetDelta() + 1L;
        long end = scanner.nextPosition();
        boolean isInOrder = base >= expectedOffset && base - expectedOffset <= Integer.MAX_VALUE;
        // The bytes that were skipped have had at least one offset.
        if (isSearching && (!isInOrder || base == expectedOffset)) {
            return false;
        }
        if (base == expectedOffset && base + count <= wantedOffset && offsetAt(end) == base + count) {
            return advance(end, base + count);
        }
        BatchView batch = readIfValid();
        if (batch == null) {
            return false;
        }
        long following = base == expectedOffset ? -1 : offsetAt(end);
        if (following == expectedOffset + count) {
            batch.assignOffset(expectedOffset, batch.leaderEpoch());
        } else if (!isInOrder || (following >= expectedOffset && following < base + count)) {
            return false;
        }
        correctEpoch(batch, end);
        gapStart = isSearching ? batch.baseOffset() : expectedOffset;
        current = batch;
        return advance(end, batch.nextOffset());
    }

    private void correctEpoch(BatchView batch, long end) throws IOException {
        boolean isFollowed = scanner.open(end, size).next() && scanner.batch().leaderEpoch() >= lastEpoch;
        int highest = isFollowed ? scanner.batch().leaderEpoch() : Integer.MAX_VALUE;
        if (batch.leaderEpoch() < lastEpoch || (batch.leaderEpoch() > highest && highest >= 0)) {
            batch.assignOffset(batch.baseOffset(), lastEpoch < 0 ? highest : lastEpoch);
        }
        lastEpoch = batch.leaderEpoch();
    }

    private boolean advance(long nextPosition, long nextOffset) {
        position = nextPosition;
        expectedOffset = nextOffset;
        return true;
    }

    /** Returns the base offset of the batch at a position, or -1. */
    private long offsetAt(long at) throws IOException {
        if (at == size) {
            return endOffset;
        }
        return scanner.open(at, size).next() ? scanner.batch().baseOffset() : -1;
    }

    /** A damaged length may exceed the heap, so the checksum of a large batch is computed before it is loaded. */
    private @Nullable BatchView readIfValid() throws IOException {
        scanner.open(position, size).next();
        int bytes = scanner.batch().sizeBytes();
        if (bytes > CHUNK_BYTES && !hasValidChecksum(bytes)) {
            return null;
        }
        ByteBuffer copy = ByteBuffer.allocate(bytes).put(scanner.whole().slice());
        BatchView batch = new BatchView().wrap(copy.flip(), 0);
        return batch.isValid() ? batch : null;
    }

    private boolean hasValidChecksum(int bytes) throws IOException {
        var check = new SliceCheck(Digests.NONE);
        ByteBuffer part = ByteBuffer.allocate(CHUNK_BYTES);
        do {
            file.readFully(position + check.bytes(), part.clear().limit(Math.min(CHUNK_BYTES, bytes - check.bytes())));
        } while (check.add(part.flip()) && check.bytes() < bytes);
        return check.validBytes() == bytes;
    }

    /** Returns whether the last call of {@link #next} has passed bytes that are no sound batch. */
    boolean hasSkipped() {
        return hasSkipped;
    }

    /** Returns the lowest offset from which only compaction has removed records before the current batch. */
    long gapStart() {
        return gapStart;
    }

    String path() {
        return path;
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
