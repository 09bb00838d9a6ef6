package io.splashdam.perf.embedded.streams;

import io.splashdam.perf.embedded.streams.StreamsFigures.Loop;
import io.splashdam.perf.load.LoadFailure;
import io.splashdam.perf.topology.PacedCount;
import io.splashdam.perf.topology.RunFigures;
import io.splashdam.perf.topology.TopologyDriver;
import io.splashdam.perf.topology.TopologyHost;
import io.splashdam.perf.workload.Workload;
import io.splashdam.perf.workload.WorkloadJob;
import io.splashdam.streams.StreamsConfig;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;

/** Repeats workloads on a broker in this process, and selects the figures that {@code perf streams} prints. */
public final class StreamsLoad implements AutoCloseable {
    private static final String TOPIC_PREFIX = "perf-streams-";
    private static final double WARM_UP_S = 10;
    private static final int HAND_LOOP_RECORDS = 400_000;
    private static final long DEFAULT_LATENCY_RECORDS = 60_000;
    private static final String LATENCY = "latency";

    private final EmbeddedEngine engine;
    private final TopologyHost host;
    private final TopologyDriver driver;
    private final String guarantee;
    private final String durability;
    private final long commitMs;
    private final long seed;

    /**
     * Opens a broker in this process.
     *
     * @param brokerSettings settings of the broker
     * @param applicationSettings settings of the application; {@code application.id} and {@code state.dir} are set by
     *     this class
     */
    public StreamsLoad(
            Path directory, Map<String, String> brokerSettings, Map<String, String> applicationSettings, long seed) {
        this.seed = seed;
        this.guarantee = applicationSettings.getOrDefault("processing.guarantee", "exactly_once");
        this.durability = brokerSettings.getOrDefault("durability", "fsync");
        Map<String, String> settings = new HashMap<>(applicationSettings);
        settings.put("application.id", "perf");
        this.commitMs = new StreamsConfig(settings).getLong("commit.interval.ms");
        this.engine = new EmbeddedEngine(directory, brokerSettings);
        this.host = engine.newHost(applicationSettings);
        // A process that was killed has left its topics behind.
        engine.topics().deleteAll(TOPIC_PREFIX);
        String prefix = TOPIC_PREFIX + UUID.randomUUID().toString().substring(0, 8) + "-";
        this.driver = new TopologyDriver(engine.topics(), prefix, () -> 0);
    }

    /** Returns the names of the workloads that {@link #run} accepts. */
    public static List<String> names() {
        return Stream.concat(Arrays.stream(Workload.values()).map(Workload::toString), Stream.of(LATENCY))
                .toList();
    }

    /**
     * Runs a workload several times.
     *
     * @param records number of input records; 0 for enough to run for several seconds
     * @param rate records per second of the latency workload
     * @param warmUpRuns number of runs before those of which the median is taken
     * @return the run with the median throughput
     */
    public StreamsFigures run(String name, long records, double rate, int warmUpRuns, int runs, PrintStream progress)
            throws LoadFailure {
        List<StreamsFigures> all = new ArrayList<>();
        List<Loop> loops = new ArrayList<>();
        for (int run = 1; run <= warmUpRuns + runs; run++) {
            progress.printf(
                    "%s: run %d of %d%s%n", name, run, warmUpRuns + runs, run <= warmUpRuns ? " (warm-up)" : "");
            StreamsFigures figures = runOnce(name, records, rate);
            progress.printf(
                    "%s: %,.0f inputs/s, %.2f CPU s per million, p50 %d us, p99 %d us, longest gap %.0f ms, %.0f MB"
                            + " resident%n",
                    name,
                    figures.recordsPerS(),
                    figures.cpuSPerMillion(),
                    figures.p50Us(),
                    figures.p99Us(),
                    figures.longestGapMs(),
                    figures.rssMb());
            all.add(figures);
            if (run > warmUpRuns) {
                loops.add(runLoop(figures));
            }
        }
        return StreamsFigures.median(all.subList(warmUpRuns, all.size())).comparedWith(all.get(0), Loop.median(loops));
    }

    private Loop runLoop(StreamsFigures run) {
        if (run.name().equals(LATENCY)) {
            return Loop.NONE;
        }
        Workload workload = Workload.valueOf(run.name().toUpperCase(Locale.ROOT));
        return Loop.of(run, HandWrittenLoop.measure(workload, Math.min(HAND_LOOP_RECORDS, run.records()), seed));
    }

    private StreamsFigures runOnce(String name, long records, double rate) throws LoadFailure {
        Histogram us = PacedCount.newHistogram();
        if (name.equals(LATENCY)) {
            long measured = records == 0 ? DEFAULT_LATENCY_RECORDS : records;
            var count = new PacedCount(rate, Math.min((long) (WARM_UP_S * rate), measured), measured);
            return figures(name, driver.latency(count, host, us), us);
        }
        Workload workload = Workload.valueOf(name.toUpperCase(Locale.ROOT));
        var job = new WorkloadJob(workload, records == 0 ? workload.defaultRecords() : records, seed);
        return figures(name, driver.throughput(job, host), us);
    }

    private StreamsFigures figures(String name, RunFigures run, Histogram us) {
        RunFigures.Processing processing = run.processing();
        return new StreamsFigures(
                name,
                guarantee,
                durability,
                commitMs,
                run.inputs(),
                run.outputs(),
                processing.startMs(),
                processing.seconds(),
                run.inputs() / processing.seconds(),
                processing.cpuNs() / 1e3 / run.inputs(),
                run.residentBytes() / 1e6,
                us.getValueAtPercentile(50),
                us.getValueAtPercentile(95),
                us.getValueAtPercentile(99),
                us.getValueAtPercentile(99.9),
                us.getMaxValue(),
                processing.longestGapMs(),
                engine.lastStateMb(),
                Loop.NONE,
                0,
                0);
    }

    @Override
    public void close() {
        try (engine;
                driver) {
            host.close();
        }
    }
}
