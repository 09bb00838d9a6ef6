package io.splashdam.streams.engine.operator;

import io.splashdam.broker.console.JoinReport;
import io.splashdam.broker.console.StepReason;
import java.util.function.Supplier;

/**
 * Counts the records of a join that find a partner, and keeps examples of those that do not. The nodes of one join in one task share
 * it. Owned by the task's thread; other threads may call {@link #report}.
 *
 * <p>A join that has matched nothing causes a warning. In a running application, a join of two streams warns only after
 * the window of a record has closed. While the right side is empty, only an inner join of a stream with a table warns.
 */
public final class JoinMatches {
    private final KeyExamples left = new KeyExamples();
    private final KeyExamples right = new KeyExamples();

    /** False in the test driver, which shows no totals. Its tests may count the calls of their serdes. */
    private final boolean keepsKeys;

    private long matched;
    private volatile String tableKey = "";

    /** The event time up to which the first of the waiting records can find a partner. */
    private long firstWindowEndMs = Long.MAX_VALUE;

    /** True while no record of a join of streams has missed its partner for good. */
    private volatile boolean areAllWaiting;

    private JoinMatches(boolean keepsKeys) {
        this.keepsKeys = keepsKeys;
    }

    /** Returns the object for a join, which {@code join} identifies within the task. The first node that calls this reports it. */
    public static JoinMatches of(OperatorContext context, String join) {
        return context.shared(join + " matches", () -> {
            JoinMatches matches = new JoinMatches(!context.commitsEachRecord());
            context.meter().setJoin(matches::report);
            return matches;
        });
    }

    /** Returns the reason for a record that stays in a store, where a later record of the other side can find it. */
    public static StepReason onArrival(boolean isLeft) {
        return isLeft ? StepReason.LEFT_NO_PARTNER_ON_ARRIVAL : StepReason.RIGHT_NO_PARTNER_ON_ARRIVAL;
    }

    /** Counts a record that has found a row of a table. Earlier records with its key remain without a partner. */
    public void onMatch() {
        matched++;
    }

    /** Counts a record that is also the partner of earlier records, so that its key is no longer an example. */
    public void onMatch(Field key) {
        matched++;
        left.remove(key);
        right.remove(key);
    }

    /** Counts a record that has found no partner. */
    public void onMiss(boolean isLeft, Field key) {
        (isLeft ? left : right).add(keepsKeys ? key : Field.NULL);
    }

    /** Called before {@link #onMiss} if the record can still find a partner, up to an event time. */
    public void onWaiting(long windowEndMs) {
        if (firstWindowEndMs == Long.MAX_VALUE) {
            areAllWaiting = true;
        }
        firstWindowEndMs = Math.min(firstWindowEndMs, windowEndMs);
    }

    /** Called at each commit of a join of streams. */
    public void onTime(long streamTimeMs) {
        if (streamTimeMs > firstWindowEndMs) {
            areAllWaiting = false;
        }
    }

    /** Returns the number of calls of {@link #onMiss}. */
    public long misses() {
        return left.misses() + right.misses();
    }

    /** Keeps any key of the joined table until the first match. Called at each commit, because another task may have the misses. */
    public void sampleTable(Supplier<Field> anyKey) {
        if (keepsKeys && matched == 0 && tableKey.isEmpty()) {
            Object key = KeyExamples.read(anyKey.get());
            tableKey = key == null ? "" : KeyExamples.describe(key);
        }
    }

    private JoinReport report() {
        long misses = left.misses();
        return new JoinReport(matched, misses, areAllWaiting || misses == 0, left.texts(), right.texts(), tableKey);
    }
}
