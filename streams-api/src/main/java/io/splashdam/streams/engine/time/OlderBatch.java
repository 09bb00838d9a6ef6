package io.splashdam.streams.engine.time;

import io.splashdam.streams.engine.plan.order.InputWait;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Finds the end of a batch of records that are older than the time of an operator. The first of them shows that the input has not been read up
 * to that time. The batch ends when none has arrived for a wait, and the log has then been read up to that time again.
 *
 * <p>After two minutes of such records, only the log is awaited. Otherwise a producer with a wrong clock would stop all timers.
 *
 * <p>Pure. Owned by the stream thread.
 */
final class OlderBatch {
    private final long waitMs;
    private boolean isOpen;
    private boolean hasGrown;

    // The times are those of ReadingTime.elapsedMs.
    private long beganMs;
    private long grownMs;

    /** Null until the wait has passed. */
    private @Nullable PendingTime read;

    private long readUpToMs;

    OlderBatch(long waitMs) {
        this.waitMs = waitMs;
        this.grownMs = -waitMs;
    }

    /** Adds a record. Without a wait, there are no batches. */
    void add() {
        isOpen = waitMs > 0;
        hasGrown = isOpen;
    }

    /** Called for a record that the operator receives in its turn. */
    void onNewerRecord(long timestampMs) {
        if (read != null) {
            read.reach(timestampMs);
        }
    }

    /**
     * Lets the wait pass, and then follows the log.
     *
     * @param timeMs the time of the operator
     * @param newestMs the time that it would have without holds. Older records that follow a newer one in the log have its logical time
     * @param skipsWait true if the input has ended
     */
    void advance(
            long elapsedMs,
            long timeMs,
            long newestMs,
            boolean skipsWait,
            long nextRound,
            LongUnaryOperator lowerBoundMs) {
        if (hasGrown) {
            hasGrown = false;
            beganMs = elapsedMs - grownMs >= waitMs ? elapsedMs : beganMs;
            grownMs = elapsedMs;
            read = isEndless(elapsedMs) ? read : null;
        }
        if (isOpen && read == null && (skipsWait || elapsedMs - grownMs >= waitMs || isEndless(elapsedMs))) {
            readUpToMs = timeMs;
            read = new PendingTime();
            read.offer(Math.max(timeMs, newestMs) + 1, nextRound);
        }
        if (read != null) {
            read.advance(lowerBoundMs);
        }
    }

    private boolean isEndless(long elapsedMs) {
        return elapsedMs - beganMs >= InputWait.LONG_MS;
    }

    /** Ends the batch if it has been read, and no part of it can be among the records that are held from a time on. Returns true in that case. */
    boolean tryEnd(long heldMs) {
        boolean hasEnded = isOpen && isRead() && heldMs >= readUpToMs;
        if (hasEnded) {
            end();
        }
        return hasEnded;
    }

    void end() {
        isOpen = false;
        hasGrown = false;
        read = null;
    }

    boolean isOpen() {
        return isOpen;
    }

    /** Returns false while the wait or the log delays the end of a batch. */
    boolean isRead() {
        return !isOpen || (!hasGrown && read != null && !read.isPending());
    }

    boolean awaitsLog() {
        return read != null && read.isPending();
    }
}
