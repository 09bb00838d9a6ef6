package io.splashdam.perf.soak;

import io.splashdam.shell.measure.Footprint;
import io.splashdam.shell.measure.ProcessFigures;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import org.HdrHistogram.Histogram;

/** Measures the quantities of a process, interval by interval. Owned by one thread. */
final class MeasuredProcess {
    private final long pid;
    private final Path directory;
    private long previousNs = System.nanoTime();
    private long previousCpuNs;

    MeasuredProcess(long pid, Path directory) {
        this.pid = pid;
        this.directory = directory;
        this.previousCpuNs = ProcessFigures.of(pid).cpuNs();
    }

    /** Ends an interval with the given latencies. */
    Map<Quantity, Double> measure(Histogram latenciesUs) throws IOException, InterruptedException {
        long nowNs = System.nanoTime();
        long cpuNs = ProcessFigures.of(pid).cpuNs();
        Footprint footprint = Footprint.of(pid);
        Map<Quantity, Double> values = new EnumMap<>(Quantity.class);
        values.put(Quantity.LIVE_HEAP_MB, footprint.liveHeapMb());
        values.put(Quantity.RESIDENT_MB, footprint.residentMb());
        values.put(Quantity.FILE_DESCRIPTORS, footprint.fileDescriptors());
        values.put(Quantity.THREADS, footprint.threads());
        values.put(Quantity.DISK_MB, Footprint.diskMb(directory));
        values.put(
                Quantity.CPU_PERCENT, cpuNs == 0 ? Double.NaN : 100.0 * (cpuNs - previousCpuNs) / (nowNs - previousNs));
        values.put(Quantity.P50_MS, percentileMs(latenciesUs, 50));
        values.put(Quantity.P99_MS, percentileMs(latenciesUs, 99));
        previousNs = nowNs;
        previousCpuNs = cpuNs;
        return values;
    }

    private static double percentileMs(Histogram latenciesUs, double percentile) {
        return latenciesUs.getTotalCount() == 0 ? Double.NaN : latenciesUs.getValueAtPercentile(percentile) / 1e3;
    }
}
