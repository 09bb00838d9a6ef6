package io.splashdam.streams.engine.timer;

import io.splashdam.state.StateCursor;
import io.splashdam.state.store.RawStore;
import io.splashdam.streams.engine.timer.KeyTimers.Clock;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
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
    static final long OF_TIMER = -1;
    static final long FIRST_OF_FURTHER = Long.MIN_VALUE;
    static final int KEY_AT = 1 + 2 * Long.BYTES;

    private static final int PAGE_ENTRIES = 4_096;
    private static final int MAX_LOADED_ENTRIES = 4 * PAGE_ENTRIES;

    private final RawStore store;
    private final byte prefix;
    private final byte[] end;

    /** All entries before {@link #unloaded}. */
    private final NavigableSet<byte[]> loaded = new TreeSet<>(Arrays::compareUnsigned);

    private byte[] unloaded;

    // The ordinal is part of the format.
    @SuppressWarnings("EnumOrdinal")
    DueQueue(RawStore store, Clock clock) {
        this.store = store;
        this.prefix = (byte) clock.ordinal();
        this.unloaded = new byte[] {this.prefix};
        this.end = new byte[] {(byte) (prefix + 1)};
    }

    byte[] entry(long timeMs, long number, byte[] key) {
        return ByteBuffer.allocate(KEY_AT + key.length)
                .put(prefix)
                .putLong(timeMs)
                .putLong(number)
                .put(key)
                .array();
    }

    static long timeMs(byte[] entry) {
        return ByteBuffer.wrap(entry).getLong(1);
    }

    static boolean isTimer(byte[] entry) {
        return number(entry) < 0;
    }

    static boolean isFurtherTimer(byte[] entry) {
        return number(entry) < OF_TIMER;
    }

    private static long number(byte[] entry) {
        return ByteBuffer.wrap(entry).getLong(1 + Long.BYTES);
    }

    @SuppressWarnings("EnumOrdinal")
    static Clock clock(byte[] entry) {
        return Clock.values()[entry[0]];
    }

    static byte[] key(byte[] entry) {
        return Arrays.copyOfRange(entry, KEY_AT, entry.length);
    }

    void put(byte[] entry, byte[] value) {
        store.put(entry, value);
        if (Arrays.compareUnsigned(entry, unloaded) < 0) {
            loaded.add(entry);
        }
        while (loaded.size() > MAX_LOADED_ENTRIES && !store.isCacheComplete()) {
            unloaded = Objects.requireNonNull(loaded.pollLast());
        }
    }

    byte[] value(byte[] entry) {
        return Objects.requireNonNull(store.get(entry));
    }

    void delete(byte[] entry) {
        store.delete(entry);
        if (Arrays.compareUnsigned(entry, unloaded) < 0) {
            loaded.remove(entry);
        }
    }

    /** Returns the first entry, or null if there is none. */
    byte @Nullable [] first() {
        while (loaded.isEmpty() && !Arrays.equals(unloaded, end)) {
            loadPage();
        }
        return loaded.isEmpty() ? null : loaded.first();
    }

    /** Returns the time of the first entry, or {@link #NEVER}. */
    long firstMs() {
        byte[] first = first();
        return first == null ? NEVER : timeMs(first);
    }

    private void loadPage() {
        byte[] endOfPage = Objects.requireNonNull(store.reader().endOfPage(unloaded, end, PAGE_ENTRIES));
        try (StateCursor cursor = store.range(unloaded, endOfPage)) {
            while (cursor.next()) {
                if (loaded.size() == PAGE_ENTRIES) {
                    unloaded = cursor.key();
                    return;
                }
                loaded.add(cursor.key());
            }
        }
        unloaded = endOfPage;
    }

    /** Returns the time of the last entry that passes a test, or -1 if there is none. */
    long lastMs(Predicate<byte[]> isCounted) {
        if (!Arrays.equals(unloaded, end)) {
            try (StateCursor cursor = store.reverseRange(unloaded, end)) {
                while (cursor.next()) {
                    if (isCounted.test(cursor.key())) {
                        return timeMs(cursor.key());
                    }
                }
            }
        }
        for (byte[] entry : loaded.descendingSet()) {
            if (isCounted.test(entry)) {
                return timeMs(entry);
            }
        }
        return -1;
    }

    /** Passes the entries in their order to a visitor, as long as that returns true. The visitor must not change the queue. */
    void visit(Predicate<byte[]> visitor) {
        for (byte[] entry : loaded) {
            if (!visitor.test(entry)) {
                return;
            }
        }
        if (!Arrays.equals(unloaded, end)) {
            try (StateCursor cursor = store.range(unloaded, end)) {
                while (cursor.next()) {
                    if (!visitor.test(cursor.key())) {
                        return;
                    }
                }
            }
        }
    }
}
