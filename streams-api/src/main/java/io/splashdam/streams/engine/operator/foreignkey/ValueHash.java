package io.splashdam.streams.engine.operator.foreignkey;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/**
 * Represents a 128-bit hash by which two versions of a value are compared. It is Murmur3 (x64, 128 bits) of the value's
 * bytes, with the seed that Kafka Streams uses.
 *
 * @param high the first eight bytes in the order in which Kafka Streams writes them
 * @param low the last eight bytes
 */
public record ValueHash(long high, long low) {
    private static final long SEED = 104729;
    private static final long C1 = 0x87c37b91114253d5L;
    private static final long C2 = 0x4cf5ad432745937fL;
    private static final int BLOCK_BYTES = 16;
    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    static ValueHash of(byte[] bytes, int at, int length) {
        long h1 = SEED;
        long h2 = SEED;
        int end = at + length - length % BLOCK_BYTES;
        for (int i = at; i < end; i += BLOCK_BYTES) {
            h1 = (Long.rotateLeft(h1 ^ mixed1((long) LONG.get(bytes, i)), 27) + h2) * 5 + 0x52dce729;
            h2 = (Long.rotateLeft(h2 ^ mixed2((long) LONG.get(bytes, i + 8)), 31) + h1) * 5 + 0x38495ab5;
        }
        int rest = length % BLOCK_BYTES;
        if (rest > 8) {
            h2 ^= mixed2(tail(bytes, end + 8, rest - 8));
        }
        if (rest > 0) {
            h1 ^= mixed1(tail(bytes, end, Math.min(rest, 8)));
        }
        h1 ^= length;
        h2 ^= length;
        h1 += h2;
        h2 += h1;
        h1 = finished(h1);
        h2 = finished(h2);
        h1 += h2;
        return new ValueHash(h1, h2 + h1);
    }

    private static long tail(byte[] bytes, int at, int length) {
        long tail = 0;
        for (int i = length - 1; i >= 0; i--) {
            tail = tail << 8 | bytes[at + i] & 0xffL;
        }
        return tail;
    }

    private static long mixed1(long k) {
        return Long.rotateLeft(k * C1, 31) * C2;
    }

    private static long mixed2(long k) {
        return Long.rotateLeft(k * C2, 33) * C1;
    }

    private static long finished(long h) {
        long mixed = (h ^ h >>> 33) * 0xff51afd7ed558ccdL;
        mixed = (mixed ^ mixed >>> 33) * 0xc4ceb9fe1a85ec53L;
        return mixed ^ mixed >>> 33;
    }
}
