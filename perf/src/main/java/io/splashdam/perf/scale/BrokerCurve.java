package io.splashdam.perf.scale;

import com.sun.management.UnixOperatingSystemMXBean;
import io.splashdam.perf.cluster.LocalCluster;
import io.splashdam.perf.cluster.SplashdamProduct;
import io.splashdam.perf.cluster.Workspace;
import io.splashdam.perf.kafka.scale.RawProducer;
import io.splashdam.perf.kafka.scale.RequestShape;
import io.splashdam.perf.kafka.scale.ScaledTopic;
import io.splashdam.perf.load.LoadFailure;
import io.splashdam.shell.measure.Footprint;
import io.splashdam.shell.measure.Meter;
import io.splashdam.shell.measure.ProcessFigures;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** Measures the points of a curve one after the other against the same warm broker, each with a new topic. */
final class BrokerCurve {
    private static final int PARTITIONS = 6;
    private static final int BATCH_BYTES = 64_000;
    private static final double PACED_BYTES_PER_S = 20e6;
    private static final double PACED_REQUESTS_PER_S = 2_000;
    private static final int WARM_UP_PHASES = 5;

    /** The broker is idle if it uses less than 5 % of a core for longer than the interval of its checkpoints. */
    private static final long IDLE_CHECK_MS = 1_200;

    private static final double MAX_IDLE_CPU_NS = 0.05 * IDLE_CHECK_MS * 1e6;
    private static final int MAX_IDLE_CHECKS = 100;

    /** The broker reserves these file descriptors, and divides the others between connections and segments. */
    private static final int RESERVED_FILES = 64;

    /** The default of {@code max.connections}. Connections get at most half of the file descriptors. */
    private static final int MAX_CONNECTIONS = 10_000;

    private final ScalePlan plan;
    private final LocalCluster cluster;
    private final long pid;
    private int topics;

    private BrokerCurve(ScalePlan plan, LocalCluster cluster) {
        this.plan = plan;
        this.cluster = cluster;
        this.pid = cluster.pids().get(0);
    }

    static void measure(ScalePlan plan, Workspace workspace, Consumer<Point> listener)
            throws IOException, LoadFailure, InterruptedException {
        var product = new SplashdamProduct(plan.broker()).withJavaOptions(Footprint.EXACT_HEAP_OPTION);
        try (LocalCluster cluster = LocalCluster.format(product, 1, workspace)) {
            cluster.start();
            var curve = new BrokerCurve(plan, cluster);
            curve.warmUp();
            for (int size : plan.sizes()) {
                listener.accept(curve.point(size));
            }
        }
    }

    /** Runs all phases once, and then many small requests, because the launcher delays the second compiler. */
    private void warmUp() throws IOException, LoadFailure, InterruptedException {
        point(plan.curve().sizes().get(1));
        var shape = new RequestShape(PARTITIONS, PARTITIONS, 100, 10, 0);
        try (var topic = new ScaledTopic(cluster.bootstrap(), "scale-warm-up", PARTITIONS);
                var producer = new RawProducer(cluster.bootstrap(), "scale-warm-up", shape)) {
            topic.create();
            producer.run(0, plan.phasesNs(WARM_UP_PHASES));
            topic.delete();
        } catch (ExecutionException e) {
            throw new LoadFailure("the warm-up failed: " + e.getMessage(), e);
        }
    }

    private RequestShape shape(int size) {
        if (plan.curve() == Curve.SIZE) {
            int records = Math.max(1, BATCH_BYTES / size);
            return new RequestShape(PARTITIONS, 1, size, records, PACED_BYTES_PER_S / size / records);
        }
        return plan.curve() == Curve.PARTITIONS
                ? new RequestShape(size, 1, 100, 10, PACED_REQUESTS_PER_S)
                : new RequestShape(PARTITIONS, size, 100, 10, PACED_REQUESTS_PER_S);
    }

