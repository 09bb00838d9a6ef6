package io.splashdam.streams.engine.operator;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.DroppedRecords.Cause;
import io.splashdam.streams.engine.metrics.DropCounts;
import io.splashdam.streams.engine.remedy.Remedy;
import io.splashdam.streams.engine.time.EventClock;
import io.splashdam.streams.engine.time.PartitionTimes;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.jspecify.annotations.Nullable;

/**
 * Handles the records that arrived after their windows had closed. If the topology has a node for late records, they
 * are forwarded to it, with headers that name the missed window. Otherwise they are reported as dropped.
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

    private final Drops drops;
    private final EventClock clock;
    private final boolean usesWatermarks;
    private final boolean isOrderOfTime;
    private final PartitionTimes partitionTimes = new PartitionTimes();
    private final Output output;
    private final boolean isForwarded;
    private final long graceMs;
    private long firstEndMs;
    private long startMs;
    private long endMs;
    private boolean isMissed;
    private boolean hasReceived;

    // The record with the greatest timestamp that the operator has received.
    private long latestMs = Long.MIN_VALUE;
    private @Nullable TopicPartition latestPartition;
    private long latestOffset;

    /** The windows up to this time were closed before the first record, usually by an earlier run. */
    private long closedAtStartMs = Long.MIN_VALUE;

    private LateRecords(OperatorContext context, boolean isForwarded, long graceMs) {
        this.drops = context.drops();
        this.clock = context.clock();
        this.usesWatermarks = context.progress().usesWatermarks();
        this.isOrderOfTime = context.isOrderOfTime();
        this.output = context.output();
        this.isForwarded = isForwarded;
        this.graceMs = graceMs;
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
    public static LateRecords of(OperatorContext context, boolean isForwarded, long graceMs) {
        return new LateRecords(context, isForwarded, graceMs);
    }

    /** Returns true if late records are results, whose headers show the time of the operator. */
    public boolean isForwarded() {
        return isForwarded;
    }

    /** Notes that the current record arrived too late for a window. */
    public void addMissedWindow(long windowStartMs, long windowEndMs) {
        drops.addToMetric();
        firstEndMs = isMissed ? Math.min(firstEndMs, windowEndMs) : windowEndMs;
        isMissed = true;
        startMs = windowStartMs;
        endMs = windowEndMs;
    }

    /**
     * Completes the current record. It is late if it missed a window and no other window accepted it.
     *
     * @param isTaken true if at least one window accepted the record
     * @param streamTimeMs the operator's stream time or watermark
     */
    public void finishRecord(Row in, boolean isTaken, long closedUpToMs, long streamTimeMs) {
        if (!hasReceived) {
            hasReceived = true;
            // The end of an earlier run closes windows without advancing the stream time.
            boolean isTooOldToClose = in.timestampMs() < streamTimeMs || in.timestampMs() - graceMs < closedUpToMs;
            closedAtStartMs = isTooOldToClose ? closedUpToMs : Long.MIN_VALUE;
        }
        Origin origin = in.origin();
        TopicPartition read = origin == null || usesWatermarks ? null : origin.read();
        if (read != null) {
            partitionTimes.add(read, in.timestampMs());
        }
        if (in.timestampMs() > latestMs && origin != null && clock.admits(in.timestampMs())) {
            latestMs = in.timestampMs();
            latestPartition = origin.read();
            latestOffset = origin.readOffset();
        }
        if (isMissed && !isTaken && isForwarded) {
            List<Header> headers = new ArrayList<>(in.headers());
            headers.add(header(WINDOW_START, startMs));
            headers.add(header(WINDOW_END, endMs));
            headers.add(header(CLOSED_UP_TO, closedUpToMs));
            output.forwardToExcluded(in.withHeaders(headers));
            drops.report(Cause.SAVED_LATE, origin, in.timestampMs(), () -> details(streamTimeMs, null));
        } else if (isMissed) {
            long closingMs = endMs + (streamTimeMs - closedUpToMs);
            // No partition of this run has closed a window that was closed at its start.
            boolean wasClosedAtStart = endMs <= closedAtStartMs;
            TopicPartition ahead =
                    read == null || isTaken || wasClosedAtStart ? null : partitionTimes.aheadAt(closingMs);
            Cause cause =
                    isTaken ? Cause.LATE_FOR_SOME_WINDOWS : ahead != null ? Cause.LATE_PARTITION_BEHIND : Cause.LATE;
            drops.reportLate(
                    cause, in, () -> details(streamTimeMs, ahead), () -> remedy(cause, read == null ? null : origin));
            // Otherwise another stream of a cogroup has closed the window, at an unknown time.
            if (!isTaken && firstEndMs <= closedUpToMs) {
                // Windows that stay open have a grace period without a limit, but an earlier run may have closed them.
                long reachedMs = wasClosedAtStart
                        ? Math.min(graceMs + closedUpToMs, Math.max(streamTimeMs, closedUpToMs))
                        : graceMs + closedUpToMs;
                drops.addLateness(reachedMs - firstEndMs + 1, wasClosedAtStart);
            }
        }
        isMissed = false;
    }

    /** Names the missed window, and what has closed it. */
    private String details(long streamTimeMs, @Nullable TopicPartition ahead) {
        String window =
                startMs == endMs ? "" : ", window " + DropCounts.time(startMs) + " to " + DropCounts.time(endMs);
        String time = (usesWatermarks ? ", watermark " : ", stream time ") + DropCounts.time(streamTimeMs);
        if (endMs <= closedAtStartMs) {
            return window + time + ", closed by an earlier run";
        }
        return window
                + time
                + (ahead == null
                        ? describeLatest(streamTimeMs)
                        : ", closed by partition " + ahead.partition() + " of " + ahead.topic());
    }

    /** @param origin null if watermarks are in use */
    private String remedy(Cause cause, @Nullable Origin origin) {
        if (endMs <= closedAtStartMs) {
            return "To count them, use " + Remedy.RECALCULATE_OR_RESET + ", unless a recalculation follows by itself";
        }
        TopicPartition read = origin == null ? null : origin.read();
        if (cause == Cause.LATE_PARTITION_BEHIND
                || origin == null
                || read == null
                || !read.topic().endsWith("-repartition")) {
            return cause.remedy();
        }
        // The partition from which the record came before the repartitioning is unknown.
        return isOrderOfTime && origin.isOfBlock()
                ? "Use a longer grace period, or Consumed.withWatermarks if a producer lags"
                : "To keep the order of time in a repartitioning, set exchange=packed and processing.order=time, or use Consumed.withWatermarks";
    }

    /** Names the record that has advanced the time, unless it was one of an earlier run, or of the other side of a join. */
    private String describeLatest(long streamTimeMs) {
        return latestPartition == null || latestMs < streamTimeMs
                ? ""
                : ", advanced by the record at " + Drops.position(latestPartition, latestOffset, -1);
    }

    private static Header header(String name, long timeMs) {
        return new RecordHeader(name, Long.toString(timeMs).getBytes(StandardCharsets.UTF_8));
    }
}
