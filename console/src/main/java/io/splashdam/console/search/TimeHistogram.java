package io.splashdam.console.search;

import java.util.ArrayList;
import java.util.List;

/** Counts matches by time. The width of the buckets is a power of two, so that histograms can be added exactly. */
final class TimeHistogram {
    private static final int BUCKETS = 128;

    /** The end of the year 9999. Greater timestamps would not be exact in a browser. */
    private static final long MAX_MS = 253_402_300_799_999L;

    /** Indexed by the number of the bucket, modulo the length. */
    private long[] counts = new long[BUCKETS];

    private int shift;
    private long minMs = Long.MAX_VALUE;
    private long maxMs = -1;

    /** A count of 0 only extends the time that is covered. */
    void add(long timestampMs, long count) {
        long ms = Math.max(0, Math.min(MAX_MS, timestampMs));
        while ((Math.max(maxMs, ms) >> shift) - (Math.min(minMs, ms) >> shift) >= BUCKETS) {
            long[] wider = new long[BUCKETS];
            for (long bucket = minMs >> shift; bucket <= maxMs >> shift; bucket++) {
                wider[index(bucket / 2)] += counts[index(bucket)];
            }
            counts = wider;
            shift++;
        }
        minMs = Math.min(minMs, ms);
        maxMs = Math.max(maxMs, ms);
        counts[index(ms >> shift)] += count;
    }

    void add(TimeHistogram other) {
        for (long bucket = other.minMs >> other.shift; bucket <= other.maxMs >> other.shift; bucket++) {
            add(other.maxMs, 0);
            add(Math.max(other.minMs, bucket << other.shift), other.counts[index(bucket)]);
        }
    }

    Progress.Buckets buckets() {
        List<Long> all = new ArrayList<>();
        for (long bucket = minMs >> shift; bucket <= maxMs >> shift; bucket++) {
            all.add(counts[index(bucket)]);
        }
        return new Progress.Buckets(all.isEmpty() ? 0 : minMs >> shift << shift, 1L << shift, all);
    }

    private static int index(long bucket) {
        return (int) (bucket & (BUCKETS - 1));
    }
}
