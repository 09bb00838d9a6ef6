package io.splashdam.streams.engine.runtime;

import io.splashdam.state.changelog.ChangelogReader;
import io.splashdam.streams.engine.operator.Row;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.function.ObjLongConsumer;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.jspecify.annotations.Nullable;

/** Reads a partition record by record. Owned by one thread. */
final class InputCursor implements ChangelogReader.RecordReceiver {
    static final Comparator<InputCursor> BY_TIME =
            Comparator.comparingLong(cursor -> cursor.rows.element().timestampMs());

    private final ChangelogReader reader;
    private final long end;
    private final ObjLongConsumer<Row> target;
    private final List<Header> headers = new ArrayList<>();

    // The rows have been read between these two offsets.
    private final Deque<Row> rows = new ArrayDeque<>();
    private long offset;
    private long nextOffset;

    InputCursor(ChangelogReader reader, long start, long end, ObjLongConsumer<Row> target) {
        this.reader = reader;
        this.nextOffset = start;
        this.end = Math.min(end, reader.endOffset());
        this.target = target;
    }

    boolean hasNext() {
        while (rows.isEmpty() && nextOffset < end) {
            offset = Math.max(nextOffset, reader.beginningOffset());
            nextOffset = offset < end ? reader.read(offset, end, this) : end;
        }
        return !rows.isEmpty();
    }

    /** Forwards the next record. Returns false if it was the last of its batch. */
    boolean forward() {
        target.accept(rows.remove(), offset);
        return !rows.isEmpty();
    }

    /** Returns the offset behind the current batch. */
    long nextOffset() {
        return nextOffset;
    }

    void close() {
        reader.close();
    }

    @Override
    public boolean needsHeaders() {
        return true;
    }

    @Override
    public void acceptHeader(String name, byte @Nullable [] value) {
        headers.add(new RecordHeader(name, value));
    }

    @Override
    public void accept(
            long timestampMs, byte[] keys, int keyAt, int keyLength, byte[] values, int valueAt, int valueLength) {
        Row row = Row.reusable();
        row.key().wrapBytes(Arrays.copyOfRange(keys, keyAt, keyAt + keyLength));
        byte[] value = valueLength < 0 ? values : Arrays.copyOfRange(values, valueAt, valueAt + valueLength);
        row.value().wrapBytes(value, 0, valueLength);
        rows.add(row.reuse(timestampMs, List.copyOf(headers), null));
        headers.clear();
    }
}
