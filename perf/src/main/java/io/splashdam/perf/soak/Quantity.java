package io.splashdam.perf.soak;

import java.util.Locale;

/** Lists what is measured for each process, and how much of an increase is still attributed to fluctuation. */
public enum Quantity {
    /** The reachable objects after a full collection. */
    LIVE_HEAP_MB("Live heap", "MB", 0.05, 1),
    /** Native memory grows in steps, whenever the JIT compiler handles a larger method than before. */
    RESIDENT_MB("Resident memory", "MB", 0.05, 16),
    /** The number depends on how many segments and short-lived clients exist at the moment. */
    FILE_DESCRIPTORS("File descriptors", "count", 0.05, 12),
    /** The threads of the operating system. The JVM starts and ends compiler threads as it needs them. */
    THREADS("Threads", "count", 0, 3),
    /** The files of the broker, or the state directory of the application. */
    DISK_MB("Disk", "MB", 0.10, 4),
    /** User and system time. */
    CPU_PERCENT("CPU", "% of one core", 0.5, 1),
    /** The median latency from the time at which a record was due until it, or its count, was consumed. */
    P50_MS("Latency, p50", "ms", 0.5, 1),
    /** The 99th percentile of the same latency. */
    P99_MS("Latency, p99", "ms", 1, 10);

    private final String title;
    private final String unit;
    private final double toleratedShare;
    private final double toleratedAmount;

    Quantity(String title, String unit, double toleratedShare, double toleratedAmount) {
        this.title = title;
        this.unit = unit;
        this.toleratedShare = toleratedShare;
        this.toleratedAmount = toleratedAmount;
    }

    /** Returns whether this is a time, which other programs on the machine can change. */
    public boolean isTime() {
        return this == CPU_PERCENT || this == P50_MS || this == P99_MS;
    }

    String title() {
        return title;
    }

    String unit() {
        return unit;
    }

    /** Returns the highest later value that does not count as growth. */
    double limit(double earlier) {
        return earlier * (1 + toleratedShare) + toleratedAmount;
    }

    /** Returns the name in CSV and JSON. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
