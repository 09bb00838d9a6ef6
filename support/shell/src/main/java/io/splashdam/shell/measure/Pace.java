package io.splashdam.shell.measure;

/**
 * Calculates when each record is due. Pure. If a load falls behind, it sends at once, but latencies still count from
 * when the records were due. A stall therefore affects every record that it has delayed.
 *
 * @param ratePerSecond 0 for as fast as possible: every record is then due now
 */
public record Pace(long startNs, double ratePerSecond) {
    private static final double NS_PER_SECOND = 1e9;

    /** Returns true if there is no rate, and records are sent as fast as possible. */
    public boolean isUnbounded() {
        return ratePerSecond <= 0;
    }

    /**
     * Returns when a record is due, as a value of {@code System.nanoTime()}.
     *
     * @param index counts from 0
     */
    public long dueNs(long index, long nowNs) {
        return isUnbounded() ? nowNs : startNs + (long) (index * (NS_PER_SECOND / ratePerSecond));
    }
}
