package io.splashdam.state.store;

import io.splashdam.state.StateException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/** Controls the time by which the entries of a store expire. Owned by the task's thread. */
public final class StoreTime {
    private final RawStore store;
    private final StoreSegments storeSegments;
    private final List<LongSupplier> retainedLimitsMs = new ArrayList<>();
    private @Nullable LongUnaryOperator clock;
    private long retainedFromMs = Long.MAX_VALUE;
    private long lostUpToMs = Long.MIN_VALUE;
    private String refusal = "";

    StoreTime(RawStore store, StoreSegments storeSegments) {
        this.store = store;
        this.storeSegments = storeSegments;
    }

    /**
     * Limits the stream time by which entries expire. Must be called before the first record.
     *
     * @param timeOf returns the time to which a timestamp may advance the store, or -1
     */
    public void setClock(LongUnaryOperator timeOf) {
        clock = timeOf;
    }

    /**
     * Keeps the windows of an earlier run until time advances. Otherwise the latest window determines the time after a
     * restart, although a {@linkplain #setClock clock} may have held it back. Must be called before the first record.
     */
    public void keepRestored() {
        storeSegments.keepRestored();
    }

    /**
     * Declares that an operator reads no entry that has expired at its stream time, and that it {@linkplain
     * RawWindowStore#advance advances} the store to that time after a restart. Entries that have expired for all such
     * operators are then dropped before their segment is deleted.
     */
    public void addKeptTime(LongSupplier timeMs) {
        storeSegments.addKeptTime(timeMs);
    }

    /**
     * Returns the earliest time that has expired for none of the operators with a {@linkplain #addKeptTime kept time}.
     * A {@linkplain #setClock clock} may keep older entries. Without a clock it returns 0, because the store's own time applies.
     */
    public long firstWritableMs() {
        return hasClock() ? storeSegments.latestKeptMs() - store.spec().shape().retentionMs() : 0;
    }

    /** Returns the end of the first segment with entries that ends after a time, or -1 if no other segment follows it. */
    public long endOfOlderSegmentMs(long timeMs) {
        long segmentMs = store.spec().shape().segmentMs();
        long last = storeSegments.last();
        long segment = storeSegments.after(timeMs / segmentMs - 1);
        return segment < last ? (segment + 1) * segmentMs : -1;
    }

    /**
     * Keeps the windows or sessions from a time on, even if they have expired. {@link RawStore#slot} finds such entries.
     *
     * @param limitMs returns a time that is not negative and never goes back. It is read with each commit
     */
    public void retainFrom(LongSupplier limitMs) {
        retainedLimitsMs.add(limitMs);
        retainedFromMs = 0;
    }

    /** Returns the earliest {@linkplain #retainFrom limit} at the last commit, or {@link Long#MAX_VALUE}. */
    public long retainedFromMs() {
        return retainedFromMs;
    }

    /** Returns a time from which earlier runs have deleted no segment, judging by the entries that they have left. */
    public long firstRestoredMs() {
        return storeSegments.firstRestoredMs();
    }

    /** Returns the time that the store would have if neither watermarks nor a clock held it back. */
    public long latestEntryMs() {
        return storeSegments.latestEntryMs();
    }

    /**
     * Declares that the store may lack entries up to a time, because its changelog has lost them. Must be called before the first record.
     *
     * @param message that of the {@link StateException} for each use of such an entry
     */
    public void setLostUpTo(long timeMs, String message) {
        lostUpToMs = timeMs;
        refusal = message;
    }

    /** Lets another view of the same entries refuse the same queries. */
    void passLossTo(StoreTime view) {
        view.setLostUpTo(lostUpToMs, refusal);
    }

    /** Returns the time from which the store has {@linkplain #setLostUpTo lost} no entry. */
    public long completeFromMs() {
        return Math.max(0, lostUpToMs + 1);
    }

    /** Called before the entries from a time on are used. */
    void expectKept(long fromMs) {
        if (fromMs <= lostUpToMs) {
            throw new StateException(refusal);
        }
    }

    /** Called before a query of the entries between two times, both inclusive. An answer need not have the expired ones. */
    void expectAnswerable(long fromMs, long toMs) {
        if (fromMs <= lostUpToMs) {
            long liveFromMs = Math.max(
                    fromMs, Math.max(0, streamTimeMs()) - store.spec().shape().retentionMs());
            if (liveFromMs <= toMs) {
                expectKept(liveFromMs);
            }
        }
    }

    void onCommitted() {
        if (!retainedLimitsMs.isEmpty()) {
            retainedFromMs = retainedLimitsMs.stream()
                    .mapToLong(LongSupplier::getAsLong)
                    .min()
                    .orElseThrow();
        }
    }

    /** Returns true if {@link #setClock} has been called. */
    public boolean hasClock() {
        return clock != null;
    }

    /** Returns the time to which the {@linkplain #setClock clock} lets a timestamp advance the store, or -1. */
    public long timeOf(long timestampMs) {
        return clock == null ? timestampMs : clock.applyAsLong(timestampMs);
    }

    /**
     * Makes a window or session store return its expired entries and accept changes of them, until it has grown by the
     * size of its cache or is opened again. Must be called before the first access. An external store ignores this,
     * because it deletes its entries itself.
     */
    public void keepExpired() {
        if (store.external() == null) {
            storeSegments.keepExpired();
        }
    }

    /** Returns the time from which the entries of a window, session or versioned store expire, or -1 if it is empty. */
    public long streamTimeMs() {
        return storeSegments.streamTimeMs();
    }

    /** Returns true if a window or session store has deleted the entries of this time, or keeps them only for its readers. */
    public boolean isTooOldToWrite(long timeMs) {
        long segmentMs = store.spec().shape().segmentMs();
        return storeSegments.isDeleted(timeMs) || timeMs / segmentMs < firstWritableMs() / segmentMs;
    }
}
