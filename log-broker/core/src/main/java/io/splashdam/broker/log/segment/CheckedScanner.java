package io.splashdam.broker.log.segment;

import io.splashdam.broker.log.disk.CorruptLogException;
import io.splashdam.broker.record.BatchView;
import java.io.IOException;

/**
 * Reads the batches of a segment one after the other, and returns only what was written. The batches between two
 * entries of the offset index are a block. Before the first of them is returned, their headers are compared with the
 * digest at the end of the block.
 *
 * <p>Keeps the file open until it is closed. Used by one thread at a time.
 */
public final class CheckedScanner implements AutoCloseable {
    private static final int NO_BLOCK = -2;

    private final Segment segment;
    private final Indexes indexes;
    private final OffsetIndex entries;
    private final int limit;
    private final int digestAtLimit;
    private final BatchScanner scanner;

    /** The index entry at which the current block begins, or -1 for the first block. */
    private int block;

    private int blockEnd;
    private int checkedBlock = NO_BLOCK;
    private int digest;
    private int nextDigest;

    /** Opens a segment of a log that ends at {@code end}. Its {@link LogReader#limitOf limit} must not be 0. */
    public CheckedScanner(Segment segment, LogEnd end, int chunkBytes) throws IOException {
        this.segment = segment;
        limit = LogReader.limitOf(segment, end);
        digestAtLimit = segment == end.segment() ? end.digest() : segment.digest();
        indexes = segment.indexes();
        entries = indexes.offsets;
        scanner = new BatchScanner(segment.file().pin(), Math.min(chunkBytes, limit));
        startAt(-1);
    }

    /** Opens a segment for a long scan. */
    public CheckedScanner(Segment segment, LogEnd end) throws IOException {
        this(segment, end, BatchScanner.CHUNK_BYTES);
    }

    /** Continues at or before the batch that contains {@code offset}. */
    public CheckedScanner nearOffset(long offset) {
        long relative = Math.max(-1, Math.min(offset - segment.baseOffset(), Integer.MAX_VALUE));
        return nearPosition(entries.floorByOffset((int) relative));
    }

    /** Continues at or before the first record whose timestamp is at least {@code timestampMs}. */
    CheckedScanner nearTime(long timestampMs) {
        return nearPosition(entries.floorByOffset(indexes.times.floor(timestampMs)));
    }

    /** Continues at a batch that begins at or before {@code position}. */
    CheckedScanner nearPosition(int position) {
        startAt(entries.entryAt(Math.min(position, limit - 1)));
        return this;
    }

    private void startAt(int entry) {
        block = entry - 1;
        blockEnd = entry < 0 ? 0 : entries.position(entry);
        nextDigest = entry < 0 ? Digests.NONE : entries.digest(entry);
        scanner.open(blockEnd, limit);
    }

    /**
     * Moves to the next batch. Returns false at the end.
     *
     * @throws CorruptLogException if a header in its block is damaged
     */
    public boolean next() throws IOException {
        if (scanner.nextPosition() == blockEnd && blockEnd < limit) {
            enterNextBlock();
        }
        digest = nextDigest;
        if (scanner.next()) {
            nextDigest = Digests.add(digest, scanner.batch());
            return true;
        }
        if (scanner.position() < limit) {
            throw damagedBlock(position());
        }
        return false;
    }

    private void enterNextBlock() throws IOException {
        int start = blockEnd;
        block++;
        boolean isLast = block + 1 >= entries.count() || entries.position(block + 1) >= limit;
        blockEnd = isLast ? limit : entries.position(block + 1);
        if (block != checkedBlock) {
            int found = scanner.digest(nextDigest, start, blockEnd);
            if (scanner.position() != blockEnd || found != (isLast ? digestAtLimit : entries.digest(block + 1))) {
                throw damagedBlock(start);
            }
            checkedBlock = block;
            scanner.open(start, limit);
        }
    }

    /** The offset is in the previous block, so that a truncation to it need not read this one. */
    private CorruptLogException damagedBlock(int position) {
        long offset = segment.baseOffset() + (block < 1 ? 0 : entries.relativeOffset(block - 1));
        return new CorruptLogException(
                segment.toString(),
                position,
                offset,
                "a batch before position " + blockEnd + " is missing or has a damaged header");
    }

    /** Returns the header of the current batch. Valid until the next call of {@link #next}. */
    public BatchView batch() {
        return scanner.batch();
    }

    /**
     * Returns the whole current batch. Valid until the next call of {@link #next}.
     *
     * @throws CorruptLogException if its checksum does not match
     */
    public BatchView whole() throws IOException {
        BatchView whole = scanner.whole();
        if (!whole.isValid() || Digests.add(digest, whole) != nextDigest) {
            throw new CorruptLogException(
                    segment.toString(),
                    position(),
                    batch().baseOffset(),
                    "the checksum of the " + batch() + " is wrong");
        }
        return whole;
    }

    /** Returns the position of the current batch, or the end if there is none. */
    public int position() {
        return (int) scanner.position();
    }

    /** Returns the position after the current batch. */
    int nextPosition() {
        return (int) scanner.nextPosition();
    }

    /** Returns the digest at {@link #position}. */
    int digest() {
        return digest;
    }

    @Override
    public void close() {
        segment.file().unpin();
    }
}
