package io.splashdam.streams.engine.order;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;

/** Reads what {@link io.splashdam.state.ByteSink#writeVarlong} has written to a part of an array. Owned by one thread. */
final class Varlongs {
    private final byte[] bytes;
    private final int end;
    private int at;

    Varlongs(byte[] bytes, int at, int end) {
        this.bytes = bytes;
        this.at = at;
        this.end = end;
    }

    /** Reads the remaining bytes of a buffer, without changing it. */
    static Varlongs of(ByteBuffer buffer) {
        byte[] copy = new byte[buffer.remaining()];
        buffer.get(buffer.position(), copy);
        return new Varlongs(copy, 0, copy.length);
    }

    boolean hasNext() {
        return at < end;
    }

    /** @throws BufferUnderflowException if the number is incomplete */
    long next() {
        long value = 0;
        for (int index = at, shift = 0; index < end; shift += 7) {
            byte next = bytes[index++];
            value |= (next & 0x7FL) << shift;
            if (next >= 0) {
                at = index;
                return (value >>> 1) ^ -(value & 1);
            }
        }
        throw new BufferUnderflowException();
    }
}
