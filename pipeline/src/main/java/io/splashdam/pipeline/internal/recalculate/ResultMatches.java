package io.splashdam.pipeline.internal.recalculate;

import io.splashdam.pipeline.internal.index.Digest;
import io.splashdam.pipeline.internal.index.DigestTable;

/**
 * Pairs the results of a replay with those that were sent. Two results are the same if they have the same key, and the same time or value.
 * Equal results are paired first, so the replayed results are passed twice: to {@link #reserve}, and then to {@link #take}.
 *
 * <p>Pure. Used by one thread.
 */
final class ResultMatches implements AutoCloseable {
    // The columns count the sent results that have no partner, and the pairs of equal results.
    private static final int UNPAIRED = 0;
    private static final int RESERVED = 1;

    private final DigestTable equal = new DigestTable(2);
    private final DigestTable byTime = new DigestTable(1);
    private final DigestTable byValue = new DigestTable(1);
    private long sentCount;

    void addSent(ResultHash result) {
        equal.increase(equal.add(whole(result)), UNPAIRED, 1);
        byTime.increase(byTime.add(time(result)), UNPAIRED, 1);
        byValue.increase(byValue.add(value(result)), UNPAIRED, 1);
        sentCount++;
    }

    void reserve(ResultHash result) {
        if (decrease(equal, whole(result), UNPAIRED)) {
            equal.increase(equal.find(whole(result)), RESERVED, 1);
            decrease(byTime, time(result), UNPAIRED);
            decrease(byValue, value(result), UNPAIRED);
        }
    }

    /** Returns true if a result has been sent. */
    boolean take(ResultHash result) {
        return decrease(equal, whole(result), RESERVED)
                || decrease(byTime, time(result), UNPAIRED)
                || decrease(byValue, value(result), UNPAIRED);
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
