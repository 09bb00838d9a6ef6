package io.splashdam.state.store;

import io.splashdam.state.StoreShape;
import java.util.Locale;

/** Implements the stream time of a window or session store. Owned by the task's thread. */
public abstract sealed class SegmentedStore permits RawWindowStore, RawSessionStore {
    final RawStore store;
    final StoreSegments storeSegments;

    SegmentedStore(RawStore store, StoreShape.Kind kind) {
        if (store.spec().shape().kind() != kind) {
            throw new IllegalArgumentException("Expected a " + kind.name().toLowerCase(Locale.ROOT) + " store, but "
                    + store.name() + " has the kind " + store.spec().shape().kind());
        }
        this.store = store;
        this.storeSegments = store.segments();
    }

    /** Returns the underlying store, in which slots are loaded and written. */
    public RawStore entries() {
        return store;
    }

    /** Advances stream time without an entry. */
    public void advance(long timeMs) {
        storeSegments.advance(timeMs);
    }

    /**
     * Makes {@link #advance} determine the stream time instead of the entries. The time begins with the one that {@link
     * #storeStreamTime} stored last. Must be called before the first access.
     */
    public void useWatermarks() {
        storeSegments.useWatermarks();
    }

    /** Stores the stream time for the next start. Returns true if it has changed since the last call. */
    public boolean storeStreamTime() {
        return storeSegments.storeStreamTime();
    }

    /** Returns the time that {@link #storeStreamTime} stored last, or -1 if there is none. */
    public long storedStreamTimeMs() {
        return storeSegments.storedStreamTimeMs();
    }

    /** Returns the time that {@link #storedTimeMs(long)} stored last, or -1 if there is none. */
    public long storedTimeMs() {
        return storeSegments.storedTimeMs();
    }

    /**
     * Stores a time beside the entries, under a key that no entry has. Operators use it to store up to which time they
     * have emitted results.
     */
    public void storedTimeMs(long timeMs) {
        storeSegments.storedTimeMs(timeMs);
    }

    /**
     * Returns the stream time: the highest window start or session end so far, or the time set by {@link #advance}.
     * Returns -1 if there is none.
     */
    public long streamTimeMs() {
        return storeSegments.streamTimeMs();
    }
}
