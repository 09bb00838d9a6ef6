package io.splashdam.pipeline.internal.benchmark;

import io.splashdam.broker.console.InstanceReport;
import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.internal.graph.PipelineApplication;
import io.splashdam.pipeline.internal.lifecycle.PipelineRun;
import io.splashdam.pipeline.internal.runtime.Drain;
import io.splashdam.pipeline.internal.runtime.PipelineInstance;
import io.splashdam.shell.measure.Pace;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Takes the pipeline of a {@link Sandbox} through the phases of a benchmark. Owned by the calling thread. */
public final class BenchmarkDriver {
    private static final long CHECK_MS = 4;
    private static final long PROGRESS_NS = 10_000_000_000L;
    private static final long MAX_FINISH_NS = 10_000_000_000L;
    private static final long MAX_STALL_S = 120;
    private static final long MIN_FREE_BYTES = 1L << 30;
    private static final long FIRST_BURST = 16;
    private static final long MAX_WARM_UP_RECORDS = 1000;
    private static final int MAX_BURST_GROWTH = 8;
    private static final double MAX_WARM_GAIN = 1.2;

    private final Sandbox sandbox;
    private final PipelineRun run;
    private final Path directory;
    private final Consumer<String> progress;
    private final long durationNs;
    private final Map<String, Supplier<InstanceReport>> reporters = new TreeMap<>();
    private @Nullable Frontier frontier;
    private Phase phase = Phase.NONE;
    private long passed;
    private long passedAtNs;
    private long shownAtNs;

    /** @param run has not started, and has the definition of the sandbox for this directory */
    public BenchmarkDriver(Sandbox sandbox, PipelineRun run, Path directory, Consumer<String> progress) {
        this.sandbox = sandbox;
        this.run = run;
        this.directory = directory;
        this.progress = progress;
        this.durationNs = sandbox.request().duration().toNanos();
    }

    /** Runs the benchmark. Throws a {@link PipelineException} if a part fails, or the run is stopped. */
    public BenchmarkResult measure() throws InterruptedException {
        start();
        double rate = sandbox.request().ratePerSecond();
        List<Trial> trials = rate > 0 ? List.of(warmTrial(rate)) : search();
        return BenchmarkResult.of(run.instance().definition().id(), trials, sandbox.notes(), run.summary());
    }

    private void start() throws InterruptedException {
        // No user can resume a part of this copy, so a failure has to end the benchmark.
        run.onOpen(addresses -> run.instance().paused().setService(false));
        sandbox.useSerdesOf(run.instanceWithKeptIds());
        run.serve();
        PipelineInstance instance = run.instance();
        new Drain(instance).awaitExistingInput();
        for (PipelineApplication each : instance.definition().graph().applications()) {
            reporters.put(each.toString(), instance.app(each.id()).reporter());
        }
        frontier = new Frontier(sandbox.generators(), TopicReader.allOf(instance), instance.logClient());
        // The first report loads classes, which would delay the measurement of latencies.
        var _ = usage();
    }

    /** Lets the records of one second pass first, because the first ones load classes, and open stores and targets. */
    private Trial warmTrial(double rate) throws InterruptedException {
        progress.accept("warming up");
        begin(Math.min(MAX_WARM_UP_RECORDS, (long) Math.ceil(rate)), 0);
        drain();
        return trial(rate);
    }

    private List<Trial> search() throws InterruptedException {
        double estimate = estimate();
        List<Trial> trials = new ArrayList<>();
        for (var rate = RateSearch.next(estimate, trials); rate.isPresent(); rate = RateSearch.next(estimate, trials)) {
            drain();
            trials.add(trial(rate.getAsDouble()));
        }
        return trials;
    }

