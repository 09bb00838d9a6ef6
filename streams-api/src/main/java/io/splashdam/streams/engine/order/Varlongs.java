package io.splashdam.streams.engine.order;

import java.nio.ByteBuffer;

/** Reads what {@link io.splashdam.state.ByteSink#writeVarlong} has written. */
final class Varlongs {
    private Varlongs() {}

    /** @throws java.nio.BufferUnderflowException if the number is incomplete */
    static long read(ByteBuffer bytes) {
        long value = 0;
        for (int shift = 0; ; shift += 7) {
            byte next = bytes.get();
            value |= (next & 0x7FL) << shift;
            if (next >= 0) {
                return (value >>> 1) ^ -(value & 1);
            }
        }
    }
}
