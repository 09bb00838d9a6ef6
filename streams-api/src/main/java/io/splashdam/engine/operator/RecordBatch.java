package io.splashdam.engine.operator;

import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntPredicate;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.jspecify.annotations.Nullable;

/**
 * Holds a batch of records, stored in columns, that is passed from one operator to the next.
 *
 * <p>Owned by the task's thread. The operator that fills a batch owns it. The receiving operator may read it until its
 * {@code process} method returns.
 */
public final class RecordBatch {
    /** Operators that produce many records from one input record forward them in batches of about this size. */
    public static final int FULL_RECORDS = 2048;

    private static final int FIRST_RECORDS = 64;

    private final Column ownKeys = new Column(FIRST_RECORDS);
    private final Column ownValues = new Column(FIRST_RECORDS);
    private @Nullable Column ownOldValues;
    private long[] ownTimestampsMs = new long[FIRST_RECORDS];
    private int[] ownOrigins = new int[FIRST_RECORDS];
    private @Nullable List<Header>[] ownHeaders = newHeaders(0);

    private Column keys = ownKeys;
    private Column values = ownValues;
    /** The values that a table's changes replace. Null if no downstream operator needs them. */
    private @Nullable Column oldValues;

    private long[] timestampsMs = ownTimestampsMs;
    private int[] origins = ownOrigins;
    private @Nullable List<Header>[] headers = ownHeaders;
    /** The rows of a versioned table's changes that are older than the latest version of their keys. */
    private final BitSet superseded = new BitSet();

    /** The rows that have been deserialized with their headers. */
    private final BitSet deserialized = new BitSet();

    private int count;
    private int currentRow;

    // Java cannot create arrays of a generic type.
    @SuppressWarnings({"unchecked", "rawtypes"})
    private static @Nullable List<Header>[] newHeaders(int size) {
        return new List[size];
    }

    /** Returns the number of rows. */
    public int count() {
        return count;
    }

    /** Returns true if the batch has so many rows that it should be forwarded. */
    public boolean isFull() {
        return count >= FULL_RECORDS;
    }

    /** Returns the keys. */
    public Column keys() {
        return keys;
    }

    /** Returns the values. */
    public Column values() {
        return values;
    }

    /**
     * Returns the values that the current values replace. The column is null if no downstream operator needs them; a
     * row is null if it replaces nothing.
     */
    public @Nullable Column oldValues() {
        return oldValues;
    }

    /**
     * Adds a column for the replaced values to the empty batch, and returns it. The caller has to add one value for
     * each row.
     */
    public Column beginOldValues() {
        Column begun = ownOldValues != null ? ownOldValues : new Column(FIRST_RECORDS);
        ownOldValues = begun;
        oldValues = begun;
        return begun;
    }

    /** Returns the timestamp of a row in milliseconds since 1970. */
    public long timestampMs(int row) {
        return timestampsMs[row];
    }

    /** Returns the largest timestamp in milliseconds, or -1 if there is no row. */
    public long maxTimestampMs() {
        long maxMs = -1;
        for (int row = 0; row < count; row++) {
            maxMs = Math.max(maxMs, timestampsMs[row]);
        }
        return maxMs;
    }

    /** Changes the timestamp of a row. The batch must own its timestamps. */
    public void timestampMs(int row, long timestampMs) {
        timestampsMs[row] = timestampMs;
    }

    /**
     * Returns the offset of the source record of this row, relative to the first offset of the batch that is being
     * processed.
     */
    public int origin(int row) {
        return origins[row];
    }

    /** Returns the headers of a row. Empty if it has none. */
    public List<Header> headers(int row) {
        List<Header> found = row < headers.length ? headers[row] : null;
        return found == null ? List.of() : found;
    }

    /** Sets the row that is being processed. An error message names the record of this row. */
    public void currentRow(int row) {
        currentRow = row;
    }

    /** Returns the row that is being processed. */
    public int currentRow() {
        return currentRow;
    }

    /** Removes all rows. Columns that were shared with another batch are replaced by the batch's own. */
    public void clear() {
        ownKeys.clear();
        ownValues.clear();
        if (ownOldValues != null) {
            ownOldValues.clear();
        }
        Arrays.fill(ownHeaders, null);
        keys = ownKeys;
        values = ownValues;
        oldValues = null;
        timestampsMs = ownTimestampsMs;
        origins = ownOrigins;
        headers = ownHeaders;
        superseded.clear();
        deserialized.clear();
        count = 0;
        currentRow = 0;
    }

    /** Completes a row after its key and value have been added to the columns. */
    public void endRow(long timestampMs, int origin) {
        if (count == ownTimestampsMs.length) {
            grow(2 * count);
        }
        timestampsMs[count] = timestampMs;
        origins[count] = origin;
        count++;
    }

    private void grow(int rows) {
        ownTimestampsMs = Arrays.copyOf(ownTimestampsMs, rows);
        ownOrigins = Arrays.copyOf(ownOrigins, rows);
        timestampsMs = ownTimestampsMs;
        origins = ownOrigins;
    }

    /**
     * Completes rows with the timestamps, origins and headers of some rows of another batch, from {@code rows[first]} to
     * {@code rows[end - 1]}.
     */
    public void endRows(RecordBatch from, int[] rows, int first, int end) {
        if (from.headers.length > 0) {
            for (int i = first; i < end; i++) {
                endRow(from.timestampsMs[rows[i]], from.origins[rows[i]]);
                setLastHeaders(from.headers(rows[i]));
            }
            return;
        }
        int to = count;
        count += end - first;
        if (count > ownTimestampsMs.length) {
            grow(Math.max(count, 2 * to));
        }
        for (int i = first; i < end; i++, to++) {
            timestampsMs[to] = from.timestampsMs[rows[i]];
            origins[to] = from.origins[rows[i]];
        }
    }

