package io.splashdam.engine.operator;

import io.splashdam.engine.serde.Codec;
import io.splashdam.engine.serde.SerdeMismatch;
import io.splashdam.state.ByteSink;
import io.splashdam.state.KeyValueStore;
import java.util.Arrays;
import org.apache.kafka.common.header.Headers;
import org.jspecify.annotations.Nullable;

/**
 * Holds the keys or the values of a batch. A row is a slice of bytes, an object, or null. A slice is deserialized when
 * its object is requested for the first time.
 *
 * <p>Owned by the task's thread. All slices of a column lie in one array, which the column either owns ({@link
 * #addBytes}) or borrows ({@link #borrow}).
 */
public final class Column {
    private static final int NULL = -1;
    private static final int OBJECT = -2;

    /**
     * After so many rows, the array of objects is replaced instead of being emptied. Garbage collectors have to track
     * references from an old array to new objects (ColumnBenchmark).
     */
    private static final int MIN_RENEWED_ROWS = 512;

    private @Nullable Object[] objects;
    private boolean hasObjects;
    private int[] at;
    private int[] length;
    private int count;

    private byte[] bytes = {};
    private @Nullable Codec<?> serde;
    private final ByteSink own = new ByteSink(64);

    /** Creates an empty column with capacity for the given number of rows. */
    public Column(int rows) {
        objects = new Object[rows];
        at = new int[rows];
        length = new int[rows];
    }

    int count() {
        return count;
    }

    /** Removes all rows. */
    public void clear() {
        if (hasObjects && count >= MIN_RENEWED_ROWS) {
            objects = new Object[objects.length];
        } else if (hasObjects) {
            Arrays.fill(objects, 0, count, null);
        }
        hasObjects = false;
        count = 0;
        own.clear();
    }

    private int newRow() {
        return newRows(1);
    }

    /** Returns the first of the new rows. */
    private int newRows(int added) {
        int first = count;
        count = first + added;
        if (count > length.length) {
            grow();
        }
        return first;
    }

    private void grow() {
        int rows = Math.max(count, 2 * length.length);
        objects = Arrays.copyOf(objects, rows);
        at = Arrays.copyOf(at, rows);
        length = Arrays.copyOf(length, rows);
    }

    /**
     * Sets the array in which the slices lie that are added from now on, and the serde that reads them. Must be called
     * while the column has no slices.
     */
    public void borrow(byte[] bytes, @Nullable Codec<?> serde) {
        this.bytes = bytes;
        this.serde = serde;
    }

    /**
     * Shares the bytes of {@code from}, so that its rows can be added with {@link #addRow}. They are valid until {@code
     * from} changes.
     */
    public void borrow(Column from) {
        borrow(from.bytes(), from.serde);
    }

    /** Sets the serde that reads the bytes that are added from now on. */
    public void serde(@Nullable Codec<?> serde) {
        this.serde = serde;
    }

    /** Returns the serde that reads the bytes, or null if the column has none. */
    public @Nullable Codec<?> serde() {
        return serde;
    }

    /** Adds a row that is null. */
    public void addNull() {
        // newRow may replace the arrays, so it must be called before they are read.
        int row = newRow();
        length[row] = NULL;
    }

    /** Adds an object, which is serialized only if its bytes are needed. It may be null. */
    public void addObject(@Nullable Object object) {
        int row = newRow();
        setObject(row, object);
        length[row] = object == null ? NULL : OBJECT;
    }

    private void setObject(int row, @Nullable Object object) {
        if (object != null) {
            objects[row] = object;
            hasObjects = true;
        }
    }

    /** Adds a slice of the borrowed bytes. */
    public void addSlice(int sliceAt, int sliceLength) {
        int row = newRow();
        at[row] = sliceAt;
        length[row] = sliceLength;
    }

    /** Adds a row and copies its bytes into the column's own array. */
    public void addBytes(byte[] from, int fromAt, int fromLength) {
        int row = newRow();
        at[row] = own.size();
        length[row] = fromLength;
        if (fromLength > 0) {
            own.write(from, fromAt, fromLength);
        }
        if (bytes != own.array()) {
            bytes = own.array();
        }
    }

    /** Adds copies of some rows of another column, from {@code rows[first]} to {@code rows[end - 1]}. None may be an object. */
    public void addCopies(Column from, int[] rows, int first, int end) {
        int to = newRows(end - first);
        byte[] source = from.bytes();
        for (int i = first; i < end; i++, to++) {
            int rowBytes = from.length[rows[i]];
            at[to] = own.size();
            length[to] = rowBytes;
            if (rowBytes > 0) {
                own.write(source, from.at[rows[i]], rowBytes);
            }
        }
        bytes = own.array();
    }

    /** Adds rows like {@link #addCopies}, but those that are not null become empty slices. They may be objects. */
    public void addEmptyOrNull(Column from, int[] rows, int first, int end) {
        int to = newRows(end - first);
        for (int i = first; i < end; i++, to++) {
            at[to] = 0;
            length[to] = from.length[rows[i]] == NULL ? NULL : 0;
        }
    }

