package io.splashdam.streams.engine.log;

import io.splashdam.streams.engine.order.SnapshotHeader;
import io.splashdam.streams.engine.source.Snapshot;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * Describes the latest snapshot of a source. Each transaction of the snapshot writes it to {@code ID-splashdam-records}
 * (docs/internals/design/time.md).
 *
 * <pre>
 *   key: load/SOURCE      value: number SPACE transactions SPACE ("open" | "ended")
 * </pre>
 *
 * @param transactions the number of transactions so far, which shows that the snapshot makes progress
 */
public record SnapshotState(long number, long transactions, boolean isOpen) {
    /** The state of a source that has never had a snapshot. */
    public static final SnapshotState NONE = new SnapshotState(0, 0, false);

    /** The type of these records, as it is stored. */
    public static final String TYPE = "load";

    /** Precedes the name of the source in a key. */
    public static final String KEY_PREFIX = TYPE + "/";

    private static final Pattern TEXT = Pattern.compile("([0-9]{1,18}) ([0-9]{1,18}) (open|ended)");

    /** Returns {@link #NONE} for a missing or unknown value. */
    public static SnapshotState parse(@Nullable String text) {
        Matcher matcher = TEXT.matcher(text == null ? "" : text);
        if (!matcher.matches()) {
            return NONE;
        }
        return new SnapshotState(
                Long.parseLong(matcher.group(1)),
                Long.parseLong(matcher.group(2)),
                matcher.group(3).equals("open"));
    }

    /** Returns the state of this snapshot if it ends without further records. */
    public SnapshotState ended() {
        return new SnapshotState(number, transactions, false);
    }

    /**
     * Returns the header by which a record names this snapshot. It must precede all other headers of the record.
     *
     * @param isBounded true if the source stops at the end of its data
     */
    public Header header(String pipeline, String source, boolean isBounded) {
        return SnapshotHeader.naming(new Snapshot(new Snapshot.Origin(pipeline, source), number, isBounded));
    }

    public String text() {
        return number + " " + transactions + (isOpen ? " open" : " ended");
    }
}
