package io.splashdam.streams.engine.operator.join;

import io.splashdam.state.store.RawWindowStore;
import io.splashdam.streams.engine.operator.TaskProgress;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The state that both sides of a stream-stream join share: stream time, and the timestamp of the earliest
 * record that still waits for a match.
 *
 * <p>Owned by the task's thread.
 */
final class JoinTime {
    private @Nullable RawWindowStore left;
    private @Nullable RawWindowStore right;
    private long matches;
    private long streamTimeMs = TaskProgress.NONE;
    private long earliestWaitingMs = Long.MAX_VALUE;
    private boolean isResumed;

    /** False if the record at {@link #earliestWaitingMs} is unknown, or may have found a match. */
    private boolean isEarliestWaiting;

    /** The timestamp of a partner of the current record that had been forwarded as unmatched. */
    private long releasedPartnerMs = TaskProgress.NONE;

    void setStore(boolean isLeft, RawWindowStore store) {
        if (isLeft) {
            left = store;
        } else {
            right = store;
        }
    }

    RawWindowStore store(boolean isLeft) {
        return Objects.requireNonNull(isLeft ? left : right);
    }

    /**
     * Returns the latest timestamp of a late record: time has passed the end of its window and the grace period, so its
     * partners may have been deleted.
     */
    long lateUpToMs(long afterMs, long graceMs) {
        return latestMs() - Math.max(0, afterMs) - graceMs - 1;
    }

    /** Returns the time of the side that is ahead. */
    long latestMs() {
        return Math.max(streamTimeMs, Math.max(timeMs(left), timeMs(right)));
    }

    /** A stream that is joined with itself has only one store. */
    private static long timeMs(@Nullable RawWindowStore store) {
        return store == null ? 0 : Math.max(0, store.streamTimeMs());
    }

    void onReleasedPartner(long timestampMs) {
        releasedPartnerMs = timestampMs;
    }

    /** Returns what {@link #onReleasedPartner} has received since the last call, or -1. */
    long takeReleasedPartnerMs() {
        long takenMs = releasedPartnerMs;
        releasedPartnerMs = TaskProgress.NONE;
        return takenMs;
    }

    /** Returns the number of calls of {@link #onMatched}. */
    long matches() {
        return matches;
    }

    void advance(long timestampMs) {
        streamTimeMs = Math.max(streamTimeMs, timestampMs);
    }

    /** Calls {@code release} as if no match could arrive any more, and returns its result. Later records wait again. */
    boolean endInput(BooleanSupplier release) {
        long beforeMs = streamTimeMs;
        streamTimeMs = Long.MAX_VALUE;
        boolean hasReleased = release.getAsBoolean();
        streamTimeMs = beforeMs;
        return hasReleased;
    }

    long streamTimeMs() {
        return streamTimeMs;
    }

    void addWaiting(long timestampMs) {
        earliestWaitingMs = Math.min(earliestWaitingMs, timestampMs);
    }

    /**
     * Returns true at the first call only. After a restart, the store may hold waiting records whose timestamps are not
     * known yet.
     */
    boolean isFirstCheck() {
        boolean isFirst = !isResumed;
        isResumed = true;
        return isFirst;
    }

    /** Returns a time that is not after any waiting record, or {@code Long.MAX_VALUE} if there is none. */
    long oldestWaitingMs(WaitingRecords records) {
        if (!isEarliestWaiting) {
            isEarliestWaiting = true;
            try (WaitingRecords.Cursor cursor = records.cursor()) {
                earliestWaitingMs = cursor.next() ? cursor.waiting().timestampMs() : Long.MAX_VALUE;
            }
        }
        return earliestWaitingMs;
    }

    void onMatched(long timestampMs) {
        matches++;
        isEarliestWaiting &= timestampMs != earliestWaitingMs;
    }

    void earliestWaiting(long timestampMs) {
        earliestWaitingMs = timestampMs;
    }

    /**
     * Returns true if a record may have waited longer than {@code openMs}. Kafka Streams checks this at most once per
     * second of wall-clock time. This check depends on stream time only, so that the same input always produces the
     * same output.
     */
    boolean mayHaveExpired(long openMs) {
        return earliestWaitingMs != Long.MAX_VALUE && earliestWaitingMs + openMs < streamTimeMs();
    }
}
