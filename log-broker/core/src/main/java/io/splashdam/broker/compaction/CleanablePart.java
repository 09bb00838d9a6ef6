package io.splashdam.broker.compaction;

import java.util.List;

/**
 * Describes the part of a log that can be cleaned now, and the sizes that decide whether cleaning is due.
 *
 * @param from the first dirty offset
 * @param to the first offset that must not be cleaned, because of an open transaction, {@code min.compaction.lag.ms} or
 *     the active segment
 * @param cleanBytes the size of the segments below {@code from}
 * @param dirtyBytes the size of the segments between {@code from} and {@code to}
 * @param isOverdue whether a dirty record is older than {@code max.compaction.lag.ms}
 */
public record CleanablePart(long from, long to, long cleanBytes, long dirtyBytes, boolean isOverdue) {
    /** The {@link RolledSegment#maxTimestampMs} of a segment whose records have no timestamp. */
    public static final long NO_TIMESTAMP = -1;

    /**
     * Describes a segment that is no longer written.
     *
     * @param firstTimestampMs the timestamp of the first batch, or {@link #NO_TIMESTAMP} if it is not known
     */
    public record RolledSegment(
            long baseOffset, long nextOffset, long bytes, long firstTimestampMs, long maxTimestampMs) {}

    /**
     * Holds the settings {@code min.cleanable.dirty.ratio}, {@code min.compaction.lag.ms} and
     * {@code max.compaction.lag.ms}.
     */
    public record Rules(double minDirtyRatio, long minLagMs, long maxLagMs) {}

    /**
     * Determines the cleanable part of a log.
     *
     * @param rolled all segments except the active one, the oldest first
     * @param cleanedTo the end of the part that has been cleaned before
     * @param limit the first offset that must not be cleaned because of the high watermark, the checkpoint or an open
     *     transaction
     */
    public static CleanablePart of(List<RolledSegment> rolled, long cleanedTo, long limit, Rules rules, long nowMs) {
        if (rolled.isEmpty()) {
            return new CleanablePart(limit, limit, 0, 0, false);
        }
        long from = Math.max(cleanedTo, rolled.get(0).baseOffset());
        long to = Math.min(limit, rolled.getLast().nextOffset());
        to = Math.max(from, Math.min(to, firstWithinMinLag(rolled, from, rules, nowMs)));
        long cleanBytes = 0;
        long dirtyBytes = 0;
        boolean isOverdue = false;
        for (RolledSegment segment : rolled) {
            if (segment.nextOffset() <= from) {
                cleanBytes += segment.bytes();
            } else if (segment.baseOffset() < to) {
                dirtyBytes += segment.bytes();
                isOverdue |= segment.firstTimestampMs() >= 0 && nowMs - segment.firstTimestampMs() > rules.maxLagMs();
            }
        }
        return new CleanablePart(from, to, cleanBytes, dirtyBytes, isOverdue);
    }

    private static long firstWithinMinLag(List<RolledSegment> rolled, long from, Rules rules, long nowMs) {
        if (rules.minLagMs() > 0) {
            for (RolledSegment segment : rolled) {
                if (segment.nextOffset() > from && segment.maxTimestampMs() > nowMs - rules.minLagMs()) {
                    return segment.baseOffset();
                }
            }
        }
        return Long.MAX_VALUE;
    }

    /** Returns the share of dirty bytes, between 0 and 1. */
    public double dirtyRatio() {
        return dirtyBytes == 0 ? 0 : (double) dirtyBytes / (cleanBytes + dirtyBytes);
    }

    /**
     * Returns whether the log should be cleaned. As in Kafka, this is the case if the dirty ratio exceeds its minimum
     * or a record is overdue.
     */
    public boolean isDue(Rules rules) {
        return from < to && dirtyBytes > 0 && (isOverdue || dirtyRatio() > rules.minDirtyRatio());
    }
}
