package io.splashdam.streams.engine.timer;

import io.splashdam.state.StateCursor;
import io.splashdam.state.store.RawStore;
import io.splashdam.streams.engine.timer.KeyTimers.Clock;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the entries of a store that wait for one clock, in the order of their times. An entry is a record, stands for the first of the
 * {@link KeyTimers}, or is one of the {@link FurtherTimers}. Only the keys of the first entries are on the heap, so that most calls need no range query.
 * All keys are on the heap while the cache of their store has all entries.
 *
 * <pre>
 *   clock:1  time:8  number:8  key   ─►   the record, nothing, or the timer      the number of a timer is negative, so it follows the records of its time
 * </pre>
 *
 * <p>Owned by the task's thread.
 */
final class DueQueue {
    static final long NEVER = Long.MAX_VALUE;
    static final long FIRST_OF_FURTHER = Long.MIN_VALUE;
    static final int KEY_AT = 1 + 2 * Long.BYTES;

    private static final long OF_TIMER = -1;
    private static final int PAGE_ENTRIES = 4_096;
    private static final int MAX_LOADED_ENTRIES = 4 * PAGE_ENTRIES;
    private static final int MAX_UNSTORED_ENTRIES = PAGE_ENTRIES;
    private static final byte[] NO_VALUE = {};
    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    private final RawStore store;
    private final byte prefix;
    private final byte[] end;

    /** All entries before {@link #unloaded}. */
    private final SortedEntries loaded = new SortedEntries();

    /** The entries of timers that the store does not have yet. A timer that moves or fires before the next commit never reaches it. */
    private final SortedEntries unstored = new SortedEntries();

    /** The entries of timers that have left the queue, but not yet the store. */
    private final List<byte[]> undeleted = new ArrayList<>();

    private final ExpectedEntries expected = new ExpectedEntries();

    /** Null if all entries are loaded. */
    private byte @Nullable [] unloaded;

    /** The number of records. It is negative until all entries have been loaded at the same time. */
    private long recordCount = Long.MIN_VALUE / 2;

    // The ordinal is part of the format.
    @SuppressWarnings("EnumOrdinal")
    DueQueue(RawStore store, Clock clock) {
        this.store = store;
        this.prefix = (byte) clock.ordinal();
        this.unloaded = new byte[] {this.prefix};
        this.end = new byte[] {(byte) (prefix + 1)};
    }

    byte[] entry(long timeMs, long number, byte[] key) {
        byte[] entry = new byte[KEY_AT + key.length];
        entry[0] = prefix;
        LONG.set(entry, 1, timeMs);
        LONG.set(entry, 1 + Long.BYTES, number);
        System.arraycopy(key, 0, entry, KEY_AT, key.length);
        return entry;
    }

    /** Returns the place before all entries of a time. */
    byte[] startOf(long timeMs) {
        return entry(timeMs, 0, NO_VALUE);
    }

    static long timeMs(byte[] entry) {
        return (long) LONG.get(entry, 1);
    }

    static boolean isTimer(byte[] entry) {
        return number(entry) < 0;
    }

    static boolean isFurtherTimer(byte[] entry) {
        return number(entry) < OF_TIMER;
    }

    private static long number(byte[] entry) {
        return (long) LONG.get(entry, 1 + Long.BYTES);
    }

    static Clock clock(byte[] entry) {
        return Clock.of(entry[0]);
    }

    static byte[] key(byte[] entry) {
        return Arrays.copyOfRange(entry, KEY_AT, entry.length);
    }

    /** Adds an entry that the queue does not have. */
    void put(byte[] entry, byte[] value) {
        store.putNew(entry, value);
        recordCount += isTimer(entry) ? 0 : 1;
        load(entry);
    }

    /** Moves the entry for the first timer of a key. {@link #NEVER} stands for no timer. */
    void moveTimer(byte[] key, long fromMs, long toMs) {
        if (fromMs == toMs) {
            return;
        }
        if (fromMs != NEVER) {
            deleteTimer(entry(fromMs, OF_TIMER, key));
        }
        if (toMs != NEVER) {
            addTimer(entry(toMs, OF_TIMER, key));
        }
        if (unstored.size() + undeleted.size() >= MAX_UNSTORED_ENTRIES) {
            storeAll();
        }
    }

    private void deleteTimer(byte[] entry) {
        loaded.remove(entry);
        if (!unstored.remove(entry)) {
            undeleted.add(entry);
        }
    }

    private void addTimer(byte[] entry) {
        unstored.add(entry);
        load(entry);
    }

    /** Keeps a new entry on the heap if it belongs to the first ones. */
    private void load(byte[] entry) {
        if (isLoaded(entry)) {
            loaded.add(entry);
        }
        if (loaded.size() > MAX_LOADED_ENTRIES && !store.isCacheComplete()) {
            while (loaded.size() > MAX_LOADED_ENTRIES - PAGE_ENTRIES) {
                unloaded = loaded.removeLast();
            }
        }
    }

