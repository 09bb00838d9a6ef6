package io.splashdam.broker.log.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import org.jspecify.annotations.Nullable;

/**
 * Represents an open file. One thread writes, any thread may read. These threads must never be interrupted, because
 * that closes the file for all of them.
 */
public interface DiskFile extends AutoCloseable {
    /** Writes the remaining bytes of the first {@code count} buffers. Advances the positions of the buffers. */
    void write(long position, ByteBuffer[] buffers, int count) throws IOException;

    /** Writes the remaining bytes of a buffer. */
    default void write(long position, ByteBuffer bytes) throws IOException {
        write(position, new ByteBuffer[] {bytes}, 1);
    }

    /**
     * Reads at most {@code into.remaining()} bytes. Returns the number of bytes read, or -1 if the position is at or
     * after the end of the file.
     */
    int read(long position, ByteBuffer into) throws IOException;

    /** Reads until the buffer is full or the file ends. Returns the number of bytes read. */
    default int readFully(long position, ByteBuffer into) throws IOException {
        int start = into.position();
        while (into.hasRemaining()) {
            if (read(position + into.position() - start, into) <= 0) {
                break;
            }
        }
        return into.position() - start;
    }

    /**
     * Returns whether the file bypasses the page cache. The position, the size and the memory address of each read and write must
     * then be multiples of {@link Disk#BLOCK_BYTES}. Written bytes still need a {@link #force}.
     */
    default boolean isDirect() {
        return false;
    }

    /** Returns the size of the file. */
    long size() throws IOException;

    /** Removes all bytes from position {@code size} on. */
    void truncate(long size) throws IOException;

    /** Forces the content and size of the file to the disk, but not its name. */
    void force() throws IOException;

    /** Returns the channel for {@code sendfile}, or null if the file is not on a file system. */
    @Nullable
    FileChannel channel();

    @Override
    void close() throws IOException;
}
