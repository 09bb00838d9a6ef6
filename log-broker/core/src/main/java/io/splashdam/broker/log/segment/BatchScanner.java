package io.splashdam.broker.log.segment;

import io.splashdam.broker.log.disk.DiskFile;
import io.splashdam.broker.record.BatchView;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Reads the batches of a file one after the other. Reads little more than their headers, and does not notice damage
 * as {@link CheckedScanner} does. Used by one thread at a time.
 *
 * <pre>
 *  scanner.open(position, limit);
 *  while (scanner.next()) {
 *      scanner.batch() …
 *  }
 *  // scanner.position() is now the end of the last valid batch
 * </pre>
 */
public final class BatchScanner {
    static final int CHUNK_BYTES = 16 * 1024;

    private final ByteBuffer chunk;
    private final BatchView view = new BatchView();
    private final DiskFile file;
    private long chunkPosition;
    private long position;
    private long nextPosition;
    private long limit;

    /** Creates a scanner with a read buffer of the default size. */
    public BatchScanner(DiskFile file) {
        this(file, CHUNK_BYTES);
    }

    /** Creates a scanner whose read buffer has {@code chunkBytes}, but at least the size of a batch header. */
    public BatchScanner(DiskFile file, int chunkBytes) {
        this.file = file;
        this.chunk = ByteBuffer.allocate(Math.max(chunkBytes, BatchView.HEADER_BYTES))
                .limit(0);
    }

    /** Restarts the scan for the byte range from {@code newPosition} to {@code newLimit}, and returns this scanner. */
    public BatchScanner open(long newPosition, long newLimit) {
        position = newPosition;
        nextPosition = newPosition;
        limit = newLimit;
        return this;
    }

    /** Moves to the next batch. Returns false if no whole batch with a plausible header follows. */
    public boolean next() throws IOException {
        position = nextPosition;
        if (limit - position < BatchView.HEADER_BYTES || !hasInChunk(BatchView.HEADER_BYTES) && !fill()) {
            return false;
        }
        view.wrap(chunk, (int) (position - chunkPosition));
        int bytes = view.sizeBytes();
        if (bytes < BatchView.HEADER_BYTES
                || bytes > limit - position
                || view.magic() != BatchView.MAGIC
                || view.lastOffsetDelta() < 0) {
            return false;
        }
        nextPosition = position + bytes;
        return true;
    }

    /**
     * Returns {@code digest} with the batches from position {@code from} to {@code to} added. Afterwards {@link #position}
     * is below {@code to} if they are not all plausible.
     */
    public int digest(int digest, int from, int to) throws IOException {
        int sum = digest;
        open(from, to);
        while (next()) {
            sum = Digests.add(sum, view);
        }
        return sum;
    }

    /** Returns whether at most an incomplete batch follows a position, as when a process is killed during a write. */
    public boolean isAtTornEnd(long at) throws IOException {
        open(at, limit);
        return !next() && (limit - at < BatchView.HEADER_BYTES || view.sizeBytes() > limit - at);
    }

    private boolean hasInChunk(int bytes) {
        return position >= chunkPosition && position + bytes <= chunkPosition + chunk.limit();
    }

    private boolean fill() throws IOException {
        chunk.clear().limit((int) Math.min(chunk.capacity(), limit - position));
        file.readFully(position, chunk);
        chunk.flip();
        chunkPosition = position;
        return chunk.limit() >= BatchView.HEADER_BYTES;
    }

    /** Returns the header of the current batch. Valid until the next call of {@link #next}. */
    public BatchView batch() {
        return view;
    }

    /** Returns the position of the current batch, or the position where {@link #next} found none. */
    public long position() {
        return position;
    }

    /** Returns the byte position after the current batch. */
    public long nextPosition() {
        return nextPosition;
    }

    /** Returns the whole current batch. Valid until the next call of {@link #next}. */
    public BatchView whole() throws IOException {
        int bytes = view.sizeBytes();
        if (hasInChunk(bytes)) {
            return view;
        }
        ByteBuffer copy = ByteBuffer.allocate(bytes);
        file.readFully(position, copy);
        return new BatchView().wrap(copy.flip(), 0);
    }
}