    private boolean isLoaded(byte[] entry) {
        return unloaded == null || Arrays.compareUnsigned(entry, unloaded) < 0;
    }

    /** Must be called before the changelog of the store is written, and before a range is read. A timer may have returned to a deleted entry, so deletions come first. */
    void storeAll() {
        change(undeleted, store::delete);
        undeleted.clear();
        if (unstored.size() > 0) {
            change(unstored.head(Integer.MAX_VALUE, NEVER), entry -> store.putNew(entry, NO_VALUE));
            unstored.clear();
        }
    }

    private void change(List<byte[]> entries, Consumer<byte[]> change) {
        for (int from = 0; from < entries.size(); from += ExpectedEntries.MAX_COUNT) {
            List<byte[]> next = entries.subList(from, Math.min(entries.size(), from + ExpectedEntries.MAX_COUNT));
            expected.expectWrites(next, store);
            next.forEach(change);
        }
    }

    byte[] value(byte[] entry) {
        return Objects.requireNonNull(store.get(entry));
    }

    /** Deletes what {@link #put} has added. */
    void delete(byte[] entry) {
        store.delete(entry);
        loaded.remove(entry);
        recordCount -= isTimer(entry) ? 0 : 1;
    }

    /** Returns the first entry, or null if there is none. */
    byte @Nullable [] first() {
        return firstUpTo(NEVER);
    }

    /** Returns the first entry, unless it is after a time. It loads no later page, because most of those timers may move before they are due. */
    byte @Nullable [] firstUpTo(long timeMs) {
        while (loaded.size() == 0 && unloaded != null && startMs(unloaded) <= timeMs) {
            loadPage(unloaded);
        }
        byte[] first = loaded.first();
        return first != null && timeMs(first) <= timeMs ? first : null;
    }

    /** Returns the time of the first entry, or {@link #NEVER}. */
    long firstMs() {
        byte[] first = first();
        return first == null ? NEVER : timeMs(first);
    }

    /** Returns at most so many of the first entries, as far as they are before a time. */
    List<byte[]> head(int maxCount, long beforeMs) {
        while (loaded.size() < maxCount && unloaded != null && startMs(unloaded) < beforeMs) {
            loadPage(unloaded);
        }
        return loaded.head(maxCount, beforeMs);
    }

    /** Returns at most so many of the entries from a place on, as far as they are before a time. It does not load them. */
    List<byte[]> from(byte[] from, int maxCount, long beforeMs) {
        List<byte[]> found = loaded.from(from, maxCount, beforeMs);
        byte[] to = startOf(beforeMs);
        byte[] next = isLoaded(from) ? unloaded : from;
        while (next != null && found.size() < maxCount && Arrays.compareUnsigned(next, to) < 0) {
            next = readPage(next, to, maxCount - found.size(), found::add);
        }
        return found;
    }

    /** The first page has no start, so that a short queue is loaded before it grows. */
    private static long startMs(byte[] page) {
        return page.length < KEY_AT ? Long.MIN_VALUE : timeMs(page);
    }

    private void loadPage(byte[] from) {
        unloaded = readPage(from, end, PAGE_ENTRIES, loaded::add);
        if (unloaded == null && recordCount < 0) {
            recordCount = loaded.head(Integer.MAX_VALUE, NEVER).stream()
                    .filter(entry -> !isTimer(entry))
                    .count();
        }
    }

    /** Reads the first entries of a range from the store. Returns where the others begin, or null if there are none. */
    private byte @Nullable [] readPage(byte[] from, byte[] to, int maxCount, Consumer<byte[]> into) {
        storeAll();
        byte[] endOfPage = Objects.requireNonNull(store.reader().endOfPage(from, to, maxCount));
        try (StateCursor cursor = store.range(from, endOfPage)) {
            for (int count = 0; cursor.next(); count++) {
                if (count == maxCount) {
                    return cursor.key();
                }
                into.accept(cursor.key());
            }
        }
        return Arrays.equals(endOfPage, to) ? null : endOfPage;
    }

    /** Returns the last entry that passes a test, or null. */
    byte @Nullable [] last(Predicate<byte[]> isCounted) {
        if (unloaded != null) {
            storeAll();
            try (StateCursor cursor = store.reverseRange(unloaded, end)) {
                while (cursor.next()) {
                    if (isCounted.test(cursor.key())) {
                        return cursor.key();
                    }
                }
            }
        }
        return loaded.findLast(isCounted);
    }

    /** Returns the time of the last record, or -1 if there is none. The search for it passes all later timers. */
    long lastRecordMs() {
        return recordCount == 0 ? -1 : lastMs(entry -> !isTimer(entry));
    }

    /** Returns the time of the last entry that passes a test, or -1 if there is none. */
    long lastMs(Predicate<byte[]> isCounted) {
        return last(isCounted) instanceof byte[] entry ? timeMs(entry) : -1;
    }
}
