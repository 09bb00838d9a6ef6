package io.splashdam.perf.load;

/**
 * Specifies how many records a load sends or reads, and how fast. The load ends at {@code records} or
 * {@code durationNs}, whichever comes first.
 *
 * @param ratePerSecond 0 for as fast as possible
 * @param recordBytes the size of a value, for loads that do not report sizes to the meter
 */
public record LoadPlan(long records, long durationNs, double ratePerSecond, int recordBytes) {

    /** Returns a copy without a record limit that ends after the given time. */
    public LoadPlan forDuration(long ns) {
        return new LoadPlan(Long.MAX_VALUE, ns, ratePerSecond, recordBytes);
    }

    /** Returns a copy with another rate. */
    public LoadPlan atRate(double perSecond) {
        return new LoadPlan(records, durationNs, perSecond, recordBytes);
    }

    /** Returns true if the load ends before the record with this index. */
    public boolean isFinished(long index, long elapsedNs) {
        return index >= records || elapsedNs >= durationNs;
    }
}
