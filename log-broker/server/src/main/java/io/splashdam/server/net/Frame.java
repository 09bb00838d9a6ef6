package io.splashdam.server.net;

import io.netty.buffer.ByteBuf;

/**
 * Holds the bytes of one request, without the length prefix. Reference counted: each holder calls {@link #release}
 * once, and {@link #retain} adds a holder. Thread-safe.
 */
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

    /** Adds a reference, which must be released by a further call of {@link #release}. */
    public void retain() {
        bytes.retain();
    }

    /** Releases one reference. The last one returns the buffer to the pool. */
    public void release() {
        bytes.release();
    }
}
