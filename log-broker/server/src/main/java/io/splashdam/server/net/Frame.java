package io.splashdam.server.net;

import io.netty.buffer.ByteBuf;

/** Holds the bytes of one request, without the length prefix. Its owner calls {@link #release} once. Thread-safe. */
public final class Frame {
    private final ByteBuf bytes;

    /** Creates a frame that takes over the caller's reference to {@code bytes}. */
    public Frame(ByteBuf bytes) {
        this.bytes = bytes;
    }

    /** Returns the content of the frame. It is valid until the frame is released. */
    public ByteBuf bytes() {
        return bytes;
    }

    /** Returns the number of bytes that have not been read. */
    public int sizeBytes() {
        return bytes.readableBytes();
    }

    /** Releases one reference. The last one returns the buffer to the pool. */
    public void release() {
        bytes.release();
    }
}