    /** Sets the headers of the last completed row. */
    public void setLastHeaders(List<Header> of) {
        if (of.isEmpty()) {
            return;
        }
        if (ownHeaders.length < count) {
            ownHeaders = Arrays.copyOf(ownHeaders, Math.max(count, ownTimestampsMs.length));
            headers = ownHeaders;
        }
        ownHeaders[count - 1] = of;
    }

    /** Returns true if the row is a late change of a versioned table, so that its key has a later version (KIP-914). */
    public boolean isSuperseded(int row) {
        return superseded.get(row);
    }

    /** Marks the last completed row as {@linkplain #isSuperseded superseded}. */
    public void markLastSuperseded() {
        superseded.set(count - 1);
    }

    /** Completes a row with the timestamp, origin and headers of row {@code row} of {@code from}. */
    public void endRowLike(RecordBatch from, int row) {
        endRow(from.timestampsMs[row], from.origins[row]);
        if (from.headers.length > 0) {
            setLastHeaders(from.headers(row));
        }
        if (from.superseded.get(row)) {
            markLastSuperseded();
        }
    }

    /** Replaces the content with a single row of {@code from}. The bytes are shared, not copied. */
    public void viewRow(RecordBatch from, int row) {
        clear();
        keys.borrow(from.keys);
        values.borrow(from.values);
        keys.addRow(from.keys, row);
        values.addRow(from.values, row);
        Column old = from.oldValues;
        if (old != null) {
            Column into = beginOldValues();
            into.borrow(old);
            into.addRow(old, row);
        }
        endRowLike(from, row);
    }

    /**
     * Replaces the content with those rows of {@code from} for which {@code isKept} returns true. The bytes are shared,
     * not copied.
     */
    public void viewMatching(RecordBatch from, IntPredicate isKept) {
        clear();
        keys.borrow(from.keys);
        values.borrow(from.values);
        Column old = from.oldValues;
        Column into = old == null ? null : beginOldValues();
        if (old != null && into != null) {
            into.borrow(old);
        }
        for (int row = 0; row < from.count; row++) {
            if (isKept.test(row)) {
                keys.addRow(from.keys, row);
                values.addRow(from.values, row);
                endRowLike(from, row);
                if (old != null && into != null) {
                    into.addRow(old, row);
                }
            }
        }
    }

    /** Replaces the origins by row numbers from 0, and returns the previous origins. */
    public int[] resetOrigins() {
        int[] before = Arrays.copyOf(origins, count);
        for (int row = 0; row < count; row++) {
            origins[row] = row;
        }
        return before;
    }

    /**
     * Returns the row with this origin, or -1 if there is none. The origins of the batch must be in ascending order.
     */
    public int rowOf(int origin) {
        return Math.max(-1, Arrays.binarySearch(origins, 0, count, origin));
    }

    /**
     * Replaces the content with the rows of {@code from} from {@code first} (inclusive) to {@code end} (exclusive). The
     * bytes are shared, not copied.
     */
    public void viewRows(RecordBatch from, int first, int end) {
        clear();
        keys.borrow(from.keys);
        values.borrow(from.values);
        for (int row = first; row < end; row++) {
            keys.addRow(from.keys, row);
            values.addRow(from.values, row);
            endRowLike(from, row);
        }
    }

    /**
     * Prepares new values for the rows of {@code from}. All other columns are shared; the caller has to add one value
     * for each row.
     */
    public void shareAllButValues(RecordBatch from) {
        clear();
        keys = from.keys;
        shareRows(from);
    }

    /**
     * Prepares new keys for the rows of {@code from}. All other columns are shared; the caller has to add one key for
     * each row.
     */
    public void shareAllButKeys(RecordBatch from) {
        clear();
        values = from.values;
        shareRows(from);
    }

    private void shareRows(RecordBatch from) {
        timestampsMs = from.timestampsMs;
        origins = from.origins;
        headers = from.headers;
        count = from.count;
    }

    /**
     * Deserializes a row of a source. Serdes receive the headers, and their changes to them are kept. A row that has been
     * deserialized before is not deserialized again.
     *
     * @param hasValues false if the values were not copied and cannot be read
     * @throws UnreadableRecord if a serde throws an exception
     */
    public void deserialize(int row, boolean hasValues) {
        if (!keys.usesHeaders() && !values.usesHeaders()) {
            keys.get(row);
            if (hasValues) {
                values.get(row);
            }
            return;
        }
        Headers changed = new RecordHeaders(headers(row));
        // Null may be the result of an earlier call, and in a change it means that the value is absent.
        boolean isFirst = !deserialized.get(row);

        keys.deserialize(row, changed, isFirst);
        if (hasValues) {
            values.deserialize(row, changed, isFirst && oldValues == null);
            if (oldValues != null) {
                // A deserializer may have removed the headers that it has read.
                oldValues.deserialize(row, new RecordHeaders(headers(row)), false);
            }
        }
        deserialized.set(row);
        List<Header> result = List.of(changed.toArray());
        if (row >= headers.length && !result.isEmpty()) {
            ownHeaders = Arrays.copyOf(headers, Math.max(count, ownTimestampsMs.length));
            headers = ownHeaders;
        }
        if (row < headers.length) {
            headers[row] = result;
        }
    }
}
