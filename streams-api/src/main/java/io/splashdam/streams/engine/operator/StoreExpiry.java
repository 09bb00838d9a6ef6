package io.splashdam.streams.engine.operator;

import io.splashdam.state.store.Expiry;
import io.splashdam.state.store.RawStore;
import io.splashdam.streams.engine.order.PostponedSteps;
import io.splashdam.streams.engine.watermark.HeldTimes;
import java.util.function.IntConsumer;

/**
 * Deletes the expired entries of a store with a time to live. An expired entry is deleted at once when a record with
 * its key arrives, and otherwise with the next commit. A commit deletes at most {@value #MAX_PER_COMMIT} entries, so
 * that it stays short when time has advanced by a large step. Further commits delete the rest.
 *
 * <p>Owned by the task's thread.
 */
public final class StoreExpiry {
    private static final int MAX_PER_COMMIT = 10_000;

    /** The size of the entries that are checked at a commit, or directly after a record. */
    private static final long MAX_AT_ONCE_BYTES = 8 << 20;

    /** The size of the entries that one of the {@link PostponedSteps} checks. */
    private static final long STEP_BYTES = 512 << 10;

    // The entries that are loaded together. Their size is unknown until the store has loaded some.
    private static final int MIN_LOADED = 16;
    private static final int MAX_LOADED = 256;

    private final RawStore store;
    private final Expiry expiry;
    private final String name;
    private final TaskProgress taskProgress;
    private final Punctuations punctuations;
    private final PostponedSteps postponed;
    private long deletedUpToMs = TaskProgress.NONE;
    private Punctuations.Scheduled commitSoon;

    /** Starts to expire the entries of a store, including those that an earlier run has left. */
    public StoreExpiry(OperatorContext context, RawStore store, Expiry expiry) {
        this.store = store;
        this.expiry = expiry;
        this.name = context.name();
        this.taskProgress = context.progress();
        this.punctuations = context.punctuations();
        this.postponed = context.postponedSteps();
        if (taskProgress.usesWatermarks()) {
            expiry.useWatermarks();
        }
        // An earlier run may have left expired entries.
        this.commitSoon = commitSoon();
    }

    /** Schedules an empty punctuation, so that the task has something to commit even if no records arrive. */
    private Punctuations.Scheduled commitSoon() {
        return punctuations.byWallClockFrom(name, taskProgress.wallClockMs(), 1, nowMs -> commitSoon.cancel());
    }

    /** Advances the store's time to the timestamp of a record that is about to read or update it. */
    public void advanceTo(long timestampMs) {
        expiry.advanceToRecord(timestampMs);
    }

    /** Returns true if the slot has a value that has expired at the timestamp of the current record. */
    public boolean isExpired(int slot) {
        return expiry.isExpired(slot);
    }

    public long expiresAtMs(long timestampMs) {
        return expiry.expiresAtMs(timestampMs);
    }

    public long timeMs() {
        return expiry.timeMs();
    }

    /** Returns a time before the deletions that wait for a commit, or {@link HeldTimes#NOTHING}. */
    public long oldestExpiredMs() {
        return expiry.hasExpired() ? deletedUpToMs : HeldTimes.NOTHING;
    }

    /**
     * Passes on the slots of the expired entries that the current commit deletes. {@code delete} has to delete them.
     */
    public void forEachExpired(IntConsumer delete) {
        deleteSome(MAX_PER_COMMIT, MAX_AT_ONCE_BYTES, delete);
        expiry.storeTime();
        if (expiry.hasExpired()) {
            commitSoon.cancel();
            commitSoon = commitSoon();
        }
    }

    /**
     * Deletes expired entries after each record instead of with the commits, so that no later record overtakes a deletion.
     * Returns the action that does so, for the calls of {@link #onWatermark}.
     */
    public Runnable deleteInOrder(OperatorContext context, IntConsumer delete) {
        // A watermark reaches many tasks before the next commit is possible.
        long firstBytes = taskProgress.usesWatermarks() ? STEP_BYTES : MAX_AT_ONCE_BYTES;
        Runnable first = step(context, context.commitsEachRecord() ? Long.MAX_VALUE : firstBytes, delete);
        postponed.onResume(first);
        punctuations.addExpiration(name, first);
        return first;
    }

    private Runnable step(OperatorContext context, long maxBytes, IntConsumer delete) {
        Runnable deletion = punctuations.guarded(
                name, () -> context.output().callOperator(() -> deleteSome(Integer.MAX_VALUE, maxBytes, delete)));
        return () -> {
            if (expiry.hasExpired()) {
                deletion.run();
            }
            // The steps of another table may still advance the time of this one.
            if (!postponed.isEmpty() || expiry.hasExpired()) {
                postponed.add(step(context, STEP_BYTES, delete));
            }
        };
    }

    private void deleteSome(int maxEntries, long maxBytes, IntConsumer delete) {
        long startBytes = expiry.loadedBytes();
        for (int left = maxEntries; expiry.hasExpired(); ) {
            if (left == 0 || expiry.loadedBytes() - startBytes > maxBytes || !postponed.isEmpty()) {
                return;
            }
            int[] slots = new int[Math.min(left, Math.max(MIN_LOADED, Math.min(MAX_LOADED, store.readAheadLimit())))];
            left -= slots.length;
            for (int i = 0, count = expiry.removeExpired(slots); i < count; i++) {
                // A slot may be returned twice.
                if (store.isPresent(slots[i])) {
                    delete.accept(slots[i]);
                }
            }
        }
        deletedUpToMs = expiry.timeMs();
    }

    /**
     * Deletes expired entries. Called at the beginning of a commit. Does nothing if the store belongs to a table,
     * because the table then deletes them and forwards the deletions.
     */
    public void deleteExpired() {
        if (!expiry.isDeletedByTable()) {
            forEachExpired(store::delete);
        }
    }

    /**
     * Advances the store's time to the watermark; see {@link Operator#onWatermark}. Returns true if the next commit has
     * entries to delete.
     */
    public boolean onWatermark(long watermarkMs) {
        expiry.advance(watermarkMs);
        return expiry.hasExpired();
    }
}
