package io.splashdam.streams.engine.order;

import io.splashdam.broker.record.RowBlock;
import io.splashdam.state.ByteSink;
import io.splashdam.streams.engine.source.LineHeader;
import io.splashdam.streams.engine.source.RecipientHeader;
import io.splashdam.streams.engine.watermark.HeldTimes;
import io.splashdam.streams.engine.watermark.WatermarkInput;
import java.nio.BufferUnderflowException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongUnaryOperator;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.jspecify.annotations.Nullable;

/**
 * Writes and reads the last header of a record in a topic of the user that a later sub-topology of the pipeline reads.
 *
 * <pre>
 *   splashdam.position   version:1  writer  timed-position      a zig-zag varint, and a {@link TimedPosition}
 * </pre>
 */
public final class PositionHeader {
    /** The writer of records that do not name one. */
    public static final long NO_WRITER = 0;

    /** Other headers have this key too, and a negative first byte: a {@link SnapshotHeader}, and that of a copy in a pipeline. */
    public static final String KEY = "splashdam.position";

    private static final byte VERSION = 2;

    private PositionHeader() {}

    /** Finds the writers of records whose positions are not needed. Owned by one thread. */
    public static final class Writers {
        private final TimedPosition ignored = new TimedPosition(new Position());

        /** Returns the writer of a record, or {@link #NO_WRITER} if it has no valid header. */
        public long of(List<Header> headers, int partition) {
            return read(headers, partition, ignored);
        }
    }

    /**
     * Changes positions for a log in which their source records have other offsets (docs/internals/design/backups.md).
     * Owned by one thread.
     */
    public static final class Mover {
        private final Map<Long, LongUnaryOperator> offsetsBySource = new HashMap<>();
        private final TimedPosition timed = new TimedPosition(new Position());
        private final ByteSink buffer = new ByteSink(64);

        /** Sets the function that returns the new offsets for the records of a writer in a partition. */
        public void put(String topic, long writer, int partition, LongUnaryOperator offsets) {
            offsetsBySource.put(Position.source(topic, writer, partition, true), offsets);
            offsetsBySource.put(Position.source(topic, writer, partition, false), offsets);
        }

        /** Returns the headers of a record, with the new offset in its position if it has one. */
        public List<Header> move(List<Header> headers, int partition) {
            long writer = read(headers, partition, timed);
            Position position = timed.position();
            // A WriterHeader has a negative writer, and no position.
            LongUnaryOperator offsets = writer > NO_WRITER ? offsetsBySource.get(position.number(1)) : null;
            if (offsets == null || position.length() <= 2) {
                return headers;
            }
            // A position counts rows, and each offset has room for those of a block.
            long offset = position.number(2) / RowBlock.MAX_ROWS;
            position.add(2, (offsets.applyAsLong(offset) - offset) * RowBlock.MAX_ROWS);
            return add(headers, writer, timed, buffer);
        }
    }

    /** Returns the headers with that of a position. */
    public static List<Header> add(List<Header> headers, long writer, TimedPosition timedPosition, ByteSink buffer) {
        buffer.clear();
        buffer.writeByte(VERSION);
        buffer.writeVarlong(writer);
        timedPosition.write(buffer);
        Header added = new RecordHeader(KEY, Arrays.copyOf(buffer.array(), buffer.size()));
        if (headers.isEmpty()) {
            return List.of(added);
        }
        List<Header> all = new ArrayList<>(headers);
        all.removeIf(PositionHeader::isOwn);
        all.add(added);
        return all;
    }

    /** Returns the headers without that of a position, a {@link WriterHeader}, a {@link LineHeader} and a {@link RecipientHeader}. */
    public static List<Header> remove(List<Header> headers) {
        int hidden = 0;
        for (int i = 0; i < headers.size(); i++) {
            hidden += isHidden(headers.get(i)) ? 1 : 0;
        }
        if (hidden == 0) {
            return headers;
        }
        return hidden == headers.size()
                ? List.of()
                : headers.stream().filter(header -> !isHidden(header)).toList();
    }

    private static boolean isHidden(Header header) {
        return isOwn(header) || LineHeader.KEY.equals(header.key()) || RecipientHeader.KEY.equals(header.key());
    }

    /** Reads the timed position of a record, and returns its writer. Returns {@link #NO_WRITER} if it has no valid header. */
    public static long read(List<Header> headers, int partition, TimedPosition into) {
        Header header = find(headers);
        byte[] value = header == null ? null : header.value();
        if (header != null && value != null && !WriterHeader.KEY.equals(header.key())) {
            return read(value, 0, value.length, into);
        }
        into.setTimes(WatermarkInput.NONE, HeldTimes.NOTHING);
        try {
            return value == null ? NO_WRITER : WriterHeader.read(new Varlongs(value, 0, value.length), partition, into);
        } catch (BufferUnderflowException e) {
            return NO_WRITER;
        }
    }

    /** Does the same for the value of a header with the {@link #KEY}. */
    public static long read(byte[] value, int at, int length, TimedPosition into) {
        into.setTimes(WatermarkInput.NONE, HeldTimes.NOTHING);
        if (!isPosition(value, at, length)) {
            return NO_WRITER;
        }
        try {
            var numbers = new Varlongs(value, at + 1, at + length);
            long writer = numbers.next();
            into.clear();
            into.read(numbers);
            return writer;
        } catch (BufferUnderflowException e) {
            return NO_WRITER;
        }
    }

    /** Returns true if the value of a header with the {@link #KEY} is a position, and not one of the other kinds. */
    public static boolean isPosition(byte[] value, int at, int length) {
        return length > 0 && value[at] == VERSION;
    }

    /** Returns true if two positions begin with the same writer. This takes less time than reading them. */
    public static boolean haveSameWriter(byte[] values, int oneAt, int oneLength, int otherAt, int otherLength) {
        for (int i = 1; i < Math.min(oneLength, otherLength) && values[oneAt + i] == values[otherAt + i]; i++) {
            if (values[oneAt + i] >= 0) {
                return true;
            }
        }
        return false;
    }

    private static boolean isOwn(Header header) {
        return WriterHeader.KEY.equals(header.key()) || KEY.equals(header.key());
    }

    /** Interceptors of the producer may have added headers behind it. */
    static @Nullable Header find(List<Header> headers) {
        for (int i = headers.size() - 1; i >= 0; i--) {
            if (isOwn(headers.get(i))) {
                return headers.get(i);
            }
        }
        return null;
    }
}
