package io.splashdam.state.cache;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * Hashes and compares keys that are slices of arrays. Thread-safe.
 *
 * <p>Keys of up to 16 bytes are read as two masked numbers, without a loop whose end the processor would have to
 * predict (KeyBytesBenchmark).
 */
public final class KeyBytes {
    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final int SHORT_BYTES = 2 * Long.BYTES;

    private KeyBytes() {}

    /** Returns the hash of a key. Hashes are not stored, so the function may change. */
    public static int hash(byte[] bytes, int at, int length) {
        long hash = length * 0x9E3779B97F4A7C15L;
        int from = at;
        int left = length;
        for (; left > SHORT_BYTES; from += Long.BYTES, left -= Long.BYTES) {
            hash = mix(hash, (long) LONG.get(bytes, from));
        }
        hash = mix(hash, low(bytes, from, left));
        hash = (hash ^ high(bytes, from, left)) * 0xC4CEB9FE1A85EC53L;
        return (int) (hash ^ hash >>> 32);
    }

    private static long mix(long hash, long word) {
        long mixed = (hash ^ word) * 0xFF51AFD7ED558CCDL;
        return mixed ^ mixed >>> 32;
    }

    /** Returns true if two keys of the same length have the same bytes. */
    public static boolean areEqual(byte[] one, int oneAt, byte[] other, int otherAt, int length) {
        if (length > SHORT_BYTES) {
            return Arrays.equals(one, oneAt, oneAt + length, other, otherAt, otherAt + length);
        }
        long difference = low(one, oneAt, length) ^ low(other, otherAt, length);
        return (difference | (high(one, oneAt, length) ^ high(other, otherAt, length))) == 0;
    }

    private static long low(byte[] bytes, int at, int length) {
        return word(bytes, at, Math.min(length, Long.BYTES));
    }

    private static long high(byte[] bytes, int at, int length) {
        return word(bytes, at + Long.BYTES, Math.max(length - Long.BYTES, 0));
    }

    /** Returns 0 to 8 bytes as a little-endian number. */
    private static long word(byte[] bytes, int at, int count) {
        if (at <= bytes.length - Long.BYTES) {
            // There are two shifts, because a single shift by 64 bits has no effect.
            return (long) LONG.get(bytes, at) & ~(-1L << 4 * count << 4 * count);
        }
        long word = 0;
        for (int i = count - 1; i >= 0; i--) {
            word = word << 8 | (bytes[at + i] & 0xFF);
        }
        return word;
    }
}
