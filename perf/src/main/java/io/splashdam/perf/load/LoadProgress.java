package io.splashdam.perf.load;

import io.splashdam.shell.measure.Meter;
import java.io.PrintStream;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;

/** Prints the rate and the latencies of the last two seconds to standard error, in a thread of its own. */
final class LoadProgress implements AutoCloseable {
    private static final long INTERVAL_S = 2;

    private final ScheduledExecutorService timer;
    private final String label;
    private final Meter meter;
    private final PrintStream out;
    private long lastRecords;

    private LoadProgress(String label, Meter meter, PrintStream out, ScheduledExecutorService timer) {
        this.label = label;
        this.meter = meter;
        this.out = out;
        this.timer = timer;
    }

    static LoadProgress of(String label, Meter meter, PrintStream out) {
        var timer = Executors.newSingleThreadScheduledExecutor(task -> {
            var thread = new Thread(task, "perf-progress");
            thread.setDaemon(true);
            return thread;
        });
        var loadProgress = new LoadProgress(label, meter, out, timer);
        timer.scheduleAtFixedRate(loadProgress::print, INTERVAL_S, INTERVAL_S, TimeUnit.SECONDS);
        return loadProgress;
    }

    private void print() {
        long records = meter.records();
        Histogram us = meter.recentLatenciesUs();
        out.printf(
                "%s %,d records, %,d/s, p50 %,d us, p99 %,d us, max %,d us%n",
                label.strip(),
                records,
                (records - lastRecords) / INTERVAL_S,
                us.getValueAtPercentile(50),
                us.getValueAtPercentile(99),
                us.getMaxValue());
        lastRecords = records;
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
