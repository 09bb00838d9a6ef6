package io.splashdam.server.net;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Splits the bytes received from one connection into frames.
 *
 * <p>A frame that was received completely in one chunk is a slice of the chunk. It is copied if the slice would keep a
 * much larger chunk in memory. The rest of an incomplete frame is received directly into a buffer of its own. That
 * buffer grows with the bytes that arrive, not with the length that the client announces.
 *
 * <p>Owned by the event loop of its connection.
 */
final class FrameAssembler {
    /**
     * Initial buffer size for larger frames. Large enough for the largest batch that Kafka's producers send by default.
     */
    static final int FIRST_CAPACITY_BYTES = 2 << 20;

    /** A frame smaller than the chunk's capacity divided by this is copied out of the chunk. */
    private static final int COPY_BELOW = 4;

    private static final int LENGTH_BYTES = 4;

    private final int maxFrameBytes;

    /** The share of the connection's client. It changes only at the login, between two frames. */
    private final Supplier<ClientShare> share;

    private long frameCount;

    /** Received bytes that do not belong to {@link #frame} yet. */
    private @Nullable ByteBuf chunk;

    /** The length prefix of the current frame, complete when {@link #lengthBytes} is 4. */
    private int length;

    private int lengthBytes;

    /** The current frame, if it was not received completely in one chunk. */
    private @Nullable ByteBuf frame;

    /** Bytes of the current frame that are reserved in the budget. */
    private int reservedBytes;

    /** The part of {@link #frame} that the socket is writing into, or null. */
    private @Nullable ByteBuf direct;

    /** Number of bytes that the budget has refused, or 0. */
    private int missingBudgetBytes;

    /** Whether the current frame holds memory and waits for more. */
    private boolean isStalled;

    private @Nullable String violation;

    private @Nullable LengthCheck lengthCheck;

    /** Decides about a frame before memory is allocated for it. */
    interface LengthCheck {
        /** Returns why a frame of this size is not accepted, or null if it is. */
        @Nullable
        String refusal(int frameBytes);
    }

    FrameAssembler(int maxFrameBytes, Supplier<ClientShare> share) {
        this.maxFrameBytes = maxFrameBytes;
        this.share = share;
    }

    /** Sets or removes an additional check of the following frames. */
    void checkLengths(@Nullable LengthCheck check) {
        lengthCheck = check;
    }

    /** Returns the buffer to receive into: the missing part of the current frame, or a new chunk. */
    ByteBuf receiveBuffer(ByteBufAllocator allocator, int chunkBytes) {
        ByteBuf target = frame;
        if (target == null || chunk != null || target.writerIndex() == target.capacity()) {
            return newChunk(allocator, chunkBytes);
        }
        int missing = Math.min(target.capacity(), length) - target.writerIndex();
        ByteBuf rest = target.retainedSlice(target.writerIndex(), missing).clear();
        direct = rest;
        return rest;
    }

    ByteBuf newChunk(ByteBufAllocator allocator, int chunkBytes) {
        return allocator.directBuffer(share.get().mayReadAhead() ? chunkBytes : ReceiveBuffers.MIN_CHUNK_BYTES);
    }

    /** Accepts received bytes and takes ownership of their buffer. */
    // Compares instances, because equals() would compare the bytes.
    @SuppressWarnings("ReferenceEquality")
    void received(ByteBuf bytes) {
        ByteBuf target = frame;
        if (bytes == direct && target != null) {
            direct = null;
            target.writerIndex(target.writerIndex() + bytes.readableBytes());
            bytes.release();
            return;
        }
        direct = null;
        ByteBuf before = chunk;
        chunk = before == null ? bytes : joined(before, bytes);
    }

    /**
     * Returns the next complete frame, or null if there is none. Its {@link ByteBuf#readableBytes} stay reserved in the
     * budget. After null, {@link #violation} and {@link #missingBudgetBytes} tell whether more bytes would help.
     */
    @Nullable
    ByteBuf next() {
        missingBudgetBytes = 0;
        if (violation != null || (frame == null && !hasLength())) {
            return null;
        }
        if (frame == null) {
            ByteBuf source = chunk;
            if (source != null && source.readableBytes() >= length) {
                return reserve(length) ? finishFrame(extractFrame(source)) : null;
            }
            int capacity = Math.min(length, FIRST_CAPACITY_BYTES);
            if (!reserve(capacity)) {
                return null;
            }
            frame = Buffers.pool().directBuffer(capacity, length);
        }
        return fillFrame();
    }

    /** Takes back the frame that {@link #next} has just returned, with its reservation, to return it again. */
    void putBack(ByteBuf whole) {
        frame = whole.readerIndex(0);
        length = whole.writerIndex();
        reservedBytes = length;
    }

    /** Returns why no further frame can come from this connection, or null. */
    @Nullable
    String violation() {
        return violation;
    }

    /** Returns how many bytes the budget refused in the last call of {@link #next}, or 0. */
    int missingBudgetBytes() {
        return missingBudgetBytes;
    }

