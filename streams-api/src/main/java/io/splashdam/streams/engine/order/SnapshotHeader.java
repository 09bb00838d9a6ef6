package io.splashdam.streams.engine.order;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.streams.engine.source.Snapshot;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.jspecify.annotations.Nullable;

/**
 * Writes and reads the two headers of the records that sources copy. One names the {@link Snapshot} of a record
 * (docs/internals/design/time.md). The other gives a row its logical time, because its timestamp only says when it was
 * read (docs/internals/design/start-order.md). The first byte is no version of a {@link PositionHeader}, so these
 * records have no writer.
 *
 * <pre>
 *   splashdam.position   kind:1  number:8  pipeline TAB source    the first header of a record
 *   splashdam.position   readers:1  logical-time:8                the last header
 * </pre>
 */
public final class SnapshotHeader {
    public static final long NONE = -1;

    private static final byte FOR_TABLES = -1;
    private static final byte FOR_ALL = -2;
    private static final byte NAME_IN_BOUNDED_RUN = -3;
    private static final byte NAME_IN_SERVICE = -4;
    private static final int BYTES = 1 + Long.BYTES;

    private SnapshotHeader() {}

    /** Returns the header that names a snapshot. It must precede all other headers of its record. */
    public static Header naming(Snapshot snapshot) {
        byte[] origin = (snapshot.origin().pipeline() + "\t" + snapshot.origin().source()).getBytes(UTF_8);
        ByteBuffer value = ByteBuffer.allocate(BYTES + origin.length)
                .put(snapshot.isBounded() ? NAME_IN_BOUNDED_RUN : NAME_IN_SERVICE)
                .putLong(snapshot.number())
                .put(origin);
        return new RecordHeader(PositionHeader.KEY, value.array());
    }

    /** Returns true if the first header of a record names a snapshot. */
    public static boolean namesSnapshot(List<Header> headers) {
        return snapshot(headers) != null;
    }

    /** Returns the snapshot that a record names, or null. */
    public static @Nullable Snapshot snapshot(List<Header> headers) {
        if (headers.isEmpty() || !PositionHeader.KEY.equals(headers.get(0).key())) {
            return null;
        }
        byte[] value = headers.get(0).value();
        if (value == null
                || value.length <= BYTES
                || (value[0] != NAME_IN_BOUNDED_RUN && value[0] != NAME_IN_SERVICE)) {
            return null;
        }
        String origin = new String(value, BYTES, value.length - BYTES, UTF_8);
        int tab = origin.indexOf('\t');
        if (tab < 0) {
            return null;
        }
        return new Snapshot(
                new Snapshot.Origin(origin.substring(0, tab), origin.substring(tab + 1)),
                ByteBuffer.wrap(value).getLong(1),
                value[0] == NAME_IN_BOUNDED_RUN);
    }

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
