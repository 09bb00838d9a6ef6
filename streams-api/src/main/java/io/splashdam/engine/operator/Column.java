package io.splashdam.engine.operator;

import io.splashdam.engine.serde.Codec;
import io.splashdam.state.ByteSink;
import io.splashdam.state.KeyValueStore;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Holds the keys or the values of a {@link RecordBatch}. Each is a slice of bytes, or null.
 *
 * <p>Owned by one thread. All slices lie in one array, which the column either owns ({@link #addBytes}) or borrows
 * ({@link #borrow}).
 */
public final class Column {
    private static final int NULL = -1;

    private final ByteSink own = new ByteSink(0);
    private int[] at = {};
    private int[] length = {};
    private int count;
    private byte @Nullable [] borrowed;

    Column() {}

    void clear() {
        count = 0;
        borrowed = null;
        own.clear();
    }

    /** Sets the array in which the slices lie. Must be called while the column has no slices. */
    public void borrow(byte[] bytes) {
        borrowed = bytes;
    }

    /** Adds a row that is null. */
    public void addNull() {
        addSlice(0, NULL);
    }

    /** Adds a slice of the borrowed bytes. */
    public void addSlice(int sliceAt, int sliceLength) {
        if (count == length.length) {
            at = Arrays.copyOf(at, 2 * count + 1);
            length = Arrays.copyOf(length, 2 * count + 1);
        }
        at[count] = sliceAt;
        length[count++] = sliceLength;
    }

    /** Adds a row and copies its bytes into the column's own array. The row is null if the length is negative. */
    public void addBytes(byte[] from, int fromAt, int fromLength) {
        addSlice(own.size(), fromLength);
        if (fromLength > 0) {
            own.write(from, fromAt, fromLength);
        }
    }

    /** Adds a copy of the bytes of a field. */
    void add(Field serialized) {
        addBytes(serialized.bytes(), serialized.at(), serialized.length());
    }

    /** Replaces the rows by those of another column. Their bytes are copied in one piece. */
    void copyFrom(Column from) {
        clear();
        count = from.count;
        if (at.length < count) {
            at = new int[count];
            length = new int[count];
        }
        System.arraycopy(from.length, 0, length, 0, count);
        int first = Integer.MAX_VALUE;
        int end = 0;
        for (int row = 0; row < count; row++) {
            if (length[row] > 0) {
                first = Math.min(first, from.at[row]);
                end = Math.max(end, from.at[row] + length[row]);
            }
        }
        first = Math.min(first, end);
        own.write(from.bytes(), first, end - first);
        for (int row = 0; row < count; row++) {
            at[row] = length[row] > 0 ? from.at[row] - first : 0;
        }
    }

    /** Makes a reusable field refer to a row. */
    public Field wrap(int row, Codec<?> codec, Field reusable) {
        return reusable.wrap(bytes(), at[row], length[row], codec);
    }

    /** Returns true if the row is null. */
    public boolean isNull(int row) {
        return length[row] < 0;
    }

    /** Returns the array in which the slices lie. */
    public byte[] bytes() {
        return borrowed != null ? borrowed : own.array();
    }

    /** Returns the position of a row's slice in {@link #bytes}. */
    public int at(int row) {
        return at[row];
    }

    /** Returns the length of a row's slice in bytes. Negative if the row is null. */
    public int length(int row) {
        return length[row];
    }

    /** Returns a copy of a row's bytes, or null if the row is null. */
    public byte @Nullable [] copyOfBytes(int row) {
        return isNull(row) ? null : Arrays.copyOfRange(bytes(), at[row], at[row] + length[row]);
    }

    int sizeBytes() {
        return borrowed != null ? borrowed.length : own.size();
    }

    /** Loads the entries of a store whose keys are the rows from {@code from} to {@code to} (exclusive). */
    void readAhead(KeyValueStore store, int from, int to) {
        int[] starts = new int[to - from];
        int[] lengths = new int[to - from];
        int keys = 0;
        for (int row = from; row < to; row++) {
            if (length[row] >= 0) {
                starts[keys] = at[row];
                lengths[keys++] = length[row];
            }
        }
        store.slots(bytes(), starts, lengths, keys, new int[keys]);
        store.load();
    }
}
