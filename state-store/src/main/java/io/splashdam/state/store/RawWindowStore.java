package io.splashdam.state.store;

import io.splashdam.state.StoreShape;
import io.splashdam.state.index.KeyTimeIndex;
import io.splashdam.state.index.SlotList;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Implements a window store: a view of a {@link RawStore} of the kind {@link StoreShape.Kind#WINDOW}, with values
 * by key and window start.
 *
 * <p>Owned by the task's thread. Windows before the retention time are not returned, even if they have not been deleted
 * yet. A put into an expired segment is ignored. {@link StoreTime#keepExpired} postpones both.
 *
 * <pre>{@code
 * windows.put(key, startMs, value);
 * try (WindowCursor cursor = windows.fetch(key, fromMs, toMs)) { while (cursor.next()) … }
 * }</pre>
 */
public final class RawWindowStore extends SegmentedStore {
    private static final int PREFIX_BYTES = Long.BYTES;
    private static final int SUFFIX_BYTES = Long.BYTES + Integer.BYTES;

    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
    private static final VarHandle INT = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);

    private final boolean retainsDuplicates;
    private final ExpectedKeys expected = new ExpectedKeys();
    private byte[] composed = new byte[64];

    /** Creates a view of {@code store}. */
    public RawWindowStore(RawStore store) {
        super(store, StoreShape.Kind.WINDOW);
        this.retainsDuplicates = store.spec().shape().retainsDuplicates();
    }

    /**
     * Keeps an index of the times of each key on the heap from now on, which makes {@link #find} fast
     * (WindowStoreBenchmark). The index can use as many bytes as the store's uncommitted entries, or what {@link
     * StateStores#allowIndexBytes} allows. Windows that do not fit into it are read from the store.
     *
     * @param spanMs the usual length of the time range of a query
     */
    public void keepIndex(long spanMs) {
        storeSegments.keepIndex(spanMs);
    }

    /**
     * Finds the windows of a key that start from {@code fromMs} to {@code toMs}, both inclusive. Adds their slots to
     * {@code into} in ascending order.
     */
    public void find(byte[] bytes, int at, int length, long fromMs, long toMs, SlotList into) {
        long liveFromMs = Math.max(Math.max(0L, fromMs), storeSegments.minRetainedMs());
        if (toMs < liveFromMs) {
            return;
        }
        store.time().expectKept(liveFromMs);
        KeyTimeIndex index = storeSegments.index();
        if (index == null || !index.covers(liveFromMs)) {
            findByCursor(Arrays.copyOfRange(bytes, at, at + length), liveFromMs, toMs, into);
            return;
        }
        int first = into.count();
        index.find(bytes, at, length, liveFromMs, toMs, into);
        for (int i = first; i < into.count(); i++) {
            long startMs = into.timeMs(i);
            int size = compose(startMs / segmentMs(), bytes, at, length, startMs, (int) into.discriminator(i));
            into.setSlot(i, store.slot(composed, 0, size));
        }
    }

    private void findByCursor(byte[] key, long fromMs, long toMs, SlotList into) {
        try (WindowCursor cursor = fetch(key, fromMs, toMs)) {
            while (cursor.next()) {
                byte[] stored = cursor.storedKey();
                into.add(store.slot(stored, 0, stored.length), cursor.startMs(), storeSegments.discriminator(stored));
            }
        }
    }

    private void index(byte[] bytes, int at, int length, long startMs, int number) {
        KeyTimeIndex index = storeSegments.index();
        if (index != null) {
            index.add(bytes, at, length, startMs, number, retainsDuplicates);
        }
    }

    /** Keeps the windows that are exactly as old as the retention time, which Kafka Streams does not return. */
    public void keepLimit() {
        storeSegments.keepLimit();
    }

    /**
     * Returns the slot of a window, or -1 if its segment has expired. It is loaded and written as described in {@link
     * RawStore}. Only for stores without duplicates.
     */
    public int slot(byte[] bytes, int at, int length, long startMs) {
        long segment = storeSegments.segmentToPut(startMs);
        if (segment < 0) {
            return -1;
        }
        index(bytes, at, length, startMs, 0);
        // compose may replace the array, so it must be called before the array is read.
        int size = compose(segment, bytes, at, length, startMs, 0);
        return store.slot(composed, 0, size);
    }

    /** Does the same for the result of an earlier call, if the store's {@link RawStore#numbering} has not changed since. */
    public int slotAgain(int slot, long startMs) {
        if (storeSegments.segmentToPut(startMs) < 0) {
            return -1;
        }
        int length = store.keyLength(slot) - PREFIX_BYTES - SUFFIX_BYTES;
        index(store.keys(), store.keyAt(slot) + PREFIX_BYTES, length, startMs, 0);
        return store.slotAgain(slot);
    }

    /** Notes a window that is likely to be passed to {@link #slot} after those that have been noted before. */
    public void expect(byte[] bytes, int at, int length, long startMs) {
        // compose may replace the array, so it must be called before the array is read.
        int size = compose(startMs / segmentMs(), bytes, at, length, startMs, 0);
        expected.add(composed, size);
    }

    /** Loads the {@linkplain #expect expected} windows like {@link RawStore#readAhead}. Changes no result. */
    public void readAhead() {
        expected.readAhead(store);
    }

    private int compose(long segment, byte[] bytes, int at, int length, long startMs, int number) {
        int size = PREFIX_BYTES + length + SUFFIX_BYTES;
        if (composed.length < size) {
            composed = new byte[2 * size];
        }
        LONG.set(composed, 0, segment);
        System.arraycopy(bytes, at, composed, PREFIX_BYTES, length);
        LONG.set(composed, PREFIX_BYTES + length, startMs);
        INT.set(composed, PREFIX_BYTES + length + Long.BYTES, number);
        return size;
    }

    /**
     * Sets the value of a window, or deletes the window if the value is null. A store with duplicates adds each value
     * and ignores null.
     */
    public void put(byte[] key, long startMs, byte @Nullable [] value) {
        if (value == null) {
            if (!retainsDuplicates) {
                int slot = slot(key, 0, key.length, startMs);
                if (slot >= 0) {
                    store.delete(slot);
                }
            }
            return;
        }
        put(key, 0, key.length, startMs, value, 0, value.length);
    }

    /** Sets the value of a window. A store with duplicates adds the value. */
    public void put(byte[] key, int keyAt, int keyLength, long startMs, byte[] value, int valueAt, int valueLength) {
        long segment = storeSegments.segmentToPut(startMs);
        if (segment >= 0) {
            int number = retainsDuplicates ? storeSegments.nextSequence() : 0;
            index(key, keyAt, keyLength, startMs, number);
            int size = compose(segment, key, keyAt, keyLength, startMs, number);
            store.put(store.slot(composed, 0, size), value, valueAt, valueLength);
        }
    }

    /** Returns the value of a window, or null if there is none. Only for stores without duplicates. */
    public byte @Nullable [] fetch(byte[] key, long startMs) {
        if (startMs < storeSegments.minRetainedMs() || startMs < 0) {
            return null;
        }
        int size = compose(startMs / segmentMs(), key, 0, key.length, startMs, 0);
        return store.get(Arrays.copyOf(composed, size));
    }

    private long segmentMs() {
        return store.spec().shape().segmentMs();
    }

    /**
     * Returns the windows of a key that start from {@code fromMs} to {@code toMs}, both inclusive, in ascending order.
     */
    public WindowCursor fetch(byte[] key, long fromMs, long toMs) {
        return fetch(key, key, fromMs, toMs);
    }

    /**
     * Returns the windows of the keys from {@code fromKey} to {@code toKey}, both inclusive. Null removes a bound.
     * Older segments come first.
     */
    public WindowCursor fetch(byte @Nullable [] fromKey, byte @Nullable [] toKey, long fromMs, long toMs) {
        long firstMs = Math.max(Math.max(0L, fromMs), storeSegments.minRetainedMs());
        return new WindowCursor(store, fromKey, toKey, firstMs, toMs);
    }

    /**
     * Returns the windows of all keys that start from {@code fromMs} to {@code toMs}. Older segments come first, and
     * each segment is sorted by key.
     */
    public WindowCursor fetchAll(long fromMs, long toMs) {
        return fetch(null, null, fromMs, toMs);
    }

    /** Returns the latest window start in the last segment with windows, or -1 if there is none. */
    public long latestStartMs() {
        long latestMs = -1;
        try (WindowCursor cursor = fetchAll(storeSegments.lastSegmentMs(), Long.MAX_VALUE)) {
            while (cursor.next()) {
                latestMs = Math.max(latestMs, cursor.startMs());
            }
        }
        return latestMs;
    }

    /** Returns a time after which no window starts, or -1 if the store has never had one. */
    public long endOfLastSegmentMs() {
        long startMs = storeSegments.lastSegmentMs();
        return storeSegments.last() < 0 ? -1 : startMs + Math.min(segmentMs() - 1, Long.MAX_VALUE - startMs);
    }

    /** Returns what {@link #setMark} stored last, or null. */
    public byte @Nullable [] mark() {
        return storeSegments.mark();
    }

    /** Stores a value beside the windows, for an operator that needs more than one {@linkplain #storedTimeMs(long) time}. */
    public void setMark(byte[] value) {
        storeSegments.setMark(value);
    }

    /** Returns all windows. */
    public WindowCursor all() {
        return fetchAll(0, Long.MAX_VALUE);
    }
}
