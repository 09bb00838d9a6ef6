package io.splashdam.perf.compare;

import io.splashdam.shell.plot.Numbers;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Describes a figure. The report has plots for the constants of this class; other metrics appear in its table.
 *
 * @param key the name in JSON, in snake_case
 * @param label the name for people
 */
public record Metric(String key, String label, String unit, boolean isHigherBetter) {
    /** Completed records, or other units of the workload, per second. */
    public static final Metric RATE = new Metric("rate", "throughput", "1/s", true);

    /** CPU seconds of all broker processes per million units. */
    public static final Metric BROKER_CPU = new Metric("broker_cpu", "broker CPU", "s per million", false);

    /** CPU seconds of a streams application per million inputs. */
    public static final Metric APPLICATION_CPU =
            new Metric("application_cpu", "application CPU", "s per million", false);

    /** The median latency. */
    public static final Metric P50 = new Metric("p50", "p50", "ms", false);

    /** The 90th percentile of the latency. */
    public static final Metric P90 = new Metric("p90", "p90", "ms", false);

    /** The 99th percentile of the latency. */
    public static final Metric P99 = new Metric("p99", "p99", "ms", false);

    /** The 99.9th percentile of the latency. */
    public static final Metric P999 = new Metric("p999", "p99.9", "ms", false);

    /** Resident memory of all broker processes. */
    public static final Metric BROKER_MEMORY = new Metric("broker_memory", "broker memory", "MB", false);

    /** Resident memory of a streams application. */
    public static final Metric APPLICATION_MEMORY = new Metric("application_memory", "application memory", "MB", false);

    /** The time from the creation of a process until its first answer or result. */
    public static final Metric START = new Metric("start", "time to first answer", "ms", false);

    /** The longest time without an acknowledgement. */
    public static final Metric GAP = new Metric("gap", "longest gap", "ms", false);

    /** The time from the creation of a pipeline's process until its exit. */
    public static final Metric TIME = new Metric("time", "time", "s", false);

    /** The CPU time of a pipeline's process. */
    public static final Metric CPU_TIME = new Metric("cpu_time", "CPU time", "s", false);

    /** The greatest resident memory of a pipeline's process. */
    public static final Metric PEAK_MEMORY = new Metric("peak_memory", "peak memory", "MB", false);

    /** The bytes that a pipeline's process has written to files. */
    public static final Metric DISK_WRITTEN = new Metric("disk_written", "written to disk", "MB", false);

    /** The size of the files that a pipeline has left, including its results. */
    public static final Metric DISK_LEFT = new Metric("disk_left", "left on disk", "MB", false);

    /** The CPU time of a feature for each record of its small input. */
    public static final Metric SMALL_CPU = new Metric("small_cpu", "CPU, small input", "ns per record", false);

    /** The CPU time of a feature for each record of its large input. */
    public static final Metric LARGE_CPU = new Metric("large_cpu", "CPU, large input", "ns per record", false);

    /** Returns the figures of a turn for a line of progress. */
    public static String describe(Map<Metric, Double> figures) {
        return figures.entrySet().stream()
                .filter(figure -> Double.isFinite(figure.getValue()))
                .map(figure -> figure.getKey().label() + " " + Numbers.brief(figure.getValue()))
                .collect(Collectors.joining(", "));
    }
}
