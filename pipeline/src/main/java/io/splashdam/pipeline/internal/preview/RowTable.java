package io.splashdam.pipeline.internal.preview;

import io.splashdam.pipeline.internal.index.Digest;
import io.splashdam.pipeline.internal.index.DigestTable;
import io.splashdam.pipeline.internal.preview.Results.Result;
import io.splashdam.pipeline.internal.reread.RecordBag;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Holds the last value of each key in both versions as a hash, and counts the outcomes. The results of the candidate
 * are added first, then the settled live ones, the unsettled ones and the later ones. Used by one thread.
 */
final class RowTable implements AutoCloseable {
    /** The hash of a deleted row, and the place of a row that has no record. */
    private static final long NONE = 0;

    private static final int OFFSET_BITS = 44;

    /** The column with the newest timestamp of the side that is being added. Afterwards, it is free for {@link #setNote}. */
    private static final int TIME_MS = 4;

    private static final int FLAGS = 5;
    private static final int COLUMNS = 6;
    private static final long MAY_HAVE_EXPIRED = 1;
    private static final long IS_UNSETTLED = 2;
    private static final long HAS_BEEN_EQUAL = 4;
    private static final long HAS_NOTE = 8;

    private static final Set<Outcome> DIFFERENT = EnumSet.of(Outcome.CHANGED, Outcome.NEW, Outcome.GONE);

    private final DigestTable table = new DigestTable(COLUMNS);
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

    /** Says where a result is. */
    enum Origin {
        CANDIDATE,
        /** The live topic may no longer have this result of the candidate. */
        OLD_CANDIDATE,
        SETTLED,
        UNSETTLED,
        /** The live version has written it after the cut, to a compacted topic. */
        LATER
    }

    /** Holds what the table needs of a result. */
    record Update(Origin origin, Digest key, long hash, long place, long timestampMs) {
        static final int NUMBERS = 5;
        private static final List<Origin> ORIGINS = List.of(Origin.values());
        private static final int ORIGIN_BITS = 3;

        static Update of(Origin origin, Digest key, Result result) {
            return new Update(origin, key, RowTable.hash(result), placeOf(result), result.timestampMs());
        }

        void write(ByteBuffer to) {
            to.putLong(key.high()).putLong(key.low()).putLong(hash).putLong(timestampMs);
            to.putLong(place << ORIGIN_BITS | origin.ordinal());
        }

        static Update read(ByteBuffer from) {
            var key = new Digest(from.getLong(), from.getLong());
            long hash = from.getLong();
            long timestampMs = from.getLong();
            long last = from.getLong();
            Origin origin = ORIGINS.get((int) last & ((1 << ORIGIN_BITS) - 1));
            return new Update(origin, key, hash, last >>> ORIGIN_BITS, timestampMs);
        }
    }

    void add(Update update) {
        long slot = begin(update.key);
        switch (update.origin) {
            case CANDIDATE, OLD_CANDIDATE -> addCandidate(slot, update);
            case SETTLED -> replace(slot, Side.LIVE, update);
            case UNSETTLED -> addUnsettled(slot, update);
            case LATER -> addLater(slot);
        }
        end(slot);
    }

    private void addCandidate(long slot, Update update) {
        candidateRows -= table.get(slot, Side.CANDIDATE.hash) == NONE ? 0 : 1;
        if (replace(slot, Side.CANDIDATE, update)) {
            table.set(slot, FLAGS, update.origin == Origin.OLD_CANDIDATE ? MAY_HAVE_EXPIRED : 0);
        }
        candidateRows += table.get(slot, Side.CANDIDATE.hash) == NONE ? 0 : 1;
    }

    /** Any of the values around the cut may be the one that belongs to it. */
    private void addUnsettled(long slot, Update update) {
        long candidate = table.get(slot, Side.CANDIDATE.hash);
        boolean isEqual =
                candidate != NONE && (candidate == table.get(slot, Side.LIVE.hash) || candidate == update.hash);
        table.set(slot, FLAGS, table.get(slot, FLAGS) | IS_UNSETTLED | (isEqual ? HAS_BEEN_EQUAL : 0));
    }

    /** If no live record is left from before the cut, nothing says whether compaction has removed one. */
    private void addLater(long slot) {
        if (table.get(slot, Side.LIVE.place) == NONE && table.get(slot, Side.CANDIDATE.hash) != NONE) {
            table.set(slot, FLAGS, table.get(slot, FLAGS) | IS_UNSETTLED);
        }
    }

    /** Returns true if the table has a key, or fewer keys than a bucket. */
    boolean hasRoomFor(Digest key) {
        return table.size() < Buckets.ENTRIES_PER_BUCKET || table.find(key) != DigestTable.MISSING;
    }

    /** Counts the updates of keys that the table does not have. It keeps only the rows that differ. */
    void addAll(Buckets.Bucket updates) throws IOException {
        try (var other = new RowTable()) {
            other.table.reserve(Math.min(updates.size() / 2, Buckets.ENTRIES_PER_BUCKET));
            updates.forEach(entry -> other.add(Update.read(entry)));
            Arrays.setAll(counts, outcome -> counts[outcome] + other.counts[outcome]);
            candidateRows += other.candidateRows;
            if (DIFFERENT.stream().anyMatch(outcome -> other.count(outcome) > 0)) {
                updates.forEach(entry -> copyIfDifferent(Update.read(entry).key, other));
            }
        }
    }

    private void copyIfDifferent(Digest key, RowTable other) {
        long from = other.table.find(key);
        if (DIFFERENT.contains(other.outcome(from))) {
            long slot = table.add(key);
            for (int column = 0; column < COLUMNS; column++) {
                table.set(slot, column, other.table.get(from, column));
            }
        }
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
    private boolean replace(long slot, Side side, Update update) {
        long place = table.get(slot, side.place);
        long newestMs = place == NONE ? Long.MIN_VALUE : table.get(slot, TIME_MS);
        if (update.timestampMs < newestMs && place >>> OFFSET_BITS != update.place >>> OFFSET_BITS) {
            return false;
        }
        table.set(slot, side.hash, update.hash);
        table.set(slot, side.place, update.place);
        table.set(slot, TIME_MS, Math.max(newestMs, update.timestampMs));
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
