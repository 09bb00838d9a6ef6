package io.splashdam.pipeline.internal.index;

import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.MemorySegment;

/**
 * Maps digests to a fixed number of numbers, its columns. A <em>slot</em> is valid until the next call of {@link #add}. Used by one
 * thread at a time.
 *
 * <pre>
 *   slot: | digest, high | digest, low, never 0 | column 0 | column 1 | … |
 * </pre>
 */
public final class DigestTable extends SlotTable {
    /** The result of {@link #find} for an unknown digest. */
    public static final long MISSING = -1;

    private static final int DIGEST_LONGS = 2;

    public DigestTable(int columns) {
        super(DIGEST_LONGS + columns, 1);
    }

    /** Returns the slot of a digest, or {@link #MISSING}. */
    public long find(Digest digest) {
        long slot = probe(digest.high(), storedLow(digest));
        return isUsed(slot) ? slot : MISSING;
    }

    /** Returns the slot of a digest. An unknown digest gets a slot whose columns are 0. */
    public long add(Digest digest) {
        reserve(size + 1);
        long slot = probe(digest.high(), storedLow(digest));
        if (!isUsed(slot)) {
            longs().setAtIndex(JAVA_LONG, slot * slotLongs, digest.high());
            longs().setAtIndex(JAVA_LONG, slot * slotLongs + 1, storedLow(digest));
            size++;
        }
        return slot;
    }

    public long get(long slot, int column) {
        return longs().getAtIndex(JAVA_LONG, slot * slotLongs + DIGEST_LONGS + column);
    }

    public void set(long slot, int column, long value) {
        longs().setAtIndex(JAVA_LONG, slot * slotLongs + DIGEST_LONGS + column, value);
    }

    /** Adds a number to a column, and returns the sum. */
    public long increase(long slot, int column, long amount) {
        long sum = get(slot, column) + amount;
        set(slot, column, sum);
        return sum;
    }

    private static long storedLow(Digest digest) {
        return digest.low() | 1;
    }

    /** Returns the slot that has a digest, or else the free slot where it belongs. */
    private long probe(long high, long low) {
        MemorySegment longs = longs();
        for (long slot = firstSlot(high); ; slot = nextSlot(slot)) {
            long slotLow = longs.getAtIndex(JAVA_LONG, slot * slotLongs + 1);
            if (slotLow == 0 || (slotLow == low && longs.getAtIndex(JAVA_LONG, slot * slotLongs) == high)) {
                return slot;
            }
        }
    }
}
