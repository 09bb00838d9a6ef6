package io.splashdam.broker.log.journal;

import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes the entries of the journal. For a file that bypasses the page cache, it copies an entry to aligned memory and
 * fills the last block with zeros. Owned by the flush thread.
 */
final class EntryWriter {
    /** A larger entry takes several writes. */
    static final int BUFFER_BYTES = 1 << 20;

    private static final byte[] ZEROS = new byte[Disk.BLOCK_BYTES];

    private @Nullable ByteBuffer aligned;

    /** Returns the space that an entry takes in a file, which is the distance to the next entry. */
    static int paddedBytes(DiskFile file, int entryBytes) {
        int alignment = file.isDirect() ? Disk.BLOCK_BYTES : Journal.ALIGNMENT_BYTES;
        return (entryBytes + alignment - 1) / alignment * alignment;
    }

    /** Writes the remaining bytes of the buffers, and may advance their positions. */
    void write(DiskFile file, int position, List<ByteBuffer> entry) throws IOException {
        if (!file.isDirect()) {
            file.write(position, entry.toArray(new ByteBuffer[0]), entry.size());
            return;
        }
        ByteBuffer buffer = emptyBuffer();
        int at = position;
        for (ByteBuffer part : entry) {
            for (int from = part.position(); from < part.limit(); ) {
                if (!buffer.hasRemaining()) {
                    file.write(at, buffer.flip());
                    at += BUFFER_BYTES;
                    buffer = emptyBuffer();
                }
                int bytes = Math.min(part.limit() - from, buffer.remaining());
                buffer.put(buffer.position(), part, from, bytes).position(buffer.position() + bytes);
                from += bytes;
            }
        }
        buffer.put(ZEROS, 0, paddedBytes(file, buffer.position()) - buffer.position());
        file.write(at, buffer.flip());
    }

    private ByteBuffer emptyBuffer() {
        if (aligned == null) {
            aligned = ByteBuffer.allocateDirect(BUFFER_BYTES + Disk.BLOCK_BYTES).alignedSlice(Disk.BLOCK_BYTES);
        }
        return aligned.clear().limit(BUFFER_BYTES);
    }
}
