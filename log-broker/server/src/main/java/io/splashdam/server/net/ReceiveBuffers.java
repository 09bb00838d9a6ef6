package io.splashdam.server.net;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.DefaultMaxMessagesRecvByteBufAllocator;
import io.netty.channel.RecvByteBufAllocator;

/**
 * Allocates the buffers that Netty receives into. The buffer is either the rest of the assembler's current frame or a
 * new chunk. The chunk size doubles when a read fills the chunk, and halves after a number of small reads.
 *
 * <p>There is one for each connection, owned by its event loop.
 */
final class ReceiveBuffers extends DefaultMaxMessagesRecvByteBufAllocator {
    static final int MIN_CHUNK_BYTES = 1 << 10;
    static final int MAX_CHUNK_BYTES = 64 << 10;
    private static final int SHRINK_AFTER_READS = 16;

    private final FrameAssembler assembler;

    /** Only bytes that are not encrypted can be received directly into their frame. */
    private final boolean isEncrypted;

    ReceiveBuffers(FrameAssembler assembler, boolean isEncrypted) {
        this.isEncrypted = isEncrypted;
        this.assembler = assembler;
    }

    @Override
    // Netty's own subclasses override this method too.
    @SuppressWarnings("deprecation")
    public RecvByteBufAllocator.Handle newHandle() {
        return new Handle();
    }

    private final class Handle extends MaxMessageHandle {
        private int chunkBytes = 4 << 10;
        private int sparseReads;

        @Override
        public ByteBuf allocate(ByteBufAllocator allocator) {
            return isEncrypted
                    ? assembler.newChunk(allocator, chunkBytes)
                    : assembler.receiveBuffer(allocator, chunkBytes);
        }

        @Override
        public int guess() {
            return chunkBytes;
        }

        @Override
        public void lastBytesRead(int bytes) {
            if (bytes >= chunkBytes) {
                chunkBytes = Math.min(MAX_CHUNK_BYTES, chunkBytes * 2);
                sparseReads = 0;
            } else if (bytes > 0 && bytes < chunkBytes / 4 && ++sparseReads >= SHRINK_AFTER_READS) {
                chunkBytes = Math.max(MIN_CHUNK_BYTES, chunkBytes / 2);
                sparseReads = 0;
            }
            super.lastBytesRead(bytes);
        }
    }
}
