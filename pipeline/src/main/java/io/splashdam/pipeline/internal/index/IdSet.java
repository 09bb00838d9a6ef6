package io.splashdam.pipeline.internal.index;

import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/**
 * Holds short hashes of ids, so it can take a new id for a known one, but never the reverse. An id is passed as its <em>entry</em>. Used by
 * one thread at a time.
 *
 * <pre>
 *   entry and slot: | 53 bits of the hash of the id without its last digit | 1 | a bit for each last digit |
 * </pre>
 *
 * Ten serial numbers share a slot of eight bytes, and a random id has one of its own.
 */
public final class IdSet extends SlotTable {
    /** No id has this entry. */
    public static final long NO_ID = 0;

    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long USED = 1 << 10;
    private static final long DIGITS = USED - 1;

    /** Keeps the compiler from removing the reads of {@link #addWhileNew}. */
    @SuppressWarnings("UnusedVariable")
    private long fetched;

    public IdSet() {
        super(1, 0);
    }

    /** Returns the hash of a part of an id. */
    public static long hash(long seed, byte[] bytes, int from, int to) {
        long hash = Digest.mix(seed + to - from);
        int at = from;
        for (; at <= to - Long.BYTES; at += Long.BYTES) {
            hash = Digest.mix(hash ^ (long) LONG.get(bytes, at));
        }
        long rest = 0;
        for (; at < to; at++) {
            rest = rest << Byte.SIZE | (bytes[at] & 0xff);
        }
        return Digest.mix(hash ^ rest);
    }

    /** Returns the entry of an id that has one part. The part must not be empty. */
    public static long entryOf(byte[] bytes, int from, int to) {
        int digit = bytes[to - 1] - '0';
        // It needs no branch, which would be mispredicted for hexadecimal ids.
        int digits = ~(digit | (9 - digit)) >>> 31;
        return (hash(digits, bytes, from, to - digits) & ~DIGITS) | USED | 1L << (digit * digits);
    }

    /** Returns the entry of an id that has further parts, with the sum of their hashes. */
    public static long withParts(long entry, long hashes) {
        return entry ^ (hashes & ~(DIGITS | USED));
    }

    public boolean contains(long entry) {
        return (longs().getAtIndex(JAVA_LONG, probe(entry)) & entry & DIGITS) != 0;
    }

    public void add(long entry) {
        reserve(size + 1);
        var _ = addIfNew(entry);
    }

    /** Adds some entries up to the first one that it contains, or that is {@link #NO_ID}. Returns their number. */
    public int addWhileNew(long[] entries, int count) {
        reserve(size + count);
        // The processor waits for these slots at the same time ("Ids of a feed" in
        // docs/internals/performance-notes.md).
        MemorySegment longs = longs();
        long sum = 0;
        for (int i = 0; i < count; i++) {
            sum += longs.getAtIndex(JAVA_LONG, firstSlot(entries[i]));
        }
        fetched = sum;
        int added = 0;
        while (added < count && entries[added] != NO_ID && addIfNew(entries[added])) {
            added++;
        }
        return added;
    }

    private boolean addIfNew(long entry) {
        long slot = probe(entry);
        long before = longs().getAtIndex(JAVA_LONG, slot);
        longs().setAtIndex(JAVA_LONG, slot, before | entry);
        size += before == 0 ? 1 : 0;
        return (before & entry & DIGITS) == 0;
    }

    /** Removes an entry that the set contains. Its slot stays in use. */
    public void remove(long entry) {
        long slot = probe(entry);
        longs().setAtIndex(JAVA_LONG, slot, longs().getAtIndex(JAVA_LONG, slot) & ~(entry & DIGITS));
    }

    /** Returns the slot that has the hash of an entry, or else the free slot where it belongs. */
    private long probe(long entry) {
        for (long slot = firstSlot(entry); ; slot = nextSlot(slot)) {
            long found = longs().getAtIndex(JAVA_LONG, slot);
            if (found == 0 || ((found ^ entry) & ~DIGITS) == 0) {
                return slot;
            }
        }
    }
}
