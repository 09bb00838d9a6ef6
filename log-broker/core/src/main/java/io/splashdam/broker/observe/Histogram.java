package io.splashdam.broker.observe;

import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;

/** Represents a histogram of durations, with buckets from 0.1 ms to 10 s. Lock-free and thread-safe. */
public final class Histogram {
    private static final long US = 1_000;
    private static final long MS = 1_000_000;

    /** The upper bounds of the buckets. A further bucket contains all longer durations. */
    private static final long[] BOUNDS_NS = {
        100 * US,
        250 * US,
        500 * US,
        MS,
        2_500 * US,
        5 * MS,
        10 * MS,
        25 * MS,
        50 * MS,
        100 * MS,
        250 * MS,
        500 * MS,
        1_000 * MS,
        2_500 * MS,
        5_000 * MS,
        10_000 * MS
    };

    private final LongAdder[] counts = new LongAdder[BOUNDS_NS.length + 1];
    private final LongAdder sumNs = new LongAdder();

    /** Creates an empty histogram. */
    public Histogram() {
        for (int i = 0; i < counts.length; i++) {
            counts[i] = new LongAdder();
        }
    }

    /** Adds a duration in nanoseconds. */
    public void record(long tookNs) {
        int bucket = 0;
        while (bucket < BOUNDS_NS.length && tookNs > BOUNDS_NS[bucket]) {
            bucket++;
        }
        counts[bucket].increment();
        sumNs.add(tookNs);
    }

    /** Returns the sum of all durations in nanoseconds. */
    public long sumNs() {
        return sumNs.sum();
    }

    /** Returns the number of durations in each bucket. */
    public List<Long> counts() {
        return Stream.of(counts).map(LongAdder::sum).toList();
    }

    /** Estimates a quantile from the counts or rates of the buckets, as Prometheus does. Returns NaN if all are 0. */
    public static double quantileMs(double quantile, double[] counts) {
        double rank = quantile * Arrays.stream(counts).sum();
        if (rank == 0) {
            return Double.NaN;
        }
        long lowerNs = 0;
        for (int i = 0; i < BOUNDS_NS.length; i++) {
            if (rank <= counts[i]) {
                return (lowerNs + (BOUNDS_NS[i] - lowerNs) * rank / counts[i]) / MS;
            }
            rank -= counts[i];
            lowerNs = BOUNDS_NS[i];
        }
        return (double) lowerNs / MS;
    }

    static int buckets() {
        return BOUNDS_NS.length;
    }

    static long boundNs(int bucket) {
        return BOUNDS_NS[bucket];
    }

    /**
     * Returns the number of durations in one bucket only. The index after the last bound refers to the bucket without a
     * bound.
     */
    long countIn(int bucket) {
        return counts[bucket].sum();
    }
}
