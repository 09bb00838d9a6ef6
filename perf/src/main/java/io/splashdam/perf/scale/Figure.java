package io.splashdam.perf.scale;

import java.util.Locale;

/** Lists the figures of a point. 1 MB is 10⁶ bytes, and counts only the values of records. */
public enum Figure {
    /** The rate when the load is as fast as possible. */
    RECORDS_PER_S("records/s"),
    /** The same in bytes. */
    MB_PER_S("MB/s"),
    /** The CPU time per record at that rate. */
    CPU_US("full load"),
    /** The CPU time per record of all instances of an application. */
    INSTANCES_CPU_US("instances"),
    /** The same of all brokers. */
    BROKERS_CPU_US("brokers"),
    /** The broker's CPU time per record at the fixed rate. */
    PACED_CPU_US("fixed rate"),
    /** The same while a consumer reads all partitions. */
    CONSUMED_CPU_US("with a consumer"),
    /** The broker's CPU time per MB at full load. */
    CPU_US_PER_MB("produce"),
    /** The broker's CPU time per MB while a consumer catches up. */
    FETCH_CPU_US_PER_MB("consume"),
    /** The median latency at the fixed rate. */
    P50_MS("p50"),
    /** The 99th percentile of the latency at the fixed rate. */
    P99_MS("p99"),
    /** The resident memory at the end of the point. */
    RESIDENT_MB("resident"),
    /** The reachable objects after a full collection. */
    LIVE_HEAP_MB("live heap"),
    /** The files of the state stores. */
    STATE_MB("stores on disk");

    private final String legend;

    Figure(String legend) {
        this.legend = legend;
    }

    String legend() {
        return legend;
    }

    /** Returns the name in JSON. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
