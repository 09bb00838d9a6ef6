package io.splashdam.shell.measure;

import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;
import org.jspecify.annotations.Nullable;

/** Counts completed records and their latencies. Thread-safe. */
public final class Meter {
    private static final long HIGHEST_US = 3_600_000_000L;
    private static final int DIGITS = 3;

    private final Recorder latencies = new Recorder(HIGHEST_US, DIGITS);
    private final LongAdder records = new LongAdder();
    private final LongAdder valueBytes = new LongAdder();
    private final Histogram total = new Histogram(HIGHEST_US, DIGITS);
    private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();

    /**
     * Adds completed records.
     *
     * @param count number of records with this latency; a batch is counted with the latency of its oldest record
     */
    public void onCompleted(long count, long latencyNs) {
        long latencyUs = Math.max(0, Math.min(HIGHEST_US, latencyNs / 1_000));
        latencies.recordValueWithCount(latencyUs, count);
        records.add(count);
    }

    /** Adds completed records, and the total size of their values. */
    public void onCompleted(long count, long bytes, long latencyNs) {
        valueBytes.add(bytes);
        onCompleted(count, latencyNs);
    }

    /** Records a failure, after which the load stops. Only the first failure is kept. */
    public void onFailed(Throwable thrown) {
        failure.compareAndSet(null, thrown);
    }

    /** Returns the first failure, or null if there was none. */
    public @Nullable Throwable failure() {
        return failure.get();
    }

    /** Returns true after a failure was recorded. */
    public boolean hasFailed() {
        return failure.get() != null;
    }

    /** Returns the number of completed records so far. */
    public long records() {
        return records.sum();
    }

    /** Returns the size of the completed values so far, or 0 if the load does not report it. */
    public long valueBytes() {
        return valueBytes.sum();
    }

    /** Returns the latencies in microseconds since the previous call of this method or of {@link #latenciesUs}. */
    public synchronized Histogram recentLatenciesUs() {
        Histogram recent = latencies.getIntervalHistogram();
        total.add(recent);
        return recent;
    }

    /** Returns the latencies of all records so far in microseconds. */
    public synchronized Histogram latenciesUs() {
        recentLatenciesUs();
        return total.copy();
    }
}
