package io.splashdam.state.store;

import io.splashdam.state.ByteSink;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/**
 * Reads the versions of one key that ended within one segment. They are sorted by time and do not overlap.
 *
 * <pre>
 *   from:8  to:8  length:4, -1 for a deletion  value        repeated; an entry with from = to marks a deletion at that time
 * </pre>
 *
 * <p>A reusable cursor, owned by its caller.
 */
final class VersionRow {
    private static final int LENGTH_AT = 2 * Long.BYTES;
    private static final int VALUE_AT = LENGTH_AT + Integer.BYTES;

    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
    private static final VarHandle INT = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);

    private byte[] bytes = {};
    private int begin;
    private int end;
    private int at;

    /** Starts to read a row. The cursor is positioned before the first entry. */
    VersionRow read(byte[] row, int rowAt, int rowLength) {
        bytes = row;
        begin = rowAt;
        end = rowAt + Math.max(0, rowLength);
        at = -1;
        return this;
    }

    boolean next() {
        at = at < 0 ? begin : entryEnd() + begin;
        return at < end;
    }

    long fromMs() {
        return (long) LONG.get(bytes, at);
    }

    long toMs() {
        return (long) LONG.get(bytes, at + Long.BYTES);
    }

    /** Returns the length of the value. It is negative for a deletion. */
    int valueLength() {
        return (int) INT.get(bytes, at + LENGTH_AT);
    }

    int valueAt() {
        return at + VALUE_AT;
    }

    byte[] bytes() {
        return bytes;
    }

    /**
     * Returns the start of the entry relative to the start of the row. After the last entry it is the length of the
     * row.
     */
    int entryAt() {
        return Math.min(at, end) - begin;
    }

    /** Returns the end of the entry relative to the start of the row. */
    int entryEnd() {
        return valueAt() + Math.max(0, valueLength()) - begin;
    }

    /** Moves to the next entry that ends after {@code timeMs}. Returns false if there is none. */
    boolean seekEndAfter(long timeMs) {
        while (next()) {
            if (toMs() > timeMs) {
                return true;
            }
        }
        return false;
    }

    /**
     * Writes an entry.
     *
     * @param length length of the value; negative for a deletion
     */
    static void write(long fromMs, long toMs, byte[] value, int valueAt, int length, ByteSink into) {
        into.writeLong(fromMs);
        into.writeLong(toMs);
        into.writeInt(length);
        if (length > 0) {
            into.write(value, valueAt, length);
        }
    }
}
