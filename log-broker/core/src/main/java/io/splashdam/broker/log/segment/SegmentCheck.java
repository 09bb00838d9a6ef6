package io.splashdam.broker.log.segment;

import io.splashdam.broker.log.disk.CorruptLogException;
import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Compares a whole segment with its checksums and its digest, one part at a time. It loads no indexes. A rolled segment
 * is read past the page cache if possible, which tests the disk itself and evicts nothing. Used by one thread.
 */
public final class SegmentCheck {
    /** The size of a part. */
    public static final int PART_BYTES = 1 << 20;

    private final Disk disk;
    private final Segment segment;
    private final boolean isActive;
    private final int limit;
    private final int expectedDigest;
    private final SliceCheck check = new SliceCheck(Digests.NONE);

    /** The name under which the file was last read. The cleaner may give it to another file meanwhile. */
    private String path = "";

    /** Prepares the check of a segment of a log that ends at {@code end}. */
    public SegmentCheck(Disk disk, Segment segment, LogEnd end) {
        this.disk = disk;
        this.segment = segment;
        isActive = segment == end.segment();
        limit = LogReader.limitOf(segment, end);
        expectedDigest = isActive ? end.digest() : segment.digest();
    }

    /** Returns a buffer for {@link #step}. */
    public static ByteBuffer newBuffer() {
        return ByteBuffer.allocateDirect(PART_BYTES + Disk.BLOCK_BYTES).alignedSlice(Disk.BLOCK_BYTES);
    }

    /** Returns the segment that is checked. */
    public Segment segment() {
        return segment;
    }

    /** Returns whether the whole segment has been found intact. */
    public boolean isDone() {
        return check.bytes() == limit;
    }

    /**
     * Checks the next part, and returns its size.
     *
     * @throws CorruptLogException if the segment is damaged
     */
    public int step(ByteBuffer buffer) throws IOException {
        int from = check.bytes();
        int skipped = from % Disk.BLOCK_BYTES;
        path = segment.file().path();
        read(from - skipped, buffer.clear().limit(PART_BYTES));
        int bytes = Math.max(0, Math.min(buffer.position() - skipped, limit - from));
        if (!check.add(buffer.slice(skipped, bytes)) || (isDone() && check.validBytes() != limit)) {
            throw damage(check.validBytes(), "a batch is incomplete or has a wrong checksum");
        }
        if (isDone() && check.digest() != expectedDigest) {
            throw damage(0, "a batch has a damaged header");
        }
        return check.bytes() - from;
    }

    private void read(long position, ByteBuffer into) throws IOException {
        if (!disk.exists(path)) {
            throw damage(0, "the file is missing");
        }
        try (DiskFile direct = isActive ? null : disk.openDirect(path)) {
            if (direct != null) {
                direct.read(position, into);
                return;
            }
        }
        DiskFile file = segment.file().pin();
        try {
            file.readFully(position, into);
        } finally {
            segment.file().unpin();
        }
    }

    private CorruptLogException damage(int position, String what) {
        return new CorruptLogException(path, position, segment.baseOffset(), what);
    }
}
