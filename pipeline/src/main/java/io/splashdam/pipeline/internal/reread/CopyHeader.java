package io.splashdam.pipeline.internal.reread;

import io.splashdam.streams.engine.order.PositionHeader;
import io.splashdam.streams.engine.order.SnapshotHeader;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.jspecify.annotations.Nullable;

/**
 * Describes a record that a rewrite of its topic has copied (docs/internals/design/recalculation.md). The first byte is
 * no version of a {@link PositionHeader} and no kind of a {@link SnapshotHeader}. Functions and sinks do not see it.
 * Immutable.
 *
 * <pre>
 *   splashdam.position   kind:1  former-offset:8    the first header of a record
 * </pre>
 *
 * @param formerOffset the offset that the record had before the rewrite
 * @param isReplaced true if the record stays only if the new reading of its source has it too
 */
record CopyHeader(long formerOffset, boolean isReplaced) {

    private static final byte KEPT = -5;
    private static final byte REPLACED = -6;
    private static final int BYTES = 1 + Long.BYTES;

    /** Returns null unless a record is a copy. */
    static @Nullable CopyHeader of(List<Header> headers) {
        byte[] value =
                headers.isEmpty() || !PositionHeader.KEY.equals(headers.get(0).key())
                        ? null
                        : headers.get(0).value();
        return value != null && value.length == BYTES && (value[0] == KEPT || value[0] == REPLACED)
                ? new CopyHeader(ByteBuffer.wrap(value).getLong(1), value[0] == REPLACED)
                : null;
    }

    /** Returns the headers of a record as its writer has made them. The snapshot that it may name is over. */
    static List<Header> remove(List<Header> headers) {
        return of(headers) == null && !SnapshotHeader.namesSnapshot(headers)
                ? headers
                : headers.subList(1, headers.size());
    }

    /** Returns the headers for the copy of a record. */
    List<Header> addTo(List<Header> headers) {
        ByteBuffer value =
                ByteBuffer.allocate(BYTES).put(isReplaced ? REPLACED : KEPT).putLong(formerOffset);
        List<Header> all = new ArrayList<>(remove(headers));
        all.add(0, new RecordHeader(PositionHeader.KEY, value.array()));
        return all;
    }
}
