package io.splashdam.server.peer;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.DecoderException;
import java.nio.ByteBuffer;
import java.util.function.LongSupplier;

/**
 * Collects a large response in one buffer of its exact size. A buffer that grows would need twice the memory, and a
 * follower could not fetch every batch that a leader with the same memory has accepted. Stateless.
 *
 * @param freeBytes returns how much memory outside the heap is left
 */
record LargeFrames(LongSupplier freeBytes) implements ByteToMessageDecoder.Cumulator {
    /** Smaller frames fit into a chunk of the buffer pool. */
    private static final int LARGE_BYTES = 4 << 20;

    /** This much is received first, which tells what a frame is about if there is no memory for it. */
    private static final int HEAD_BYTES = 1 << 20;

    /** Thrown if there is no memory for a frame. */
    static final class TooLarge extends DecoderException {
        private static final long serialVersionUID = 1L;

        private final byte[] head;

        TooLarge(long frameBytes, byte[] head) {
            super("there is no memory for a response of " + frameBytes
                    + " bytes; give this broker as much as the leader,"
                    + " with -Xmx or -XX:MaxDirectMemorySize in SPLASHDAM_JAVA_OPTS");
            this.head = head;
        }

        /** Returns the beginning of the frame, after its length. */
        ByteBuffer head() {
            return ByteBuffer.wrap(head).position(Integer.BYTES);
        }
    }

    @Override
    public ByteBuf cumulate(ByteBufAllocator allocator, ByteBuf received, ByteBuf in) {
        long frameBytes = received.readableBytes() < HEAD_BYTES
                ? 0
                : Integer.BYTES + received.getUnsignedInt(received.readerIndex());
        if (frameBytes <= LARGE_BYTES || frameBytes <= received.capacity() - received.readerIndex()) {
            return ByteToMessageDecoder.MERGE_CUMULATOR.cumulate(allocator, received, in);
        }
        try {
            long bytes = Math.max(frameBytes, (long) received.readableBytes() + in.readableBytes());
            ByteBuf whole =
                    allocate(allocator, bytes, received).writeBytes(received).writeBytes(in);
            received.release();
            return whole;
        } finally {
            in.release();
        }
    }

    /** Checks the free memory first, because the JVM blocks the thread for half a second before it gives up. */
    private ByteBuf allocate(ByteBufAllocator allocator, long bytes, ByteBuf received) {
        try {
            if (bytes <= Math.min(Integer.MAX_VALUE, freeBytes.getAsLong())) {
                return allocator.directBuffer((int) bytes);
            }
        } catch (OutOfMemoryError e) {
            // Memory outside the buffer pool is in use too.
        }
        throw new TooLarge(bytes, ByteBufUtil.getBytes(received, received.readerIndex(), HEAD_BYTES));
    }
}
