package io.splashdam.perf.embedded.streams;

import io.splashdam.broker.Splashdam;
import io.splashdam.perf.load.LoadFailure;
import io.splashdam.perf.load.PreciseWait;
import io.splashdam.perf.measure.Pace;
import io.splashdam.perf.measure.ProcessFigures;
import io.splashdam.perf.workload.Inputs;
import io.splashdam.perf.workload.Workload;
import io.splashdam.streams.AppConfig;
import io.splashdam.streams.State;
import io.splashdam.streams.StreamsApp;
import io.splashdam.streams.embedded.Embedded;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;

/** Runs workloads on a broker in this process. */
public final class StreamsLoad implements AutoCloseable {
    private static final long NS_PER_MS = 1_000_000;
    private static final long TIMEOUT_S = 600;
    private static final long POLL_MS = 5;
    private static final double WARM_UP_S = 10;
    private static final long MAX_US = 60_000_000;
    private static final int PARTITIONS = 6;

    /**
     * Disables retention, because the records' timestamps are in the past, and retention would delete them after five
     * minutes.
     */
    private static final Map<String, String> WITHOUT_RETENTION = Map.of("retention.ms", "-1");

    private static final int HAND_LOOP_RECORDS = 400_000;
    private static final long DEFAULT_LATENCY_RECORDS = 60_000;
    private static final String LATENCY = "latency";
    private static final byte[] PROBE = "v".getBytes(StandardCharsets.UTF_8);

