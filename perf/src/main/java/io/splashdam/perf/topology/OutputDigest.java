package io.splashdam.perf.topology;

import io.splashdam.perf.workload.Inputs;
import io.splashdam.perf.workload.Job;
import io.splashdam.perf.workload.LastCounts;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Sums up the hashes of the current results of a job. The sum does not depend on the order of different keys. Comparing
 * two sums checks every byte of every result, and takes little CPU time from the measured processes.
 */
public final class OutputDigest {
    private static final long MULTIPLIER = 0x9e3779b97f4a7c15L;
    private static final long LOWER_HALF = 0xffffffffL;

    private final @Nullable LastCounts hashesByKey;

    /** Replaces {@link #hashesByKey} for numbered keys, of which there are millions. It needs a tenth of the memory. */
    private final int[] hashesByNumber;

    private final CRC32C checksum = new CRC32C();
    private long records;

    /** The upper half is the sum of the hashes, and the lower half the number of results. */
    private long sum;

    /**
     * Creates the digest of no results.
     *
     * @param hasUpdates true if a record replaces the previous one with its key
     */
    public OutputDigest(boolean hasUpdates) {
        this(hasUpdates, 0);
    }

    /** @param numberedKeys see {@link Job#numberedKeys} */
    OutputDigest(boolean hasUpdates, int numberedKeys) {
        this.hashesByKey = hasUpdates && numberedKeys == 0 ? new LastCounts() : null;
        this.hashesByNumber = new int[hasUpdates ? numberedKeys : 0];
    }

    /** Holds the number of results, and the sum of their hashes. */
    public record Summary(long results, long sum) {
        /** Runs the reference computation of a job. */
        static Summary expectedOf(Job job) {
            var digest = new OutputDigest(false);
            job.computeResults(digest::add);
            return digest.summary();
        }
    }

    /** Adds a record of the output. */
    public void add(byte[] key, byte @Nullable [] value) {
        records++;
        long keyHash = LastCounts.hash(key, 0, key.length);
        if (hashesByNumber.length > 0) {
            int number = Inputs.numberOf(key, 0, key.length);
            long summand = value == null ? 0 : summand(keyHash, value);
            sum += summand - (hashesByNumber[number] == 0 ? 0 : (long) hashesByNumber[number] << 32 | 1);
            hashesByNumber[number] = (int) (summand >>> 32);
        } else if (hashesByKey == null) {
            sum += summand(keyHash, value);
        } else {
            hashesByKey.put(keyHash, value == null ? 0 : summand(keyHash, value));
        }
    }

    /** Mixes key and value, so that a value under the wrong key changes the sum. */
    private long summand(long keyHash, byte @Nullable [] value) {
        checksum.reset();
        if (value != null) {
            checksum.update(value);
        }
        long hash = (keyHash ^ checksum.getValue()) * MULTIPLIER;
        hash = (hash ^ hash >>> 32) * MULTIPLIER;
        // The upper half is never 0, which stands for a missing result.
        return (hash & ~LOWER_HALF) | 1L << 32 | 1;
    }

    boolean hasUpdates() {
        return hashesByKey != null || hashesByNumber.length > 0;
    }

    /** Returns the number of records, including those that were replaced. */
    long records() {
        return records;
    }

    /** Returns the summary of the current results. */
    public Summary summary() {
        long both = hashesByKey == null ? sum : hashesByKey.sum();
        return new Summary(both & LOWER_HALF, both >>> 32);
    }
}
