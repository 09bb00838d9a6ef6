package io.splashdam.streams.engine.operator;

import io.splashdam.state.store.Expiry;
import io.splashdam.state.store.RawStore;
import io.splashdam.streams.engine.time.HeldTimes;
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

    /** The limit for the entries that {@link #forAllExpired} loads, which stay on the heap until the commit. */
    private static final long MAX_AT_ONCE_BYTES = Math.min(Runtime.getRuntime().maxMemory() / 8, 1 << 30);

    private final RawStore store;
    private final Expiry expiry;
    private final String name;
    private final TaskProgress taskProgress;
    private final Punctuations punctuations;
    private int[] slots = {};
    private long deletedUpToMs = TaskProgress.NONE;
    private Punctuations.Scheduled commitSoon;

    /** Starts to expire the entries of a store, including those that an earlier run has left. */
    public StoreExpiry(OperatorContext context, RawStore store, Expiry expiry) {
        this.store = store;
        this.expiry = expiry;
        this.name = context.name();
        this.taskProgress = context.progress();
        this.punctuations = context.punctuations();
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

    /** Returns true if the store may contain expired entries. */
    public boolean hasExpired() {
        return expiry.hasExpired();
    }

    /** Returns a time before the deletions that wait for a commit, or {@link HeldTimes#NOTHING}. */
    public long oldestExpiredMs() {
        return expiry.hasExpired() ? deletedUpToMs : HeldTimes.NOTHING;
    }

    /**
     * Passes on the slots of the expired entries that the current commit deletes. {@code delete} has to delete them.
     */
    public void forEachExpired(IntConsumer delete) {
        slots = slots.length == 0 ? new int[MAX_PER_COMMIT] : slots;
        int count = expiry.removeExpired(slots);
        if (expiry.hasExpired()) {
            commitSoon.cancel();
            commitSoon = commitSoon();
        } else {
            deletedUpToMs = expiry.timeMs();
        }
        for (int i = 0; i < count; i++) {
            // A slot may be returned twice.
            if (store.isPresent(slots[i])) {
                delete.accept(slots[i]);
            }
        }
    }

    /**
     * Calls {@link #forEachExpired} until no expired entry is left, so that no record overtakes a deletion. After a change
     * of the time to live, all entries are read, so that takes several commits.
     *
     * @throws OperatorFailure if the entries are too large
     */
    public void forAllExpired(IntConsumer delete) {
        long maxBytes = expiry.cacheBytes() + MAX_AT_ONCE_BYTES;
        while (expiry.hasExpired() && !(expiry.isIndexing() && store.isFull())) {
            if (expiry.cacheBytes() > maxBytes) {
                String problem = "more than " + MAX_AT_ONCE_BYTES + " bytes of store " + store.name()
                        + " are due for the check of their time to live at once, and a later operator needs the deletions in order."
                        + " The limit is an eighth of the heap, and at most 1 GB. Increase -Xmx and the broker's uncommitted.max.bytes, or set processing.order=arrival";
                throw new OperatorFailure(name, null, new IllegalStateException(problem));
            }
            forEachExpired(delete);
        }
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
