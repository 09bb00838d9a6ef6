package io.splashdam.perf.workload;

/**
 * Stores the last count of each key, by a 64-bit hash of the key. The hash table uses open addressing, so that the
 * check costs little CPU time compared with the measured application.
 */
public final class LastCounts {
    private static final long MULTIPLIER = 0xd6e8feb86659fd93L;

    /** Each entry is a hash followed by a count. The hash of a free entry is 0. */
    private long[] entries = new long[1 << 17];

    private int size;

    /** Pairs of a hash and a count that are not in the table yet. */
    private final long[] added = new long[512];

    private int addedLength;
    private long sum;

    /** The sum of what has been read ahead. Without it, the compiler would remove these reads. */
    @SuppressWarnings("UnusedVariable")
    private long readAheadSum;

    /** Replaces the count of a key. */
    public void put(long hash, long count) {
        if (addedLength == added.length) {
            storeAdded();
        }
        added[addedLength++] = hash == 0 ? 1 : hash;
        added[addedLength++] = count;
    }

    /** Returns the sum of the last counts of all keys. */
    public long sum() {
        storeAdded();
        return sum;
    }

    private void storeAdded() {
        if (size * 4 > entries.length) {
            grow();
        }
        // The processor waits for many of these reads at a time, as in StoreCountBenchmark.
        long read = 0;
        for (int i = 0; i < addedLength; i += 2) {
            read += entries[firstIndexOf(added[i])];
        }
        readAheadSum = read;
        for (int i = 0; i < addedLength; i += 2) {
            int at = indexOf(added[i]);
            size += entries[at] == 0 ? 1 : 0;
            sum += added[i + 1] - entries[at + 1];
            entries[at] = added[i];
            entries[at + 1] = added[i + 1];
        }
        addedLength = 0;
    }

    private int firstIndexOf(long key) {
        return (int) (key ^ key >>> 32) << 1 & entries.length - 1;
    }

    private int indexOf(long key) {
        int at = firstIndexOf(key);
        while (entries[at] != 0 && entries[at] != key) {
            at = at + 2 & entries.length - 1;
        }
        return at;
    }

    private void grow() {
        long[] old = entries;
        entries = new long[old.length * 2];
        for (int i = 0; i < old.length; i += 2) {
            if (old[i] != 0) {
                System.arraycopy(old, i, entries, indexOf(old[i]), 2);
            }
        }
    }

    /** Returns the hash of a key. */
    public static long hash(byte[] bytes, int from, int length) {
        long hash = 0xcbf29ce484222325L;
        for (int i = from; i < from + length; i++) {
            hash = (hash ^ (bytes[i] & 0xFF)) * 0x100000001b3L;
        }
        hash = (hash ^ hash >>> 32) * MULTIPLIER;
        hash = (hash ^ hash >>> 32) * MULTIPLIER;
        return hash ^ hash >>> 32;
    }
}
