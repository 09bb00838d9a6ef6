package io.splashdam.streams.engine.time;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Holds what one writer has promised about its further records in one partition.
 *
 * <p>Promises come from <em>rounds</em>, in which a thread asks the log how far the writers are. They cover only records
 * that were in the log before the round began: a writer that has processed all its input can get older records a
 * moment later. A promise applies when the partition has been read up to the end that it had in that round.
 *
 * <p>Pure. Owned by the stream thread.
 */
public final class Frontier {
    private static final int MAX_PENDING = 64;

    private final Deque<Pending> pending = new ArrayDeque<>();
    private Promise promise = Promise.NONE;

    /**
     * Says which records need not wait for a writer.
     *
     * @param position records of {@code round} and earlier rounds need not wait up to this position
     * @param completedRound records of this round and earlier ones need not wait at all, because the writer has
     *     processed all that its sources held then
     */
    public record Promise(long round, Position position, long completedRound) {
        public static final Promise NONE = new Promise(0, Position.FIRST, 0);

        /** Returns the promise of producers outside of the pipeline, which hold nothing back. */
        public static Promise ofProducers(long round) {
            return new Promise(round, Position.LAST, round);
        }

        /** Returns what both writers promise. The promises must be of the same round. */
        Promise and(Promise other) {
            return new Promise(
                    round, Position.min(position, other.position), Math.min(completedRound, other.completedRound));
        }

        /** Returns the promise for a reader that derives its own positions. */
        public Promise withoutPosition() {
            return new Promise(round, completedRound == round ? Position.LAST : Position.FIRST, completedRound);
        }
    }

    private record Pending(long endOffset, Promise promise) {}

    /** Adds a promise about the records from an offset on. */
    public void add(long endOffset, Promise next) {
        if (pending.size() == MAX_PENDING || (!pending.isEmpty() && pending.getLast().endOffset >= endOffset)) {
            pending.removeLast();
        }
        pending.add(new Pending(endOffset, next));
    }

    /** Returns the latest promise that applies when all records before an offset have been processed. */
    Promise at(long offset) {
        while (!pending.isEmpty() && pending.getFirst().endOffset <= offset) {
            promise = pending.removeFirst().promise;
        }
        return promise;
    }

    /** Implements {@link Merge.Input#frontier} for an input that has no records before an offset. */
    public Position at(long offset, long round) {
        Promise kept = at(offset);
        return round <= kept.completedRound ? Position.LAST : round <= kept.round ? kept.position : Position.FIRST;
    }
}
