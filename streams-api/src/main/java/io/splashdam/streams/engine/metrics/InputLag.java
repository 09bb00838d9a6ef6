package io.splashdam.streams.engine.metrics;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Estimates for how long the next record of a partition has been waiting. It has arrived between two measurements of the
 * end of the log. If its timestamp is older, it is an event time, and the arrival is interpolated by the offset.
 *
 * <p>Thread-safe. The lock is needed because the reader and the measurements are on different threads.
 */
final class InputLag {
    private static final int MAX_ENDS = 64;

    private final boolean isRepartition;

    /** The measured ends of the log that the reader has not passed, the oldest first. */
    private final List<End> ends = new ArrayList<>();

    private @Nullable End passed;
    private long nextOffset;
    private long timestampMs = InputLags.UNKNOWN_TIME;

    private record End(long offset, long measuredMs) {}

    /** @param isRepartition true if the records have the timestamps of an earlier topic, which are then ignored */
    InputLag(boolean isRepartition) {
        this.isRepartition = isRepartition;
    }

    synchronized void advance(long offset, long recordTimestampMs) {
        nextOffset = offset;
        timestampMs = recordTimestampMs < 0 || isRepartition ? timestampMs : recordTimestampMs;
    }

    synchronized long nextOffset() {
        return nextOffset;
    }

    /** Returns the lag for an end offset that was measured at the given time. */
    synchronized InputLags.Lag measure(long endOffset, long measuredMs, long nowMs) {
        if (ends.size() == MAX_ENDS) {
            removeDensest();
        }
        ends.add(new End(endOffset, measuredMs));
        while (!ends.isEmpty() && ends.get(0).offset() <= nextOffset) {
            passed = ends.remove(0);
        }
        return endOffset <= nextOffset
                ? new InputLags.Lag(0, 0)
                : new InputLags.Lag(endOffset - nextOffset, Math.max(0, nowMs - arrivalMs(ends.get(0))));
    }

    /** Keeps the measurements evenly spread over a long backlog. */
    private void removeDensest() {
        int densest = 1;
        for (int i = 2; i < ends.size() - 1; i++) {
            densest = gapWithoutMs(i) < gapWithoutMs(densest) ? i : densest;
        }
        ends.remove(densest);
    }

    private long gapWithoutMs(int index) {
        return ends.get(index + 1).measuredMs() - ends.get(index - 1).measuredMs();
    }

    /** @param seen the first measurement at which the record was in the log */
    private long arrivalMs(End seen) {
        End before = passed;
        if (before == null || before.offset() > nextOffset || timestampMs >= before.measuredMs()) {
            return timestampMs < 0 ? seen.measuredMs() : Math.min(timestampMs, seen.measuredMs());
        }
        double share = (double) (nextOffset + 1 - before.offset()) / (seen.offset() - before.offset());
        return before.measuredMs() + Math.round(share * (seen.measuredMs() - before.measuredMs()));
    }
}
