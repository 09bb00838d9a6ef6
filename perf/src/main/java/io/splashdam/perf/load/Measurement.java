package io.splashdam.perf.load;

import io.splashdam.perf.measure.Figures;
import io.splashdam.shell.measure.Meter;
import io.splashdam.shell.measure.ProcessFigures;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.HdrHistogram.Histogram;

/**
 * Runs a load: first a warm-up, then one or more measured runs. If there are several, the result contains the medians.
 */
public final class Measurement {
    private final LoadPlan loadPlan;
    private final long warmUpNs;
    private final int runs;
    private final OptionalLong brokerPid;
    private final PrintStream progress;
    private final Meters meters;
    private final Histogram latenciesUs = new Histogram(3);

    /**
     * Creates a measurement.
     *
     * @param brokerPid the process whose resource usage is measured; empty for this process
     * @param progress receives a line with the progress every few seconds
     */
    public Measurement(
            LoadPlan loadPlan, long warmUpNs, int runs, OptionalLong brokerPid, PrintStream progress, Meters meters) {
        this.loadPlan = loadPlan;
        this.warmUpNs = warmUpNs;
        this.runs = runs;
        this.brokerPid = brokerPid;
        this.progress = progress;
        this.meters = meters;
    }

    /** Runs the load and returns the result. */
    public Figures of(Load load) throws Exception {
        if (warmUpNs > 0) {
            progress.println(load.name() + ": warming up");
            run(load, loadPlan.forDuration(warmUpNs), "warm-up");
        }
        var all = new ArrayList<Figures>();
        for (int i = 1; i <= runs; i++) {
            all.add(measured(load, runs == 1 ? "" : "run " + i + "/" + runs + " "));
        }
        return runs == 1 ? all.get(0) : Figures.median(List.copyOf(all));
    }

    /** Returns the latencies of all measured runs so far, in microseconds. */
    public Histogram latenciesUs() {
        return latenciesUs.copy();
    }

    private Figures measured(Load load, String label) throws Exception {
        load.prepare();
        long requestsBefore = load.requests();
        ProcessFigures clientBefore = ProcessFigures.ofThisProcess();
        ProcessFigures before = broker(clientBefore);
        long startNs = System.nanoTime();
        Meter meter = run(load, loadPlan, label);
        double seconds = (System.nanoTime() - startNs) / 1e9;
        ProcessFigures clientAfter = ProcessFigures.ofThisProcess();
        ProcessFigures after = broker(clientAfter);
        var usage = new Figures.Usage(before, after, clientAfter.cpuNs() - clientBefore.cpuNs(), seconds);
        var subject = new Figures.Subject(load.name(), load.durability(), loadPlan.recordBytes());
        Figures figures = Figures.of(subject, meter, usage, load.requests() - requestsBefore);
        latenciesUs.add(meter.latenciesUs());
        progress.printf(
                "%s: %s%,d records, %,.0f/s, p50 %d us, p99 %d us%n",
                load.name(), label, figures.records(), figures.recordsPerS(), figures.p50Us(), figures.p99Us());
        return figures;
    }

    private Meter run(Load load, LoadPlan loadPlan, String label) throws Exception {
        Meter meter = meters.next();
        try (var shown = LoadProgress.of(load.name() + ": " + label, meter, progress)) {
            load.run(loadPlan, meter);
        }
        Throwable failure = meter.failure();
        if (failure != null) {
            throw new LoadFailure(load.name() + " failed after " + meter.records() + " records: " + failure, failure);
        }
        return meter;
    }

    private ProcessFigures broker(ProcessFigures client) {
        return brokerPid.isPresent() ? ProcessFigures.of(brokerPid.getAsLong()) : client;
    }
}