    /** Returns whether a frame was received in part. */
    boolean isInsideFrame() {
        return frame != null || lengthBytes > 0;
    }

    /** Returns whether {@link #next} has any bytes to work on. */
    boolean hasInput() {
        return chunk != null || isInsideFrame();
    }

    /** Returns whether {@link #next} may return a frame even if nothing more is received. */
    boolean hasUnprocessedBytes() {
        return chunk != null || (frame != null && frame.writerIndex() == length);
    }

    /** Returns whether memory is reserved for an incomplete frame. */
    boolean holdsMemory() {
        return frame != null;
    }

    /** Returns the size of the received bytes for which no memory is reserved. */
    int readAheadBytes() {
        return chunk == null ? 0 : chunk.capacity();
    }

    long frameCount() {
        return frameCount;
    }

    void close() {
        violation = "closed";
        setStalled(false);
        dropChunk();
        ByteBuf partial = frame;
        frame = null;
        if (partial != null) {
            partial.release();
            share.get().requests().release(reservedBytes);
            reservedBytes = 0;
        }
    }

    private boolean hasLength() {
        ByteBuf source = chunk;
        while (source != null && lengthBytes < LENGTH_BYTES && source.isReadable()) {
            length = length << Byte.SIZE | source.readUnsignedByte();
            lengthBytes++;
        }
        if (lengthBytes < LENGTH_BYTES) {
            dropChunk();
            return false;
        }
        if (length < 0 || length > maxFrameBytes) {
            violation = "the request's length of " + length + " bytes is not between 0 and " + maxFrameBytes
                    + " (socket.request.max.bytes)";
            return false;
        }
        violation = lengthCheck == null ? null : lengthCheck.refusal(length);
        return violation == null;
    }

    private ByteBuf extractFrame(ByteBuf source) {
        if (length >= source.capacity() / COPY_BELOW) {
            return source.readRetainedSlice(length);
        }
        ByteBuf copy = Buffers.pool().directBuffer(Math.max(1, length));
        return copy.writeBytes(source, length);
    }

    private @Nullable ByteBuf fillFrame() {
        while (true) {
            ByteBuf target = frame;
            if (target == null) {
                throw new IllegalStateException("Expected a frame to fill, but there is none");
            }
            ByteBuf source = chunk;
            if (source != null) {
                target.writeBytes(source, Math.min(source.readableBytes(), target.writableBytes()));
            }
            if (target.writerIndex() == length) {
                frame = null;
                return finishFrame(target);
            }
            if (target.isWritable()) {
                dropChunk();
                return null;
            }
            // The last step is large, because the old buffer is needed for a moment too and is not reserved.
            int more = target.capacity() >= length / 8 ? length - target.capacity() : target.capacity();
            if (!reserveMore(more)) {
                return null;
            }
            target.capacity(target.capacity() + more);
        }
    }

    private ByteBuf finishFrame(ByteBuf whole) {
        frameCount++;
        length = 0;
        lengthBytes = 0;
        reservedBytes = 0;
        ByteBuf source = chunk;
        if (source != null && !source.isReadable()) {
            dropChunk();
        }
        return whole;
    }

    private boolean reserve(int bytes) {
        if (!share.get().requests().tryReserve(bytes)) {
            missingBudgetBytes = Math.max(1, bytes);
            return false;
        }
        reservedBytes += bytes;
        return true;
    }

    /** Waits for memory only while others may release it. */
    private boolean reserveMore(int bytes) {
        setStalled(false);
        if (reserve(bytes)) {
            return true;
        }
        setStalled(true);
        MemoryBudget.Account budget = share.get().requests();
        if (!budget.isDeadlocked()) {
            return false;
        }
        boolean isReserved = budget.tryOverdraw(bytes);
        setStalled(false);
        missingBudgetBytes = 0;
        if (isReserved) {
            reservedBytes += bytes;
        } else {
            violation = "its request of " + length + " bytes and other large ones wait for each other's memory;"
                    + " raise queued.max.request.bytes";
        }
        return isReserved;
    }

    private void setStalled(boolean isNowStalled) {
        if (isStalled != isNowStalled) {
            isStalled = isNowStalled;
            share.get().requests().addStalled(isStalled ? reservedBytes : -reservedBytes);
        }
    }

    boolean isStalled() {
        return isStalled;
    }

    private void dropChunk() {
        ByteBuf done = chunk;
        chunk = null;
        if (done != null) {
            done.release();
        }
    }

    /**
     * Appends bytes that have arrived after reading had stopped. A new chunk has a quarter to spare, because thousands of
     * reads can follow a reset. The old chunk cannot grow, because frames may be slices of it.
     */
    private static ByteBuf joined(ByteBuf before, ByteBuf bytes) {
        ByteBuf both = before;
        if (before.writableBytes() < bytes.readableBytes()) {
            int neededBytes = before.readableBytes() + bytes.readableBytes();
            both = Buffers.pool().directBuffer(neededBytes + neededBytes / 4).writeBytes(before);
            before.release();
        }
        both.writeBytes(bytes);
        bytes.release();
        return both;
    }
}
