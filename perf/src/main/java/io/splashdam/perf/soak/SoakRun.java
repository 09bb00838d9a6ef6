package io.splashdam.perf.soak;

import io.splashdam.perf.cluster.LocalCluster;
import io.splashdam.perf.cluster.SplashdamProduct;
import io.splashdam.perf.cluster.Workspace;
import io.splashdam.perf.kafka.soak.MixedLoad;
import io.splashdam.perf.load.LoadFailure;
import io.splashdam.shell.measure.Footprint;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.HdrHistogram.Histogram;

/** Starts a broker, an application and the mixed load, and takes a sample after each interval. Used once. */
public final class SoakRun {
    /**
     * With the defaults, a broker keeps segments, producers and groups for days, which would look like a leak. These
     * settings let everything expire within {@link Growth#MIN_WARM_UP_MINUTES}.
     */
    private static final Map<String, String> SHORT_LIFETIMES = Map.ofEntries(
            Map.entry("log.segment.bytes", "1mb"),
            Map.entry("log.roll.ms", "15s"),
            Map.entry("log.retention.check.interval.ms", "5s"),
            Map.entry("log.segment.delete.delay.ms", "1s"),
            Map.entry("log.cleaner.delete.retention.ms", "30s"),
            Map.entry("offsets.topic.segment.bytes", "1mb"),
            Map.entry("offsets.retention.minutes", "1"),
            Map.entry("offsets.retention.check.interval.ms", "10s"),
            Map.entry("producer.id.expiration.ms", "2min"),
            Map.entry("transaction.state.log.segment.bytes", "1mb"),
            Map.entry("transactional.id.expiration.ms", "2min"),
            Map.entry("transaction.remove.expired.transaction.cleanup.interval.ms", "10s"));

    private final Workspace workspace;
    private final SoakFiles files;
    private final PrintStream progress;
    private final List<Sample> samples = new ArrayList<>();
    private long records;

    /** Creates a run whose processes and data belong to the workspace. */
    public SoakRun(Workspace workspace, SoakFiles files, PrintStream progress) {
        this.workspace = workspace;
        this.files = files;
        this.progress = progress;
    }

    /** The number of records that were checked, and the figures of all intervals. */
    public record Result(long records, List<Sample> samples) {}

    /**
     * Runs the load for a number of intervals, and rewrites the files after each.
     *
     * @param overrides settings of the broker
     * @throws LoadFailure if a record was lost, duplicated or rejected
     */
    public Result run(int intervals, Duration interval, Map<String, String> overrides)
            throws IOException, LoadFailure, InterruptedException {
        files.write(samples);
        Map<String, String> settings = new HashMap<>(SHORT_LIFETIMES);
        settings.put("group.consumer.session.timeout.ms", String.valueOf(MixedLoad.TIMEOUT_MS));
        settings.put("group.consumer.max.session.timeout.ms", String.valueOf(MixedLoad.TIMEOUT_MS));
        settings.putAll(overrides);
        var product = new SplashdamProduct(settings).withJavaOptions(Footprint.EXACT_HEAP_OPTION);
        try (LocalCluster cluster = LocalCluster.format(product, 1, workspace)) {
            cluster.start();
            try (MixedLoad load = new MixedLoad(cluster.bootstrap())) {
                Path state = workspace.newDirectory("state");
                Process application =
                        workspace.start(SoakApplication.command(cluster.bootstrap(), state, workspace.directory()));
                var running = new Running(
                        cluster,
                        application,
                        load,
                        new MeasuredProcess(cluster.pids().get(0), cluster.dataDirectory(1)),
                        new MeasuredProcess(application.pid(), state));
                try {
                    load.start(SoakApplication.WINDOW_SIZE);
                    takeSamples(running, intervals, interval);
                    load.finish();
                } catch (LoadFailure e) {
                    // The end of a process explains more than the resulting failure of a client.
                    running.requireAlive();
                    throw e;
                } finally {
                    Workspace.kill(application);
                }
                return new Result(load.records(), List.copyOf(samples));
            }
        }
    }

    private void takeSamples(Running running, int intervals, Duration interval)
            throws IOException, LoadFailure, InterruptedException {
        long startNs = System.nanoTime();
        long previousNs = startNs;
        for (int number = 1; number <= intervals; number++) {
            Duration end = interval.multipliedBy(number);
            running.load().runFor(end.minusNanos(System.nanoTime() - startNs));
            running.requireAlive();
            long nowNs = System.nanoTime();
            Sample sample = sample(running, end.toMillis() / 60_000.0, (nowNs - previousNs) / 1e9);
            previousNs = nowNs;
            samples.add(sample);
            files.write(samples);
            progress.printf(
                    Locale.ROOT,
                    "minute %.1f: %,.0f records/s; broker %s; application %s%n",
                    sample.minute(),
                    sample.recordsPerS(),
                    summary(sample.broker()),
                    summary(sample.application()));
        }
    }

    private Sample sample(Running running, double minute, double seconds) throws IOException, InterruptedException {
        long before = records;
        records = running.load().records();
        Histogram brokerUs = running.load().takeBrokerLatenciesUs();
        Histogram applicationUs = running.load().takeApplicationLatenciesUs();
        double loadAverage = ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage();
        return new Sample(
                minute,
                (records - before) / seconds,
                loadAverage < 0 ? Double.NaN : loadAverage,
                running.broker().measure(brokerUs),
                running.application().measure(applicationUs));
    }

    private static String summary(Map<Quantity, Double> values) {
        return String.format(
                Locale.ROOT,
                "heap %.1f MB, resident %.0f MB, %.0f files, p99 %.1f ms",
                values.get(Quantity.LIVE_HEAP_MB),
                values.get(Quantity.RESIDENT_MB),
                values.get(Quantity.FILE_DESCRIPTORS),
                values.get(Quantity.P99_MS));
    }

    private record Running(
            LocalCluster cluster,
            Process applicationProcess,
            MixedLoad load,
            MeasuredProcess broker,
            MeasuredProcess application) {
        void requireAlive() throws IOException {
            cluster.requireAlive();
            if (!applicationProcess.isAlive()) {
                throw new IOException("the application ended with exit code " + applicationProcess.exitValue());
            }
        }
    }
}
