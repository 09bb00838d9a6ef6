package io.splashdam.streams.engine.operator;

import io.splashdam.state.ByteSink;
import io.splashdam.streams.engine.order.PositionHeader;
import io.splashdam.streams.engine.order.TimedPosition;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.source.LineHeader;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.jspecify.annotations.Nullable;

/**
 * Holds serialized records in columns: those that a source has read, or those that wait in an exchange between tasks.
 * Operators do not process batches; they receive one {@link Row} at a time.
 *
 * <p>Owned by one thread.
 */
public final class RecordBatch {
    /** Sources return batches of about this size. */
    private static final int FULL_RECORDS = 2048;

    /** The size of a row without its key, value and headers. */
    private static final int ROW_BYTES = 32;

    private final ByteSink own = new ByteSink(0);
    private final Column keys = new Column(this);
    private final Column values = new Column(this);

    /**
     * The values of {@link LineHeader}s. Each row of a file has one, and usually no other header, so it needs no objects. The
     * column is shorter than the batch if its last rows have none.
     */
    private final Column lines = new Column(this);

    /** The same for the values of {@link PositionHeader}s, which each row between two applications of a pipeline has. */
    private final Column positions = new Column(this);

    /** False if no row of {@link #lines} has an {@linkplain LineHeader#withAmbiguousNumber ambiguous number}. */
    private boolean hasAmbiguousLines;

    private final List<@Nullable List<Header>> headers = new ArrayList<>(0);
    private byte @Nullable [] borrowed;
    private long[] timestampsMs = {};
    private int[] origins = {};
    private long headerBytes;
    private long objectBytes;
    private int count;

    /** Without this result, the compiler would remove the reads. */
    @SuppressWarnings("UnusedVariable")
    private int prefetchedSum;

    /** Replaces the rows by copies of those of another batch. */
    public void copyFrom(RecordBatch from) {
        clear();
        count = from.count;
        int start = Integer.MAX_VALUE;
        int end = 0;
        for (Column column : List.of(from.keys, from.values, from.lines, from.positions)) {
            start = Math.min(start, column.start());
            end = Math.max(end, column.end());
        }
        start = Math.min(start, end);
        own.write(from.bytes(), start, end - start);
        keys.copyFrom(from.keys, -start);
        values.copyFrom(from.values, -start);
        lines.copyFrom(from.lines, -start);
        positions.copyFrom(from.positions, -start);
        hasAmbiguousLines = from.hasAmbiguousLines;
        if (origins.length < count) {
            timestampsMs = new long[count];
            origins = new int[count];
        }
        System.arraycopy(from.timestampsMs, 0, timestampsMs, 0, count);
        System.arraycopy(from.origins, 0, origins, 0, count);
        headers.addAll(from.headers);
        headerBytes = from.headerBytes;
        objectBytes = from.objectBytes;
    }

    /** Sets the array in which the slices of all columns lie. Must be called while the batch has no rows. */
    public void borrow(byte[] bytes) {
        borrowed = bytes;
    }

    byte[] bytes() {
        return borrowed != null ? borrowed : own.array();
    }

    ByteSink own() {
        return own;
    }

    /** Returns the number of rows. */
    public int count() {
        return count;
    }

    /** Returns true if the batch has so many rows that a source should return it. */
    public boolean isFull() {
        return count >= FULL_RECORDS;
    }

    /** Returns the approximate number of bytes that the rows keep on the heap, without borrowed ones. */
    public long sizeBytes() {
        return (long) count * ROW_BYTES + own.size() + headerBytes + objectBytes;
    }

    /** Returns the keys. */
    public Column keys() {
        return keys;
    }

    /** Returns the values. */
    public Column values() {
        return values;
    }

    /** Returns the timestamp of a row in milliseconds since 1970. */
    public long timestampMs(int row) {
        return timestampsMs[row];
    }

    /** Returns the offset of a row, relative to the base offset of the batch. */
    public int origin(int row) {
        return origins[row];
    }

    /** Returns the headers of a row. Empty if it has none. */
    public List<Header> headers(int row) {
        boolean hasLine = lines.hasBytes(row);
        if (!hasLine && !positions.hasBytes(row)) {
            return otherHeaders(row);
        }
        Column column = hasLine ? lines : positions;
        byte[] value = Arrays.copyOfRange(bytes(), column.at(row), column.at(row) + column.length(row));
        List<Header> all = new ArrayList<>(otherHeaders(row));
        all.add(new RecordHeader(hasLine ? LineHeader.KEY : PositionHeader.KEY, value));
        return all;
    }

    /** Returns the {@link #headers} without creating objects. The {@link LineHeader} or a position may be missing. */
    public List<Header> otherHeaders(int row) {
        List<Header> other = row < headers.size() ? headers.get(row) : null;
        return other == null ? List.of() : other;
    }

    /** Returns true if {@link #otherHeaders} is not empty. */
    public boolean hasOtherHeaders(int row) {
        return row < headers.size() && headers.get(row) != null;
    }

    /** Returns the index after the last row that {@link #hasOtherHeaders}, or 0. */
    public int endOfOtherHeaders() {
        return headers.size();
    }

