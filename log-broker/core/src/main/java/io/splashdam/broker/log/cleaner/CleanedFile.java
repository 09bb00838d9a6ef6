package io.splashdam.broker.log.cleaner;

import io.splashdam.broker.log.LogServices;
import io.splashdam.broker.log.PartitionLog;
import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.DiskFile;
import io.splashdam.broker.log.disk.LogFiles;
import io.splashdam.broker.log.segment.Segment;
import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.record.EndTransactionMarker;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Set;

/**
 * The file to which the cleaner writes a new segment. It has a temporary name until it replaces the old segments. Owned
 * by the cleaner thread.
 */
final class CleanedFile {
    private final Disk disk;
    private final String path;
    private final DiskFile file;
    private final Segment segment;
    private final int indexIntervalBytes;
    private final BatchView view = new BatchView();
    private final ByteBuffer buffer;
    private final Set<Long> abortMarkers = new HashSet<>();
    private long position;
    private boolean isClosed;

    /**
     * Creates the file.
     *
     * @param first the oldest segment that is being cleaned
     * @param last the newest one
     */
    CleanedFile(LogServices services, PartitionLog log, Segment first, Segment last, int bufferBytes)
            throws IOException {
        this.disk = services.disk();
        this.path = first.stem() + LogFiles.LOG + LogFiles.CLEANED;
        this.segment = Segment.cleaned(services.files(), log.directory(), first.baseOffset(), last.createdMs());
        this.indexIntervalBytes = log.config().indexIntervalBytes();
        this.buffer = ByteBuffer.allocate(bufferBytes);
        // Deletes the file of a cleaning that was interrupted.
        disk.delete(path);
        this.file = disk.open(path);
    }

    /** Appends the batch that begins at {@code position} of {@code bytes}. */
    void append(ByteBuffer bytes, int position) throws IOException {
        view.wrap(bytes, position);
        int size = view.sizeBytes();
        if ((long) segment.sizeBytes() + size > Integer.MAX_VALUE) {
            throw new IOException("A compacted segment would be larger than 2 GiB: " + path
                    + ". Set segment.bytes of the topic to a smaller value.");
        }
        segment.indexCleaned(view, indexIntervalBytes);
        EndTransactionMarker marker = EndTransactionMarker.of(view);
        if (marker != null && !marker.isCommit()) {
            abortMarkers.add(view.lastOffset());
        }
        if (size > buffer.remaining()) {
            flush();
        }
        ByteBuffer batch = bytes.duplicate().limit(position + size).position(position);
        if (size > buffer.remaining()) {
            write(batch);
        } else {
            buffer.put(batch);
        }
    }

    private void flush() throws IOException {
        write(buffer.flip());
        buffer.clear();
    }

    private void write(ByteBuffer bytes) throws IOException {
        int count = bytes.remaining();
        file.write(position, bytes);
        position += count;
    }

    int sizeBytes() {
        return segment.sizeBytes();
    }

    /** Returns the offsets of the abort markers in the file. */
    Set<Long> abortMarkers() {
        return abortMarkers;
    }

    /** Writes and forces the remaining batches. The file name is not forced. */
    Segment finish() throws IOException {
        flush();
        segment.finishCleaned();
        file.force();
        close();
        return segment;
    }

    /** Deletes the file. */
    void discard() throws IOException {
        close();
        disk.delete(path);
    }

    private void close() throws IOException {
        if (!isClosed) {
            isClosed = true;
            file.close();
        }
    }
}
