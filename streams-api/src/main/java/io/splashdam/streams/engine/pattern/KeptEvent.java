package io.splashdam.streams.engine.pattern;

import io.splashdam.state.ByteSink;
import io.splashdam.streams.engine.operator.StoredRow;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Holds an event as it is stored.
 *
 * <pre>
 *   flags:1  timestamp:8  length:4  value          1 = may begin, 2 = precedes a gap
 * </pre>
 *
 * @param mayBegin false if the match that begins with this event is known to have been reported
 * @param precedesGap true if a newer event had been forgotten when this one arrived
 */
// Two events with equal values are not the same one.
@SuppressWarnings("ArrayRecordComponent")
public record KeptEvent(boolean mayBegin, boolean precedesGap, long timestampMs, byte[] value) {
    private static final int MAY_BEGIN = 1;
    private static final int PRECEDES_GAP = 2;

    /** Reads the events up to the end of a buffer. */
    static List<KeptEvent> readAll(ByteBuffer from) {
        List<KeptEvent> events = new ArrayList<>();
        while (from.hasRemaining()) {
            byte flags = from.get();
            events.add(new KeptEvent(
                    (flags & MAY_BEGIN) != 0,
                    (flags & PRECEDES_GAP) != 0,
                    from.getLong(),
                    Objects.requireNonNull(StoredRow.readSized(from))));
        }
        return events;
    }

    static void writeAll(List<KeptEvent> events, ByteSink into) {
        for (KeptEvent event : events) {
            into.writeByte((event.mayBegin ? MAY_BEGIN : 0) | (event.precedesGap ? PRECEDES_GAP : 0));
            into.writeLong(event.timestampMs);
            StoredRow.writeSized(event.value, into);
        }
    }

    static long valueBytes(List<KeptEvent> events) {
        long bytes = 0;
        for (KeptEvent event : events) {
            bytes += event.value.length;
        }
        return bytes;
    }
}
