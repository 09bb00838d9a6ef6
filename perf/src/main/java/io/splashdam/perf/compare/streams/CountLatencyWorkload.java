package io.splashdam.perf.compare.streams;

import io.splashdam.perf.compare.ComparedWorkload;
import io.splashdam.perf.compare.Metric;
import io.splashdam.perf.compare.Side;
import io.splashdam.perf.compare.Turn;
import io.splashdam.perf.load.LoadFailure;
import io.splashdam.perf.topology.PacedCount;
import io.splashdam.perf.workload.Job;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import org.HdrHistogram.Histogram;

/**
 * Measures the time from when a record is due until a consumer has read its committed count.
 *
 * @param backlog is counted at full speed before the first turn, so that the JVM compiles the code
 */
record CountLatencyWorkload(PacedCount count, Job backlog, Applications applications) implements ComparedWorkload {
    private static final long DISK_BYTES_PER_RECORD = 200;

    @Override
    public String name() {
        return "count-latency";
    }

    @Override
    public String title() {
        return "Latency of a count by key";
    }

    @Override
    public boolean isStreams() {
        return true;
    }

    @Override
    public long diskBytes() {
        return backlog.records() * DISK_BYTES_PER_RECORD;
    }

    @Override
    public long warmUp(Side side) throws IOException, LoadFailure {
        Applications.Application application = applications.on(side);
        return application.driver().throughput(backlog, application.host()).inputs();
    }

    @Override
    public Turn prepare(Side side) throws IOException {
        String input =
                String.format(Locale.ROOT, "%,d records at %,.0f/s", count.measuredRecords(), count.ratePerSecond());
        return applications.turn(side, input, (driver, host) -> {
            Histogram us = PacedCount.newHistogram();
            driver.latency(count, host, us);
            return figures(us);
        });
    }

    private static Map<Metric, Double> figures(Histogram us) {
        Map<Metric, Double> figures = new LinkedHashMap<>();
        figures.put(Metric.P50, us.getValueAtPercentile(50) / 1e3);
        figures.put(Metric.P99, us.getValueAtPercentile(99) / 1e3);
        figures.put(Metric.P999, us.getValueAtPercentile(99.9) / 1e3);
        return figures;
    }

    @Override
    public void close() {
        applications.close();
    }
}
