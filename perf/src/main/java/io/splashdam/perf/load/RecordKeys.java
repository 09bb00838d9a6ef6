package io.splashdam.perf.load;

import java.util.Arrays;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the key of each record. A key is a number from 0 in decimal digits, with leading zeros, so that all keys have
 * the same size. It depends only on the seed and on the index of the record. Thread-safe.
 */
public final class RecordKeys {
    /** Records have no keys. */
    public static final RecordKeys NONE = new RecordKeys(0, null, 0);

    private final long count;
    private final @Nullable ZipfRanks zipf;
    private final long firstSeed;
    private final int digits;

    private RecordKeys(long count, @Nullable ZipfRanks zipf, long seed) {
        this.count = count;
        this.zipf = zipf;
        this.firstSeed = new SplittableRandom(seed).nextLong();
        this.digits = Long.toString(count - 1).length();
    }

    /** Returns {@code count} different keys, at least one, which are equally frequent. */
    public static RecordKeys uniform(long count, long seed) {
        return new RecordKeys(count, null, seed);
    }

    /**
     * Returns {@code count} different keys, at least one. The frequency of key k is proportional to 1 / (k + 1) to the
     * power of {@code exponent}, which must be positive.
     */
    public static RecordKeys zipf(long count, double exponent, long seed) {
        return new RecordKeys(count, new ZipfRanks(count, exponent), seed);
    }

    /** Returns the key of a record as a new array, or null if records have no keys. */
    public byte @Nullable [] key(long index) {
        if (count == 0) {
            return null;
        }
        var random = new SplittableRandom(firstSeed + index);
        long rest = zipf == null ? random.nextLong(count) : zipf.next(random) - 1;
        byte[] key = new byte[digits];
        Arrays.fill(key, (byte) '0');
        for (int at = digits - 1; rest > 0; at--, rest /= 10) {
            key[at] = (byte) ('0' + rest % 10);
        }
        return key;
    }
}