    private Point point(int size) throws IOException, LoadFailure, InterruptedException {
        RequestShape shape = shape(size);
        var point = new Point.Builder();
        long openFiles = maxOpenFiles();
        long maxConnections = Math.min(MAX_CONNECTIONS, (openFiles - RESERVED_FILES) / 2);
        if (shape.connections() >= maxConnections) {
            return point.build(size, "the limit is " + maxConnections + " connections with ulimit -n " + openFiles);
        }
        String name = "scale-" + topics++;
        try (var topic = new ScaledTopic(cluster.bootstrap(), name, shape.partitions());
                var producer = new RawProducer(cluster.bootstrap(), name, shape)) {
            topic.create();
            producer.touchAll();
            if (shape.partitions() > PARTITIONS) {
                awaitIdle();
            }
            producer.run(shape.requestsPerS(), plan.phasesNs(0.5));
            measureFixedRate(point, shape, producer);
            if (plan.curve() == Curve.SIZE) {
                measureFullLoad(point, shape, producer);
                measureCatchUp(point, shape, producer, topic);
            } else {
                measureWithConsumer(point, shape, producer, topic);
                measureFullLoad(point, shape, producer);
            }
            point.putMemory(Footprint.of(pid), 0);
            topic.requireRecords(producer.sentRecords());
            // The last topic is removed with the whole directory, which is much faster.
            if (size != plan.sizes().get(plan.sizes().size() - 1) || topics == 1) {
                topic.delete();
            }
        } catch (ExecutionException | LoadFailure e) {
            cluster.requireAlive();
            throw new LoadFailure(plan.curve() + " " + size + ": " + e.getMessage(), e);
        }
        boolean closesFiles = shape.partitions() > openFiles - RESERVED_FILES - maxConnections;
        return point.build(size, closesFiles ? "ulimit -n " + openFiles + " cannot keep all segments open" : "");
    }

    /** Waits for the end of the first checkpoint of the partitions, which creates further files for each of them. */
    private void awaitIdle() throws InterruptedException {
        double usedNs = Double.MAX_VALUE;
        for (int check = 0; check < MAX_IDLE_CHECKS && usedNs > MAX_IDLE_CPU_NS; check++) {
            double beforeNs = cpuNs();
            Thread.sleep(IDLE_CHECK_MS);
            usedNs = cpuNs() - beforeNs;
        }
    }

    private void measureFixedRate(Point.Builder point, RequestShape shape, RawProducer producer)
            throws IOException, LoadFailure, InterruptedException {
        double beforeNs = cpuNs();
        Meter meter = producer.run(shape.requestsPerS(), plan.phasesNs(1));
        point.put(Figure.PACED_CPU_US, cpuUsSince(beforeNs) / meter.records()).putLatencies(meter.latenciesUs());
    }

    private void measureWithConsumer(Point.Builder point, RequestShape shape, RawProducer producer, ScaledTopic topic)
            throws IOException, LoadFailure, InterruptedException, ExecutionException {
        topic.consume(producer::sentRecords);
        var target = new AtomicLong(Long.MAX_VALUE);
        var consuming = new FutureTask<Boolean>(() -> {
            topic.consume(target::get);
            return true;
        });
        double beforeNs = cpuNs();
        new Thread(consuming, "perf-consumer").start();
        long records;
        try {
            records = producer.run(shape.requestsPerS(), plan.phasesNs(1)).records();
            target.set(producer.sentRecords());
        } finally {
            target.compareAndSet(Long.MAX_VALUE, 0);
            consuming.get();
        }
        point.put(Figure.CONSUMED_CPU_US, cpuUsSince(beforeNs) / records);
    }

    private void measureFullLoad(Point.Builder point, RequestShape shape, RawProducer producer)
            throws IOException, LoadFailure, InterruptedException {
        double beforeNs = cpuNs();
        long startNs = System.nanoTime();
        long records = producer.run(0, plan.phasesNs(1)).records();
        double recordsPerS = records * 1e9 / (System.nanoTime() - startNs);
        double usPerRecord = cpuUsSince(beforeNs) / records;
        point.put(Figure.RECORDS_PER_S, recordsPerS)
                .put(Figure.MB_PER_S, recordsPerS * shape.recordBytes() / 1e6)
                .put(Figure.CPU_US, usPerRecord)
                .put(Figure.CPU_US_PER_MB, usPerRecord * 1e6 / shape.recordBytes());
    }

    private void measureCatchUp(Point.Builder point, RequestShape shape, RawProducer producer, ScaledTopic topic)
            throws LoadFailure {
        double beforeNs = cpuNs();
        topic.consume(producer::sentRecords);
        point.put(
                Figure.FETCH_CPU_US_PER_MB, cpuUsSince(beforeNs) * 1e6 / producer.sentRecords() / shape.recordBytes());
    }

    private double cpuUsSince(double beforeNs) {
        return (cpuNs() - beforeNs) / 1e3;
    }

    /** Returns NaN on a system that does not report the CPU time of other processes. */
    private double cpuNs() {
        long cpuNs = ProcessFigures.of(pid).cpuNs();
        return cpuNs == 0 ? Double.NaN : cpuNs;
    }

    /** Returns the limit of this process, which the broker inherits. */
    private static long maxOpenFiles() {
        return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                ? unix.getMaxFileDescriptorCount()
                : Integer.MAX_VALUE;
    }
}
