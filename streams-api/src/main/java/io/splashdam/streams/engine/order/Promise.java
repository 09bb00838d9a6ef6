package io.splashdam.streams.engine.order;

import io.splashdam.streams.engine.watermark.HeldTimes;
import io.splashdam.streams.engine.watermark.WriterTime;

/**
 * Says which records need not wait for a writer; see {@link PromiseQueue}.
 *
 * @param position records of {@code round} and earlier rounds need not wait up to this position
 * @param completedRound records of this round and earlier ones need not wait at all, because the writer has processed
 *     all that its sources held then
 * @param time holds for all further records of the writer
 * @param stoppedMs the time from which a stopped application has left input that this promise passes over, or {@link
 *     HeldTimes#NOTHING}. The writer's records do not have this hold, because the writer does not know that it was passed
 */
public record Promise(long round, Position position, long completedRound, WriterTime time, long stoppedMs) {
    public static final Promise NONE = new Promise(0, Position.FIRST, 0, WriterTime.UNKNOWN);

    public Promise(long round, Position position, long completedRound, WriterTime time) {
        this(round, position, completedRound, time, HeldTimes.NOTHING);
    }

    /** Returns the promise of producers outside of the pipeline, which hold nothing back. */
    public static Promise ofProducers(long round) {
        return new Promise(round, Position.LAST, round, WriterTime.UNKNOWN);
    }

    /** Returns what both writers promise. The promises must be of the same round. */
    Promise and(Promise other) {
        return new Promise(
                round,
                Position.min(position, other.position),
                Math.min(completedRound, other.completedRound),
                time.and(other.time),
                Math.min(stoppedMs, other.stoppedMs));
    }

    /** Returns this promise with a further hold in {@link #stoppedMs}. */
    Promise withStop(long timeMs) {
        return new Promise(round, position, completedRound, time, Math.min(stoppedMs, timeMs));
    }

    /** Returns the promise for a reader that derives its own positions. */
    public Promise withoutPosition() {
        return new Promise(round, isComplete() ? Position.LAST : Position.FIRST, completedRound, time, stoppedMs);
    }

    /** Returns true if the writer and all tasks before it had nothing left to do. */
    public boolean isComplete() {
        return completedRound == round;
    }

    /** Returns the position up to which the records of a round need not wait. */
    public Position lowerBound(long ofRound) {
        return ofRound <= completedRound ? Position.LAST : ofRound <= round ? position : Position.FIRST;
    }
}
