package io.splashdam.perf.compare.broker;

import io.splashdam.perf.compare.Metric;
import io.splashdam.perf.compare.Side;
import io.splashdam.perf.load.Load;
import io.splashdam.perf.load.LoadFailure;
import io.splashdam.perf.load.LoadPlan;
import io.splashdam.shell.measure.Meter;
import io.splashdam.shell.measure.ProcessFigures;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.HdrHistogram.Histogram;

/** Measures runs of loads on one side, from its creation until {@link #figures} is called. */
final class LoadRun {
    private final Side side;
    private final Histogram latenciesUs = new Histogram(3);
    private final ProcessFigures before;
    private final long startNs;
    private long records;

    LoadRun(Side side) {
        this.side = side;
        this.before = side.usage();
        this.startNs = System.nanoTime();
    }

    /** Runs a load, and returns the number of completed records. */
    long add(Load load, LoadPlan plan) throws Exception {
        var meter = new Meter();
        load.run(plan, meter);
        Throwable failure = meter.failure();
        if (failure != null) {
            throw new LoadFailure("the load failed after " + meter.records() + " records: " + failure, failure);
        }
        latenciesUs.add(meter.latenciesUs());
        records += meter.records();
        return meter.records();
    }

    long records() {
        return records;
    }

    long elapsedNs() {
        return System.nanoTime() - startNs;
    }

    /** Returns the wanted figures, as far as they are known. */
    Map<Metric, Double> figures(List<Metric> wanted) {
        double seconds = elapsedNs() / 1e9;
        ProcessFigures after = side.usage();
        Map<Metric, Double> all = new LinkedHashMap<>();
        all.put(Metric.RATE, records / seconds);
        if (after.cpuNs() > 0) {
            all.put(Metric.BROKER_CPU, (after.cpuNs() - before.cpuNs()) / 1e3 / records);
        }
        all.put(Metric.P50, latenciesUs.getValueAtPercentile(50) / 1e3);
        all.put(Metric.P90, latenciesUs.getValueAtPercentile(90) / 1e3);
        all.put(Metric.P99, latenciesUs.getValueAtPercentile(99) / 1e3);
        all.put(Metric.P999, latenciesUs.getValueAtPercentile(99.9) / 1e3);
        all.keySet().retainAll(wanted);
        return all;
    }
}
