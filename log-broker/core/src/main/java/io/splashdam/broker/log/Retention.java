package io.splashdam.broker.log;

import io.splashdam.broker.log.segment.Segment;
import java.io.IOException;
import java.util.List;

/**
 * Decides which segments are deleted because of the retention settings of a topic. Only {@link #timeOf} reads files.
 */
final class Retention {
    private Retention() {}

    /**
     * A rolled segment that may be deleted.
     *
     * @param nextOffset the base offset of the next segment
     * @param isExpired whether {@code retention.ms} has passed
     */
    record Candidate(long nextOffset, long bytes, boolean isExpired) {}

    /**
     * Returns the new log start offset, or -1 if no segment is deleted. Segments are deleted from the oldest on if they
     * are expired, or if the log still has at least {@code retention.bytes} without them. Segments that reach beyond
     * {@code removable} are kept.
     */
    static long startOffset(List<Candidate> rolled, LogConfig config, long sizeBytes, long removable) {
        long start = -1;
        long excess = config.retentionBytes() < 0 ? Long.MIN_VALUE : sizeBytes - config.retentionBytes();
        for (Candidate candidate : rolled) {
            boolean isTooMuch = config.retentionBytes() >= 0 && excess - candidate.bytes() >= 0;
            if (candidate.nextOffset() > removable || !candidate.isExpired() && !isTooMuch) {
                break;
            }
            excess -= candidate.bytes();
            start = candidate.nextOffset();
        }
        return start;
    }

    /**
     * Returns the greatest timestamp of the records. If they have none, returns the creation time of the segment, which
     * is not exact after a restart.
     */
    static long timeOf(Segment segment) throws IOException {
        long newest = segment.maxTimestampMs();
        return newest >= 0 ? newest : segment.createdMs();
    }
}
