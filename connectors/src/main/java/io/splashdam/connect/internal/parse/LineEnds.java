package io.splashdam.connect.internal.parse;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/** Finds the ends of lines. Pure. */
public final class LineEnds {
    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long ONES = 0x0101010101010101L;
    private static final long HIGH_BITS = 0x8080808080808080L;

    private LineEnds() {}

    /** Returns the index of the next byte from 0 to {@code last}, an ASCII character, or {@code to} if there is none. */
    public static int nextUpTo(char last, byte[] bytes, int from, int to) {
        int at = from;
        for (; at <= to - Long.BYTES; at += Long.BYTES) {
            long word = (long) LONG.get(bytes, at);
            // The subtraction sets the high bit of a byte that is too small. It can also set those of later bytes.
            long found = (word - (last + 1) * ONES) & ~word & HIGH_BITS;
            if (found != 0) {
                return at + Long.numberOfTrailingZeros(found) / Byte.SIZE;
            }
        }
        while (at < to && (bytes[at] & 0xff) > last) {
            at++;
        }
        return at;
    }

    /** Returns the index after the next line feed, or -1 when there is none before {@code to}. */
    public static int next(byte[] bytes, int from, int to) {
        for (int i = nextUpTo('\n', bytes, from, to); i < to; i = nextUpTo('\n', bytes, i + 1, to)) {
            if (bytes[i] == '\n') {
                return i + 1;
            }
        }
        return -1;
    }
}
