package io.splashdam.pipeline.internal.preview;

import io.splashdam.pipeline.internal.index.Digest;
import io.splashdam.pipeline.internal.index.DigestTable;
import io.splashdam.pipeline.internal.preview.Results.Result;
import io.splashdam.pipeline.internal.reread.RecordBag;
import java.util.OptionalLong;

/**
 * Holds the last value of each key in both versions as a hash, outside the heap, and counts the outcomes. The results of the candidate
 * are added first, then the settled live ones, and then the unsettled ones. Used by one thread.
 */
final class RowTable implements AutoCloseable {
    /** The hash of a deleted row, and the place of a row that has no record. */
    private static final long NONE = 0;

    private static final int OFFSET_BITS = 44;

    /** The column with the newest timestamp of the side that is being added. Afterwards, it is free for {@link #setNote}. */
    private static final int TIME_MS = 4;

    private static final int FLAGS = 5;
    private static final long MAY_HAVE_EXPIRED = 1;
    private static final long IS_UNSETTLED = 2;
    private static final long HAS_BEEN_EQUAL = 4;
    private static final long HAS_NOTE = 8;

    private final DigestTable table = new DigestTable(6);
    private final long[] counts = new long[Outcome.values().length];
    private long candidateRows;

    enum Outcome {
        /** Neither version has a row. */
        ABSENT,
        SAME,
        CHANGED,
        NEW,
        GONE,
        UNSETTLED,
        EXPIRED
    }

    /** Names the columns with the hash of a version's last value, and with the partition and offset of its record. */
    enum Side {
        CANDIDATE(0, 1),
        LIVE(2, 3);

        private final int hash;
        private final int place;

        Side(int hash, int place) {
            this.hash = hash;
            this.place = place;
        }
    }

    void addCandidate(Digest key, Result result, boolean mayHaveExpired) {
        long slot = begin(key);
        candidateRows -= table.get(slot, Side.CANDIDATE.hash) == NONE ? 0 : 1;
        if (replace(slot, Side.CANDIDATE, result)) {
            table.set(slot, FLAGS, mayHaveExpired ? MAY_HAVE_EXPIRED : 0);
        }
        candidateRows += table.get(slot, Side.CANDIDATE.hash) == NONE ? 0 : 1;
        end(slot);
    }

    void addSettled(Digest key, Result result) {
        long slot = begin(key);
        replace(slot, Side.LIVE, result);
        end(slot);
    }

    /** Any of the values around the cut may be the one that belongs to it. */
    void addUnsettled(Digest key, Result result) {
        long slot = begin(key);
        long candidate = table.get(slot, Side.CANDIDATE.hash);
        boolean isEqual =
                candidate != NONE && (candidate == table.get(slot, Side.LIVE.hash) || candidate == hash(result));
        table.set(slot, FLAGS, table.get(slot, FLAGS) | IS_UNSETTLED | (isEqual ? HAS_BEEN_EQUAL : 0));
        end(slot);
    }

    private long begin(Digest key) {
        long slot = table.add(key);
        counts[outcome(slot).ordinal()]--;
        return slot;
    }

    private void end(long slot) {
        counts[outcome(slot).ordinal()]++;
    }

    /** As in a sink, the later record of a partition wins, and the newer one of different partitions. Returns false if the result loses. */
    private boolean replace(long slot, Side side, Result result) {
        long place = table.get(slot, side.place);
        long newestMs = place == NONE ? Long.MIN_VALUE : table.get(slot, TIME_MS);
        if (result.timestampMs() < newestMs && place >>> OFFSET_BITS != result.partition()) {
            return false;
        }
        table.set(slot, side.hash, hash(result));
        table.set(slot, side.place, placeOf(result));
        table.set(slot, TIME_MS, Math.max(newestMs, result.timestampMs()));
        return true;
    }

    private static long hash(Result result) {
        return result.value() == null ? NONE : RecordBag.hash(null, result.value()) | 1;
    }

    private static long placeOf(Result result) {
        return ((long) result.partition() << OFFSET_BITS) + result.offset() + 1;
    }

    /** Returns the slot of a key if a result is its last one on a side, or else {@link DigestTable#MISSING}. */
    long findLast(Digest key, Side side, Result result) {
        long slot = table.find(key);
        return slot != DigestTable.MISSING && table.get(slot, side.place) == placeOf(result)
                ? slot
                : DigestTable.MISSING;
    }

    Outcome outcome(long slot) {
        long flags = table.get(slot, FLAGS);
        if ((flags & IS_UNSETTLED) != 0) {
            return (flags & HAS_BEEN_EQUAL) != 0 ? Outcome.SAME : Outcome.UNSETTLED;
        }
        long candidate = table.get(slot, Side.CANDIDATE.hash);
        long live = table.get(slot, Side.LIVE.hash);
        if (candidate == NONE) {
            return live == NONE ? Outcome.ABSENT : Outcome.GONE;
        }
        if (live == NONE) {
            return (flags & MAY_HAVE_EXPIRED) != 0 && table.get(slot, Side.LIVE.place) == NONE
                    ? Outcome.EXPIRED
                    : Outcome.NEW;
        }
        return live == candidate ? Outcome.SAME : Outcome.CHANGED;
    }

    /** Keeps a number for a key, after all results have been added. */
    void setNote(long slot, long number) {
        table.set(slot, TIME_MS, number);
        table.set(slot, FLAGS, table.get(slot, FLAGS) | HAS_NOTE);
    }

    OptionalLong note(long slot) {
        return (table.get(slot, FLAGS) & HAS_NOTE) == 0
                ? OptionalLong.empty()
                : OptionalLong.of(table.get(slot, TIME_MS));
    }

    long count(Outcome outcome) {
        return counts[outcome.ordinal()];
    }

    long candidateRows() {
        return candidateRows;
    }

    @Override
    public void close() {
        table.close();
    }
}
