package io.splashdam.pipeline.internal.recalculate;

import io.splashdam.pipeline.internal.index.Digest;
import io.splashdam.pipeline.internal.index.DigestTable;

/**
 * Pairs the results of a replay with those that were sent. Two results are the same if they have the same key, and the same time or value.
 * Equal results are paired first, so the replayed results are passed twice: to {@link #reserve}, and then to {@link #take}.
 *
 * <p>A result is <i>withdrawn</i> if it was sent, and an earlier replay has not repeated it. Only an equal result takes its place, because
 * it would otherwise hide a new result with its key and time for good.
 *
 * <p>Pure. Used by one thread.
 */
final class ResultMatches implements AutoCloseable {
    // The columns count the sent results that have no partner, the pairs of equal results, and the withdrawn results.
    private static final int UNPAIRED = 0;
    private static final int RESERVED = 1;
    private static final int WITHDRAWN = 2;

    private final DigestTable equal = new DigestTable(3);
    private final DigestTable byTime = new DigestTable(1);
    private final DigestTable byValue = new DigestTable(1);
    private long sentCount;

    void addSent(ResultHash result) {
        equal.increase(equal.add(whole(result)), UNPAIRED, 1);
        byTime.increase(byTime.add(time(result)), UNPAIRED, 1);
        byValue.increase(byValue.add(value(result)), UNPAIRED, 1);
        sentCount++;
    }

    void addWithdrawn(ResultHash result) {
        equal.increase(equal.add(whole(result)), WITHDRAWN, 1);
    }

    void reserve(ResultHash result) {
        if (decrease(equal, whole(result), UNPAIRED)) {
            equal.increase(equal.find(whole(result)), RESERVED, 1);
            decrease(byTime, time(result), UNPAIRED);
            decrease(byValue, value(result), UNPAIRED);
        } else if (decrease(equal, whole(result), WITHDRAWN)) {
            equal.increase(equal.find(whole(result)), RESERVED, 1);
        }
    }

    /** Returns true if a result has been sent. */
    boolean take(ResultHash result) {
        return decrease(equal, whole(result), RESERVED)
                || decrease(byTime, time(result), UNPAIRED)
                || decrease(byValue, value(result), UNPAIRED);
    }

    /** Returns true if the replay lacks a sent result. Called once for each of them, after {@link #take}. */
    boolean lacksSent(ResultHash result) {
        return decrease(equal, whole(result), UNPAIRED)
                && decrease(byTime, time(result), UNPAIRED)
                && decrease(byValue, value(result), UNPAIRED);
    }

    /** Does the same for a withdrawn result. */
    boolean lacksWithdrawn(ResultHash result) {
        return decrease(equal, whole(result), WITHDRAWN);
    }

    long sentCount() {
        return sentCount;
    }

    private static boolean decrease(DigestTable table, Digest digest, int column) {
        long slot = table.find(digest);
        if (slot == DigestTable.MISSING || table.get(slot, column) == 0) {
            return false;
        }
        table.increase(slot, column, -1);
        return true;
    }

    private static Digest whole(ResultHash result) {
        return Digest.of(result.ofKeyAndTime(), result.ofKeyAndValue());
    }

    private static Digest time(ResultHash result) {
        return Digest.of(result.ofKeyAndTime(), 0);
    }

    private static Digest value(ResultHash result) {
        return Digest.of(result.ofKeyAndValue(), 0);
    }

    @Override
    public void close() {
        equal.close();
        byTime.close();
        byValue.close();
    }
}