    private final Splashdam splashdam;
    private final Path stateDirectory;
    private final Map<String, String> settings;
    private final String durability;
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
        this.splashdam = Splashdam.open(directory, brokerSettings);
        this.stateDirectory = directory.resolve("streams");
        this.settings = Map.copyOf(applicationSettings);
        this.durability = brokerSettings.getOrDefault("durability", "fsync");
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
        }
        StreamsFigures median = StreamsFigures.median(all.subList(warmUpRuns, all.size()));
        if (name.equals(LATENCY)) {
            return median.comparedWith(all.get(0), 0);
        }
        Workload workload = Workload.valueOf(name.toUpperCase(Locale.ROOT));
        return median.comparedWith(
                all.get(0), HandWrittenLoop.perS(workload, Math.min(HAND_LOOP_RECORDS, median.records()), seed));
    }

    private StreamsFigures runOnce(String name, long records, double rate) throws LoadFailure {
        if (name.equals(LATENCY)) {
            return latency(records == 0 ? DEFAULT_LATENCY_RECORDS : records, rate);
        }
        Workload workload = Workload.valueOf(name.toUpperCase(Locale.ROOT));
        return throughput(workload, records == 0 ? workload.defaultRecords() : records);
    }

    /** Measures how fast a workload processes inputs that are already in the log. */
    private StreamsFigures throughput(Workload workload, long records) throws LoadFailure {
        List<String> inputs = fill(workload, records);
        String id = "perf-" + workload + "-" + UUID.randomUUID().toString().substring(0, 8);
        String output = output(id);
        AppConfig config = config(id);
        try (var app = new StreamsApp(workload.topology(inputs, output, null), config, Embedded.on(splashdam));
                var check = OutputCheck.ofAll(splashdam.client(), output, workload, records)) {
            double startMs = start(app);
            ProcessFigures before = ProcessFigures.ofThisProcess();
            long startNs = System.nanoTime();
            while (!check.isComplete()) {
                check.poll(POLL_MS, timestampMs -> {});
                requireAlive(app, startNs, check);
            }
            double seconds = (System.nanoTime() - startNs) / 1e9;
            StreamsFigures figures =
                    figures(workload.toString(), config, records, check, startMs, seconds, before, new Histogram(2));
            app.close();
            check.readToTheEnd();
            if (!check.isComplete()) {
                throw new LoadFailure("the output did not stay complete: " + check, app.failure());
            }
            return figures;
        } finally {
            splashdam.client().deleteTopic(output);
        }
    }

    /** Creates and fills the input topics of a workload, unless a previous run has done so. */
    private List<String> fill(Workload workload, long records) {
        List<String> topics = Inputs.topics(workload, records);
        if (areFilled(workload, topics, records)) {
            return topics;
        }
        List<TopicFiller> fills = new ArrayList<>();
        for (String topic : topics) {
            if (splashdam.client().partitionCount(topic) > 0) {
                // An interrupted run has filled the topic only partially.
                splashdam.client().deleteTopic(topic);
            }
            splashdam.client().createTopic(topic, PARTITIONS, WITHOUT_RETENTION);
            fills.add(new TopicFiller(splashdam.client(), topic));
        }
        Inputs.generate(
                workload,
                records,
                seed,
                (topic, timestampMs, key, value) -> fills.get(topic).append(timestampMs, key, value));
        fills.forEach(TopicFiller::close);
        return topics;
    }

    private boolean areFilled(Workload workload, List<String> topics, long records) {
        for (int topic = 0; topic < topics.size(); topic++) {
            long found = 0;
            for (int partition = 0; partition < splashdam.client().partitionCount(topics.get(topic)); partition++) {
                found += splashdam.client().endOffset(topics.get(topic), partition);
            }
            if (found != Inputs.count(workload, topic, records)) {
                return false;
            }
        }
        return true;
    }

    /** Sends records at a steady rate through a count by key. Each record has its own key. */
    private StreamsFigures latency(long records, double rate) throws LoadFailure {
        String id = "perf-latency-" + UUID.randomUUID().toString().substring(0, 8);
        String input = id + "-in";
        String output = output(id);
        splashdam.client().createTopic(input, PARTITIONS, Map.of());
        AppConfig config = config(id);
        long warmUp = Math.min((long) (WARM_UP_S * rate), records);
        Histogram us = new Histogram(MAX_US, 3);
        try (var app = new StreamsApp(
                        Workload.COUNT.topology(List.of(input), output, null), config, Embedded.on(splashdam));
                var check = OutputCheck.ofAll(splashdam.client(), output, Workload.COUNT, records + warmUp)) {
            double startMs = start(app);
            SendSchedule due = new SendSchedule(new Pace(System.nanoTime(), rate), warmUp);
            Thread sender = new Thread(() -> send(input, due, records + warmUp), "perf-sender");
            ProcessFigures before = ProcessFigures.ofThisProcess();
            long startNs = System.nanoTime();
            sender.start();
            while (!check.isComplete()) {
                check.poll(POLL_MS, index -> due.seen(index, us));
                requireAlive(app, startNs, check);
            }
            double seconds = (System.nanoTime() - startNs) / 1e9;
            return figures("latency", config, records + warmUp, check, startMs, seconds, before, us);
        } finally {
            splashdam.client().deleteTopic(output);
            splashdam.client().deleteTopic(input);
        }
    }

    /**
     * Calculates when each record was due. The timestamp of a record is its index, so that its latency can be
     * calculated in nanoseconds.
     */
    private record SendSchedule(Pace pace, long warmUp) {
        void seen(long index, Histogram us) {
            if (index >= warmUp) {
                us.recordValue(Math.min(MAX_US, Math.max(0, System.nanoTime() - pace.dueNs(index, 0)) / 1000));
            }
        }
    }

    private void send(String input, SendSchedule due, long count) {
        try (TopicFiller fill = new TopicFiller(splashdam.client(), input)) {
            for (long i = 0; i < count; i++) {
                if (due.pace().dueNs(i, 0) > System.nanoTime()) {
                    // The batch is not held back for records that are not due yet.
                    fill.flush();
                    PreciseWait.until(due.pace().dueNs(i, 0));
                }
                fill.append(i, Inputs.key(i), PROBE);
            }
        }
    }

    private String output(String id) {
        splashdam.client().createTopic(id + "-out", PARTITIONS, WITHOUT_RETENTION);
        return id + "-out";
    }

    private AppConfig config(String id) {
        Map<String, String> all = new HashMap<>(settings);
        all.put("application.id", id);
        all.put("state.dir", stateDirectory.toString());
        return AppConfig.parse(all);
    }

    private static double start(StreamsApp app) throws LoadFailure {
        long startNs = System.nanoTime();
        app.start();
        while (app.state() == State.REBALANCING) {
            LockSupport.parkNanos(NS_PER_MS);
        }
        if (app.state() != State.RUNNING) {
            throw new LoadFailure("the application does not run", app.failure());
        }
        return (System.nanoTime() - startNs) / 1e6;
    }

    private static void requireAlive(StreamsApp app, long startNs, OutputCheck check) throws LoadFailure {
        if (app.state() != State.RUNNING) {
            throw new LoadFailure("the application has stopped: " + check, app.failure());
        }
        if (System.nanoTime() - startNs > TimeUnit.SECONDS.toNanos(TIMEOUT_S)) {
            throw new LoadFailure("the output is not complete after " + TIMEOUT_S + " s: " + check, null);
        }
    }

    private StreamsFigures figures(
            String name,
            AppConfig config,
            long records,
            OutputCheck check,
            double startMs,
            double seconds,
            ProcessFigures before,
            Histogram us) {
        ProcessFigures after = ProcessFigures.ofThisProcess();
        return new StreamsFigures(
                name,
                settings.getOrDefault("processing.guarantee", "exactly_once"),
                durability,
                config.commitIntervalMs(),
                records,
                check.records(),
                startMs,
                seconds,
                records / seconds,
                (after.cpuNs() - before.cpuNs()) / 1e3 / records,
                after.residentBytes() / 1e6,
                us.getValueAtPercentile(50),
                us.getValueAtPercentile(95),
                us.getValueAtPercentile(99),
                us.getValueAtPercentile(99.9),
                us.getMaxValue(),
                check.longestGapMs(),
                bytesIn(stateDirectory.resolve(config.applicationId())) / 1e6,
                0,
                0,
                0);
    }

    /** Returns the size of a directory, or 0 if files were deleted during the calculation. */
    private static long bytesIn(Path directory) {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.mapToLong(file -> file.toFile().length()).sum();
        } catch (IOException | UncheckedIOException e) {
            return 0;
        }
    }

    @Override
    public void close() {
        splashdam.close();
    }
}