    /**
     * Adds all rows of another column as bytes of {@code wanted}.
     *
     * @return false if the column's own bytes exceed {@code maxBytes}; it must then be cleared, as after an exception
     * @throws SerdeMismatch if an object has a type that {@code wanted} cannot write
     */
    public boolean addSerialized(Column from, Codec<?> wanted, int maxBytes) {
        int rows = from.count;
        int to = newRows(rows);
        for (int row = 0; row < rows && own.size() <= maxBytes; row++, to++) {
            int start = own.size();
            at[to] = start;
            if (from.isNull(row)) {
                length[to] = NULL;
            } else {
                from.serialize(row, wanted, own);
                length[to] = own.size() - start;
            }
        }
        bytes = own.array();
        return own.size() <= maxBytes;
    }

    /** Adds a row with a copy of the whole array, or a null row if the array is null. */
    public void addBytesOrNull(byte @Nullable [] from) {
        if (from == null) {
            addNull();
        } else {
            addBytes(from, 0, from.length);
        }
    }

    /** Adds a row of the column whose bytes are shared. */
    public void addRow(Column from, int row) {
        int to = newRow();
        setObject(to, from.objects[row]);
        at[to] = from.at[row];
        length[to] = from.length[row];
    }

    /** Returns true if the row is null. Does not deserialize it. */
    public boolean isNull(int row) {
        return length[row] == NULL;
    }

    /** Returns true if any row is null. */
    public boolean hasNull() {
        for (int row = 0; row < count; row++) {
            if (length[row] == NULL) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns true if the row has bytes that {@code wanted} would write in the same way, so that they can be copied.
     */
    public boolean hasBytes(int row, Codec<?> wanted) {
        return length[row] >= 0 && (serde == wanted || wanted.equals(serde));
    }

    /**
     * Finds the slots of the first rows in a store, if there are several and all of them {@linkplain #hasBytes have
     * bytes} of {@code wanted}. Otherwise does nothing and returns false.
     */
    public boolean findSlots(KeyValueStore store, Codec<?> wanted, int rows, int[] into) {
        if (rows < 2 || !hasBytes(0, wanted)) {
            return false;
        }
        for (int row = 1; row < rows; row++) {
            if (length[row] < 0) {
                return false;
            }
        }
        store.slots(bytes(), at, length, rows, into);
        return true;
    }

    /** Returns the array in which the slices lie. */
    public byte[] bytes() {
        return own.size() > 0 ? own.array() : bytes;
    }

    /** Returns the position of a row's slice in {@link #bytes}. */
    public int at(int row) {
        return at[row];
    }

    /** Returns the length of a row's slice in bytes. Negative if the row has no bytes. */
    public int length(int row) {
        return length[row];
    }

    /** Returns the size of the column's own bytes, without borrowed ones. */
    public int ownBytes() {
        return own.size();
    }

    /**
     * Returns the row as an object, or null if the row is null.
     *
     * @throws UnreadableRecord if the serde cannot read the row's bytes
     */
    public @Nullable Object get(int row) {
        Object object = objects[row];
        if (object == null && length[row] >= 0) {
            if (serde == null) {
                throw new IllegalStateException("Expected a serde for a column of bytes, but found none");
            }
            object = read(serde, row);
            setObject(row, object);
        }
        return object;
    }

    private Object read(Codec<?> with, int row) {
        try {
            return with.deserialize(bytes(), at[row], length[row]);
        } catch (RuntimeException e) {
            throw new UnreadableRecord(with, length[row], e);
        }
    }

    /** Returns a copy of a row's bytes as they were read. Null if the row is null or was added as an object. */
    public byte @Nullable [] copyOfBytes(int row) {
        return length[row] < 0 ? null : Arrays.copyOfRange(bytes(), at[row], at[row] + length[row]);
    }

    /**
     * Serializes a row with {@code wanted}. The row must not be null.
     *
     * @throws SerdeMismatch if the row's object has a type that {@code wanted} cannot write
     */
    public void serialize(int row, Codec<?> wanted, ByteSink into) {
        if (hasBytes(row, wanted)) {
            into.write(bytes(), at[row], length[row]);
        } else {
            Object object = get(row);
            if (object == null) {
                throw new IllegalStateException("Expected a row that is not null, but row " + row + " is");
            }
            SerdeMismatch.write(wanted, object, into);
        }
    }

    /** Returns true if the serde of this column needs the headers of a row; see {@link RecordBatch#deserialize}. */
    boolean usesHeaders() {
        return serde != null && serde.usesHeaders();
    }

    /**
     * Deserializes a row with its headers. The row becomes null if the serde returns null.
     *
     * @param isNullPassed true if the serde is also called for null, for which it may return an object
     */
    void deserialize(int row, Headers headers, boolean isNullPassed) {
        Codec<?> codec = serde;
        if (codec == null) {
            return;
        }
        codec.setHeaders(headers);
        try {
            if (isNullPassed && length[row] == NULL) {
                readNull(codec, row);
            } else if (get(row) == null) {
                length[row] = NULL;
            }
        } finally {
            codec.setHeaders(null);
        }
    }

    private void readNull(Codec<?> with, int row) {
        try {
            setObject(row, with.deserializeNull());
            length[row] = objects[row] == null ? NULL : OBJECT;
        } catch (RuntimeException e) {
            throw new UnreadableRecord(with, 0, e);
        }
    }
}
