package io.splashdam.streams.engine.operator.window;

import io.splashdam.state.ByteSink;
import io.splashdam.state.cache.KeyBytes;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Holds the entries of {@link ForwardedIds} that its store does not have yet, and usually the others too. One element of a small
 * filter tells that an id is new in all recent periods. Its entry is then only appended, and is linked together with others when a
 * lookup needs that ("Ids" in docs/internals/performance-notes.md). Periods are named by their numbers. Owned by the task's thread.
 *
 * <pre>
 *   filter            three bits of one element for each entry
 *   latest, earlier   index+1 of the last entry with a part of a hash, and for each index that of the entry before it
 *   starts            idAt valueAt for each index, and the end of the last value
 *   arena             id value id value …
 * </pre>
 */
final class PendingIds {
    /** The size of an entry in the cache of a store, without its id and value. */
    private static final int STORED_ENTRY_BYTES = 72;

    /** The share of an entry in all arrays except the arena. */
    private static final int INDEX_BYTES = 1 + 5 * Integer.BYTES + Long.BYTES;

    private static final int MIN_ENTRIES = 64;

    /** Sixteen periods share a hash. While time is held, an id can have entries in any number of periods. */
    private static final int PERIOD_BITS = 4;

    private final ByteSink arena = new ByteSink(256);
    private long[] filter = new long[MIN_ENTRIES / Long.BYTES];
    private int[] latest = new int[MIN_ENTRIES];
    private int[] earlier = new int[MIN_ENTRIES];
    private int[] hashes = new int[MIN_ENTRIES];
    private long[] periods = new long[MIN_ENTRIES];
    private int[] starts = new int[2 * MIN_ENTRIES + 1];
    private int count;

    // Each of these counts the first entries.
    private int linkedCount;
    private int writtenCount;
    private int expiredCount;

    private long firstKeptPeriod;

    /** Receives an entry, whose id and value follow each other in an array. */
    interface Writer {
        void write(byte[] bytes, int idAt, int valueAt, int end, long period);
    }

    static int hash(byte[] id) {
        return KeyBytes.hash(id, 0, id.length);
    }

    private static int inPeriod(int idHash, long period) {
        return idHash + (int) (period >> PERIOD_BITS) * 0x9E3779B9;
    }

    /** Returns false if an id has no entry from one period to another. */
    boolean mayContain(int idHash, long first, long last) {
        return (last >> PERIOD_BITS) - (first >> PERIOD_BITS) > 1
                || isInFilter(inPeriod(idHash, first))
                || isInFilter(inPeriod(idHash, last));
    }

    private boolean isInFilter(int hash) {
        return (bitsOf(hash) & ~filter[hash & (filter.length - 1)]) == 0;
    }

    private static long bitsOf(int hash) {
        int mixed = hash * 0x9E3779B9;
        return 1L << (mixed >>> 26) | 1L << (mixed >>> 20) | 1L << (mixed >>> 14);
    }

    /** Returns a copy of the value of an id in a period, or null. */
    byte @Nullable [] get(byte[] id, int idHash, long period) {
        int hash = inPeriod(idHash, period);
        if (!isInFilter(hash)) {
            return null;
        }
        linkNewEntries();
        for (int index = latest[hash & (latest.length - 1)] - 1; index >= 0; index = earlier[index] - 1) {
            if (hashes[index] == hash && periods[index] == period && isId(index, id)) {
                return Arrays.copyOfRange(arena.array(), starts[2 * index + 1], starts[2 * index + 2]);
            }
        }
        return null;
    }

    /** No branch depends on what is read, so the processor waits for many entries at the same time. */
    private void linkNewEntries() {
        for (int index = linkedCount; index < count; index++) {
            int place = hashes[index] & (latest.length - 1);
            earlier[index] = latest[place];
            latest[place] = index + 1;
        }
        linkedCount = count;
    }

    private boolean isId(int index, byte[] id) {
        return Arrays.equals(arena.array(), starts[2 * index], starts[2 * index + 1], id, 0, id.length);
    }

    /** Sets the value of an id in a period. An earlier value stays in the arena. The table must not be {@linkplain #isFull full}. */
    void put(byte[] id, int idHash, long period, byte[] value) {
        int hash = inPeriod(idHash, period);
        filter[hash & (filter.length - 1)] |= bitsOf(hash);
        hashes[count] = hash;
        periods[count] = period;
        arena.write(id, 0, id.length);
        starts[2 * count + 1] = arena.size();
        arena.write(value, 0, value.length);
        starts[2 * ++count] = arena.size();
    }

    /** Lets the periods before this one expire. Their entries stay until they are the first ones at a {@link #compact}. */
    void expireBefore(long period) {
        firstKeptPeriod = period;
        while (expiredCount < count && periods[expiredCount] < period) {
            expiredCount++;
        }
        writtenCount = Math.max(writtenCount, expiredCount);
    }

    boolean isFull() {
        return count == hashes.length;
    }

    /** Removes the expired entries, and makes room for at least half as many as are left. */
    void compact() {
        int expiredBytes = starts[2 * expiredCount];
        System.arraycopy(arena.array(), expiredBytes, arena.array(), 0, arena.size() - expiredBytes);
        arena.truncate(arena.size() - expiredBytes);
        count -= expiredCount;
        System.arraycopy(hashes, expiredCount, hashes, 0, count);
        System.arraycopy(periods, expiredCount, periods, 0, count);
        for (int at = 0; at <= 2 * count; at++) {
            starts[at] = starts[at + 2 * expiredCount] - expiredBytes;
        }
        writtenCount -= expiredCount;
        expiredCount = 0;
        resize(Math.max(MIN_ENTRIES, Integer.highestOneBit(3 * count)));
    }

    private void resize(int maxEntries) {
        if (maxEntries != hashes.length) {
            filter = new long[maxEntries / Long.BYTES];
            latest = new int[maxEntries];
            earlier = new int[maxEntries];
            hashes = Arrays.copyOf(hashes, maxEntries);
            periods = Arrays.copyOf(periods, maxEntries);
            starts = Arrays.copyOf(starts, 2 * maxEntries + 1);
        }
        Arrays.fill(latest, 0);
        linkedCount = 0;
        Arrays.fill(filter, 0);
        for (int index = 0; index < count; index++) {
            filter[hashes[index] & (filter.length - 1)] |= bitsOf(hashes[index]);
        }
    }

    /** Returns about the size that the entries since the last {@link #writeTo} will have in the cache of a store. */
    long unwrittenBytes() {
        return arena.size() - starts[2 * writtenCount] + (long) (count - writtenCount) * STORED_ENTRY_BYTES;
    }

    /** Returns the part of {@link #heapBytes} that a {@link #compact} would keep. */
    long keptBytes() {
        return arena.size() - starts[2 * expiredCount] + (long) (count - expiredCount) * INDEX_BYTES;
    }

    long heapBytes() {
        return arena.array().length + (long) hashes.length * INDEX_BYTES;
    }

    /** Passes on the new entries that have not expired, in the order in which they were added. */
    void writeTo(Writer writer) {
        for (; writtenCount < count; writtenCount++) {
            int at = 2 * writtenCount;
            if (periods[writtenCount] >= firstKeptPeriod) {
                writer.write(arena.array(), starts[at], starts[at + 1], starts[at + 2], periods[writtenCount]);
            }
        }
    }
}