    /** Does what {@link PositionHeader#read(List, int, TimedPosition)} does for the headers of a row. */
    public long readPosition(int row, int partition, TimedPosition into) {
        return positions.hasBytes(row)
                ? PositionHeader.read(bytes(), positions.at(row), positions.length(row), into)
                : PositionHeader.read(otherHeaders(row), partition, into);
    }

    /** Returns true if {@link #readPosition} is known to return the same writer for a row as for the row before it. */
    public boolean continuesWriter(int row) {
        if (positions.hasBytes(row) && positions.hasBytes(row - 1)) {
            return PositionHeader.haveSameWriter(
                    bytes(),
                    positions.at(row),
                    positions.length(row),
                    positions.at(row - 1),
                    positions.length(row - 1));
        }
        return row > headers.size() && !positions.hasBytes(row) && !positions.hasBytes(row - 1);
    }

    /** Gives an origin the line of a row, if that is missing in {@link #otherHeaders}. */
    public void passLine(int row, Origin to) {
        if (lines.hasBytes(row) && !to.hasLine()) {
            byte[] bytes = bytes();
            int at = lines.at(row);
            int length = lines.length(row);
            to.setLine(bytes, at, length, false, hasAmbiguousLines && LineHeader.hasAmbiguousNumber(bytes, at, length));
        }
    }

    /** Deserializes the values before an operator needs them; see {@link Codec#deserializeAhead}. */
    public void deserializeAhead(Codec<?> codec) {
        objectBytes += values.deserializeAhead(codec);
    }

    /** Lets the processor fetch the rows from one index on, up to a number. Those that another core has written are not in its cache. */
    public void prefetch(int from, int rows) {
        int to = Math.min(count, from + rows);
        prefetchedSum = keys.touch(from, to) + values.touch(from, to);
    }

    /** Removes all rows. */
    public void clear() {
        borrowed = null;
        own.clear();
        keys.clear();
        values.clear();
        lines.clear();
        positions.clear();
        hasAmbiguousLines = false;
        headers.clear();
        headerBytes = 0;
        objectBytes = 0;
        count = 0;
    }

    /** Adds a copy of a record as a sink has written it, with the line of its origin, and the estimated size of the objects that it has kept. */
    public void add(Row serialized, long keptBytes) {
        objectBytes += keptBytes;
        keys.add(serialized.key());
        values.add(serialized.value());
        endRow(serialized.timestampMs(), 0);
        setLastHeaders(serialized.headers());
        Origin origin = serialized.origin();
        if (origin != null && origin.hasLine()) {
            lines.padTo(count - 1);
            origin.addLineTo(lines);
            hasAmbiguousLines |= origin.hasAmbiguousNumber();
        }
    }

    /** Adds a copy of a row of another batch. */
    public void add(RecordBatch from, int row) {
        add(from, row, 0);
    }

    /** Adds a copy of a row of another batch, with another {@link #origin}. */
    public void add(RecordBatch from, int row, int origin) {
        keys.add(from.keys, row);
        values.add(from.values, row);
        if (from.objectBytes > 0) {
            objectBytes += from.objectBytes / from.count;
        }
        endRow(from.timestampMs(row), origin);
        setLastHeaders(from.otherHeaders(row));
        if (from.lines.hasBytes(row)) {
            lines.padTo(count - 1);
            lines.add(from.lines, row);
            hasAmbiguousLines |= from.hasAmbiguousLines;
        }
        if (from.positions.hasBytes(row)) {
            positions.padTo(count - 1);
            positions.add(from.positions, row);
        }
    }

    /** Completes a row after its key and value have been added to the columns. */
    public void endRow(long timestampMs, int origin) {
        if (count == timestampsMs.length) {
            timestampsMs = Arrays.copyOf(timestampsMs, 2 * count + 1);
            origins = Arrays.copyOf(origins, 2 * count + 1);
        }
        timestampsMs[count] = timestampMs;
        origins[count++] = origin;
    }

    /**
     * Gives the last completed row a {@link LineHeader} as its only header. Its value is a slice of the borrowed bytes, and must be
     * {@linkplain LineHeader#isOfLaterRow that of a later row}.
     */
    public void setLastLine(int at, int length) {
        lines.padTo(count - 1);
        lines.addSlice(at, length);
        hasAmbiguousLines |= LineHeader.hasAmbiguousNumber(bytes(), at, length);
    }

    /** Does the same for a {@link PositionHeader} whose value {@linkplain PositionHeader#isPosition is a position}. */
    public void setLastPosition(int at, int length) {
        positions.padTo(count - 1);
        positions.addSlice(at, length);
    }

    /** Sets the headers of the last completed row. */
    public void setLastHeaders(List<Header> of) {
        if (of.isEmpty()) {
            return;
        }
        while (headers.size() < count - 1) {
            headers.add(null);
        }
        headers.add(of);
        for (Header header : of) {
            byte[] value = header.value();
            headerBytes += ROW_BYTES + (value == null ? 0 : value.length);
        }
    }
}
