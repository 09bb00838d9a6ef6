package io.splashdam.server.net;

import io.netty.buffer.ByteBuf;
import io.netty.channel.DefaultFileRegion;
import java.io.EOFException;
import java.io.IOException;
import java.nio.channels.FileChannel;

/**
 * A part of a segment that the kernel sends directly from the file. Runs a callback when it has been sent or dropped,
 * and leaves the file open.
 */
final class SegmentRegion extends DefaultFileRegion {
    private final FileChannel file;
    private final Runnable release;

    SegmentRegion(FileChannel file, long position, long bytes, Runnable release) {
        super(file, position, bytes);
        this.file = file;
        this.release = release;
    }

    /** Fills a buffer with the bytes that follow the first {@code skippedBytes}, for a connection that encrypts them. */
    void readInto(ByteBuf target, long skippedBytes) throws IOException {
        while (target.isWritable()) {
            if (target.writeBytes(file, position() + skippedBytes + target.writerIndex(), target.writableBytes()) < 0) {
                throw new EOFException("the segment was truncated while it was sent");
            }
        }
    }

    /** Runs the callback. Netty's implementation would close the file, which other readers of the segment still use. */
    @Override
    protected void deallocate() {
        release.run();
    }
}
