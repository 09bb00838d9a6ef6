package io.splashdam.streams.engine.operator;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;

/**
 * Counts the records that arrived after their windows had closed. If the topology has a node for late records, they are
 * also forwarded to it, with headers that name the missed window.
 *
 * <p>Owned by the task's thread.
 */
public final class LateRecords {
    /**
     * The suffix of the node that receives the late records of an operator. The name of the node is the operator's name
     * followed by this suffix.
     */
    public static final String NODE_SUFFIX = "-late";

    /**
     * Header with the start of the missed window, in milliseconds since 1970 as text. If the record missed several
     * windows, this is the last one.
     */
    public static final String WINDOW_START = "splashdam.late.window.start";

    /** Header with the end of the missed window, in milliseconds since 1970 as text. */
    public static final String WINDOW_END = "splashdam.late.window.end";

    /**
     * Header with the time up to which windows were closed when the record arrived, in milliseconds since 1970 as text.
     */
    public static final String CLOSED_UP_TO = "splashdam.late.closed.up.to";

    private final Runnable countDropped;
    private final Output output;
    private final boolean isForwarded;
    private long startMs;
    private long endMs;
    private boolean isMissed;

    private LateRecords(OperatorContext context, boolean isForwarded) {
        this.countDropped = context.dropCounter();
        this.output = context.output();
        this.isForwarded = isForwarded;
        if (isForwarded) {
            output.excludeChild(context.name() + NODE_SUFFIX);
        }
    }

    /**
     * Creates the object for an operator.
     *
     * @param isForwarded true if late records are forwarded to the node with the operator's name and {@link
     *     #NODE_SUFFIX}
     */
    public static LateRecords of(OperatorContext context, boolean isForwarded) {
        return new LateRecords(context, isForwarded);
    }

    /** Notes that the current record arrived too late for a window. */
    public void addMissedWindow(long windowStartMs, long windowEndMs) {
        countDropped.run();
        isMissed = true;
        startMs = windowStartMs;
        endMs = windowEndMs;
    }

    /**
     * Completes the current record. It is late if it missed a window and no other window accepted it.
     *
     * @param isTaken true if at least one window accepted the record
     */
    public void finishRecord(Row in, boolean isTaken, long closedUpToMs) {
        if (isMissed && !isTaken && isForwarded) {
            List<Header> headers = new ArrayList<>(in.headers());
            headers.add(header(WINDOW_START, startMs));
            headers.add(header(WINDOW_END, endMs));
            headers.add(header(CLOSED_UP_TO, closedUpToMs));
            output.forwardToExcluded(in.withHeaders(headers));
        }
        isMissed = false;
    }

    private static Header header(String name, long timeMs) {
        return new RecordHeader(name, Long.toString(timeMs).getBytes(StandardCharsets.UTF_8));
    }
}
