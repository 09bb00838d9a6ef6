package io.splashdam.streams.engine.operator;

import io.splashdam.state.ByteSink;
import io.splashdam.state.ObjectSizes;
import io.splashdam.state.store.RawStore;
import io.splashdam.streams.engine.serde.Codec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Holds the keys or the values of a {@link RecordBatch}. Each is a slice of bytes, or null. In an exchange,
 * it may also be an object that its codec {@linkplain Codec#canKeep can keep}.
 *
 * <p>Owned by one thread. All slices of a batch lie in one array, which it either owns ({@link #addBytes}) or
 * {@linkplain RecordBatch#borrow borrows}.
 */
public final class Column {
    private static final int NULL = -1;

    private final RecordBatch batch;
    private int[] at = {};
    private int[] length = {};
    private int count;

    /** Shorter than the column if its last rows have no objects. */
    private final List<@Nullable Object> objects = new ArrayList<>(0);

    /** Null unless the objects are those that this codec has {@linkplain Codec#deserializeAhead deserialized ahead}. */
    private @Nullable Codec<?> aheadCodec;

    Column(RecordBatch batch) {
        this.batch = batch;
    }

    void clear() {
        objects.clear();
        aheadCodec = null;
        count = 0;
    }

    /** Adds a row that is null. */
    public void addNull() {
        addSlice(0, NULL);
    }

    /** Adds rows that are null, until the column has so many. */
    void padTo(int rows) {
        while (count < rows) {
            addNull();
        }
    }

    /** Returns true if the column has this row, and the row has bytes. */
    boolean hasBytes(int row) {
        return row < count && length[row] >= 0;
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

    /** Adds a row and copies its bytes into the batch's own array. The row is null if the length is negative. */
    public void addBytes(byte[] from, int fromAt, int fromLength) {
        ByteSink own = batch.own();
        addSlice(own.size(), fromLength);
        if (fromLength > 0) {
            own.write(from, fromAt, fromLength);
        }
    }

    /** Adds a copy of the bytes of a field, or its object. */
    void add(Field serialized) {
        addBytes(serialized.bytes(), serialized.at(), serialized.length());
        setLastObject(serialized.object());
    }

    /** Adds a copy of a row of another column. */
    void add(Column from, int row) {
        addBytes(from.bytes(), from.at[row], from.length[row]);
        setLastObject(from.object(row));
        aheadCodec = from.aheadCodec;
    }

    /** Deserializes the rows as far as the codec can do that ahead. Returns the likely size of the objects. */
    long deserializeAhead(Codec<?> codec) {
        aheadCodec = codec;
        long heapBytes = 0;
        for (int row = 0; row < count; row++) {
            Object object = length[row] < 0 ? null : codec.deserializeAhead(bytes(), at[row], length[row]);
            objects.add(object);
            heapBytes += object == null ? 0 : ObjectSizes.heapBytes(length[row]);
        }
        return heapBytes;
    }

    private @Nullable Object object(int row) {
        return row < objects.size() ? objects.get(row) : null;
    }

    private void setLastObject(@Nullable Object object) {
        if (object != null) {
            while (objects.size() < count - 1) {
                objects.add(null);
            }
            objects.add(object);
        }
    }

    /** Replaces the slices by those of another column, whose bytes have been moved by {@code shift}. */
    void copyFrom(Column from, int shift) {
        count = from.count;
        objects.addAll(from.objects);
        aheadCodec = from.aheadCodec;
        if (at.length < count) {
            at = new int[count];
            length = new int[count];
        }
        System.arraycopy(from.length, 0, length, 0, count);
        for (int row = 0; row < count; row++) {
            at[row] = length[row] > 0 ? from.at[row] + shift : 0;
        }
    }

    /** Returns the position of the first byte of all slices, or the largest number if they have none. */
    int start() {
        int start = Integer.MAX_VALUE;
        for (int row = 0; row < count; row++) {
            start = length[row] > 0 ? Math.min(start, at[row]) : start;
        }
        return start;
    }

    /** Returns the position after the last byte of all slices, or 0 if they have none. */
    int end() {
        int end = 0;
        for (int row = 0; row < count; row++) {
            end = length[row] > 0 ? Math.max(end, at[row] + length[row]) : end;
        }
        return end;
    }

    /** Reads the first byte and the object of some rows. The processor then waits for all their cache misses at the same time. */
    int touch(int from, int to) {
        byte[] bytes = bytes();
        int sum = 0;
        for (int row = from; row < to; row++) {
            sum += object(row) instanceof Record ? 1 : length[row] > 0 ? bytes[at[row]] : 0;
        }
        return sum;
    }

    /** Makes a reusable field refer to a row. */
    // An object that was read ahead is valid only for the very same codec.
    @SuppressWarnings("ReferenceEquality")
    public Field wrap(int row, Codec<?> codec, Field reusable) {
        if (aheadCodec != null) {
            return reusable.wrap(bytes(), at[row], length[row], codec)
                    .withAhead(codec == aheadCodec ? object(row) : null);
        }
        return reusable.wrap(bytes(), at[row], length[row], codec, object(row));
    }

    /** Returns true if the row is null. */
    public boolean isNull(int row) {
        return length[row] < 0 && object(row) == null;
    }

    /** Returns the array in which the slices lie. */
    public byte[] bytes() {
        return batch.bytes();
    }

    /** Returns the position of a row's slice in {@link #bytes}. */
    public int at(int row) {
        return at[row];
    }

    /** Returns the length of a row's slice in bytes. Negative if the row is null. */
    public int length(int row) {
        return length[row];
    }

    /** Loads the entries of a store whose keys are the rows from {@code from} to {@code to} (exclusive). */
    void readAhead(RawStore store, int from, int to) {
        store.readAhead(bytes(), at, length, from, to);
    }
}