    /** Warms the pipeline up with growing bursts, until one takes most of a trial's time and is hardly faster than the one before. */
    private double estimate() throws InterruptedException {
        progress.accept("warming up");
        long records = FIRST_BURST;
        double previous = 0;
        while (true) {
            begin(records, 0);
            drain();
            double elapsedNs = (double) (System.nanoTime() - phase.pace().startNs());
            double rate = records * 1e9 / elapsedNs;
            if (elapsedNs > durationNs / 2.0 && rate < previous * MAX_WARM_GAIN) {
                return Math.max(rate, previous);
            }
            previous = rate;
            records = (long) Math.ceil(records * Math.min(MAX_BURST_GROWTH, durationNs / elapsedNs));
        }
    }

    private Trial trial(double rate) throws InterruptedException {
        begin((long) Math.ceil(rate * durationNs / 1e9), rate);
        long startNs = phase.pace().startNs();
        var seen = new Observation(phase, durationNs);
        observeUntil(startNs + durationNs / 3, seen);
        Usage before = usage();
        observeUntil(startNs + durationNs, seen);
        Usage after = usage();
        while (passed < phase.end() && System.nanoTime() - after.timeNs() < MAX_FINISH_NS) {
            observe(seen);
        }
        // The records that are still unfinished count with their present age.
        seen.countUpTo(phase.end(), System.nanoTime());
        Trial trial = Trial.of(rate, before, after, seen);
        progress.accept(String.format(
                Locale.ROOT,
                "%,.0f records/s: the lag %s, p99 %,.0f ms",
                rate,
                trial.steady() ? "is steady" : "grows",
                trial.p99Ms()));
        return trial;
    }

    private void begin(long records, double rate) {
        long nowNs = System.nanoTime();
        phase = new Phase(phase.end(), phase.end() + records, new Pace(nowNs, rate));
        passedAtNs = nowNs;
        shownAtNs = nowNs;
        sandbox.generators().forEach(generator -> generator.begin(phase));
    }

    private void observeUntil(long endNs, Observation seen) throws InterruptedException {
        while (System.nanoTime() - endNs < 0) {
            observe(seen);
        }
    }

    private void observe(Observation seen) throws InterruptedException {
        Map<String, Long> backlogs = advance();
        seen.onProgress(passed, backlogs, System.nanoTime());
    }

    private void drain() throws InterruptedException {
        while (passed < phase.end()) {
            advance();
        }
    }

    /** Waits for a moment, updates the progress, and returns the records that wait for each part. */
    private Map<String, Long> advance() throws InterruptedException {
        Thread.sleep(CHECK_MS);
        long nowNs = System.nanoTime();
        long due = phase.due(nowNs);
        Map<String, Long> backlogs = new TreeMap<>();
        long before = passed;
        passed = Objects.requireNonNull(frontier).advance(due, backlogs);
        passedAtNs = passed > before || passed == due ? nowNs : passedAtNs;
        if (nowNs - shownAtNs > PROGRESS_NS) {
            shownAtNs = nowNs;
            progress.accept(String.format(
                    Locale.ROOT,
                    "%,d of %,d records have passed, and %,d are waiting",
                    passed - phase.first(),
                    phase.end() - phase.first(),
                    due - passed));
        }
        expectWorking(nowNs, backlogs);
        return backlogs;
    }

    private void expectWorking(long nowNs, Map<String, Long> backlogs) throws InterruptedException {
        run.instance().expectRunning();
        if (nowNs - passedAtNs > MAX_STALL_S * 1_000_000_000) {
            throw failure(
                    "no record has passed the pipeline for " + MAX_STALL_S + " s; the waiting records are " + backlogs);
        }
        if (directory.toFile().getUsableSpace() < MIN_FREE_BYTES) {
            throw failure(
                    "the disk of " + directory + " has less than 1 GiB left; choose another --dir, or fewer --seconds");
        }
    }

    private static PipelineException failure(String message) {
        return new PipelineException(PipelineException.Reason.FAILED, message);
    }

    private Usage usage() {
        return Usage.of(passed, directory, reporters);
    }
}
