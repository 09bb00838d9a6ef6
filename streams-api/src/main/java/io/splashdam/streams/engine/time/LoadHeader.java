package io.splashdam.streams.engine.time;

import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;

/**
 * Gives a row that a starting pipeline copies its logical time. The timestamp of such a row only says when it was read
 * (ADR 169). The first byte is no version of a {@link PositionHeader}, so the row has no writer.
 *
 * <pre>
 *   splashdam.position   readers:1  logical-time:8
 * </pre>
 */
public final class LoadHeader {
    public static final long NONE = -1;

    private static final byte FOR_TABLES = -1;
    private static final byte FOR_ALL = -2;
    private static final int BYTES = 1 + Long.BYTES;

    private LoadHeader() {}

    /** @param isOnlyForTables true if streams that read the same topic keep the order of its timestamps */
    public static Header of(long timeMs, boolean isOnlyForTables) {
        ByteBuffer value = ByteBuffer.allocate(BYTES)
                .put(isOnlyForTables ? FOR_TABLES : FOR_ALL)
                .putLong(timeMs);
        return new RecordHeader(PositionHeader.KEY, value.array());
    }

    /** Returns the logical time that a record has for a reader, or {@link #NONE}. */
    public static long timeMs(List<Header> headers, boolean isTable) {
        Header header = PositionHeader.find(headers);
        byte[] value = header != null && PositionHeader.KEY.equals(header.key()) ? header.value() : null;
        return value != null && value.length == BYTES && (value[0] == FOR_ALL || (value[0] == FOR_TABLES && isTable))
                ? ByteBuffer.wrap(value).getLong(1)
                : NONE;
    }
}
