package io.splashdam.perf.scale;

import io.splashdam.perf.cluster.LocalCluster;
import io.splashdam.perf.cluster.SplashdamProduct;
import io.splashdam.perf.cluster.Workspace;
import io.splashdam.perf.kafka.KafkaTopicAccess;
import io.splashdam.perf.load.LoadFailure;
import io.splashdam.perf.topology.TopicAccess;
import io.splashdam.perf.workload.Inputs;
import io.splashdam.shell.measure.ProcessFigures;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.Topology;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.EmitStrategy;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.kstream.Watermarks;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.apache.kafka.common.serialization.Serdes;

/** Measures an application whose instances share its tasks on three nodes. They run in this process, which is warm. */
final class GroupCurve {
    static final int PARTITIONS = 24;
    static final int INSTANCES = 2;

    private static final int NODES = 3;
    private static final int KEYS = 10_000;
    private static final int RECORDS_PER_MS = 100;
    private static final long RECORDS_PER_PHASE_SECOND = 2_500_000;
    private static final long FIRST_TIME_MS = 1_700_000_000_000L;
    private static final Duration WINDOW = Duration.ofSeconds(10);
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final ScalePlan plan;
    private final Workspace workspace;
    private final LocalCluster cluster;
    private final long records;
    private int runs;

    private GroupCurve(ScalePlan plan, Workspace workspace, LocalCluster cluster) {
        this.plan = plan;
        this.workspace = workspace;
        this.cluster = cluster;
        this.records = (long) (plan.seconds() * RECORDS_PER_PHASE_SECOND);
    }

    static void measure(ScalePlan plan, Workspace workspace, Consumer<Point> listener)
            throws IOException, LoadFailure, InterruptedException {
        try (LocalCluster cluster = LocalCluster.format(new SplashdamProduct(plan.broker()), NODES, workspace)) {
            cluster.start();
            var curve = new GroupCurve(plan, workspace, cluster);
            curve.point(0, INSTANCES, PARTITIONS);
            curve.point(0, INSTANCES, PARTITIONS);
            for (int size : plan.sizes()) {
                listener.accept(
                        plan.curve() == Curve.INSTANCES
                                ? curve.point(size, size, PARTITIONS)
                                : curve.point(size, INSTANCES, size));
            }
        }
    }

    private static Topology topology(String id) {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream(
                        id + "-in",
                        Consumed.with(Serdes.String(), Serdes.String()).withWatermarks(Watermarks.ascending()))
                .groupBy((none, key) -> key, Grouped.with(Serdes.String(), Serdes.String()))
                .windowedBy(TimeWindows.ofSizeWithNoGrace(WINDOW))
                .emitStrategy(EmitStrategy.onWindowClose())
                .count()
                .toStream((windowed, count) -> windowed.key())
                .to(id + "-out", Produced.with(Serdes.String(), Serdes.Long()));
        return builder.build();
    }

    private Point point(int size, int instances, int partitions) throws IOException, LoadFailure, InterruptedException {
        String id = "scale-" + runs++;
        List<KafkaStreams> apps = new ArrayList<>();
        try (var topics = new KafkaTopicAccess(workspace.connectTo(cluster.bootstrap(), Map.of()), NODES, partitions)) {
            topics.create(id + "-in");
            topics.create(id + "-out");
            fill(topics, id + "-in", partitions);
            while (apps.size() < instances) {
                apps.add(startPaused(id));
            }
            awaitEvenShares(apps, 2 * partitions);
            Point point = process(apps).build(size, "");
            // Otherwise the others would take the tasks of the first one.
            apps.forEach(app -> app.close(Duration.ZERO));
            apps.forEach(KafkaStreams::close);
            check(topics, id + "-out");
            topics.deleteAll(id + "-");
            return point;
        } finally {
            apps.forEach(KafkaStreams::close);
        }
    }

    /** A last record in each partition closes the windows. */
    private void fill(TopicAccess topics, String input, int partitions) {
        var random = new SplittableRandom(1);
        try (TopicAccess.Writer writer = topics.writer(List.of(input), true)) {
            for (long i = 0; i < records + partitions; i++) {
                long timeMs = FIRST_TIME_MS + i / RECORDS_PER_MS + (i < records ? 0 : WINDOW.toMillis());
                writer.append(0, timeMs, null, Inputs.key(random.nextInt(KEYS)));
            }
        }
    }

    private KafkaStreams startPaused(String id) throws IOException {
        Map<String, Object> settings = new HashMap<>(plan.application());
        settings.put("application.id", id);
        settings.put("bootstrap.servers", cluster.bootstrap());
        settings.put("state.dir", workspace.newDirectory("state").toString());
        settings.putIfAbsent("replication.factor", NODES);
        var app = new KafkaStreams(topology(id), new StreamsConfig(settings));
        app.pause();
        app.start();
        return app;
    }

    private static void awaitEvenShares(List<KafkaStreams> apps, int tasks) throws LoadFailure, InterruptedException {
        long startNs = System.nanoTime();
        while (!apps.stream()
                .allMatch(app -> app.state() == KafkaStreams.State.RUNNING && taskCount(app) >= tasks / apps.size())) {
            for (KafkaStreams app : apps) {
                if (app.await(KafkaStreams.State.ERROR, Duration.ofMillis(100))
                        || System.nanoTime() - startNs > TIMEOUT.toNanos()) {
                    throw new LoadFailure("the instances have not shared their tasks", app.failure());
                }
            }
        }
    }

    private static int taskCount(KafkaStreams app) {
        return app.metadataForLocalThreads().stream()
                .mapToInt(thread -> thread.activeTasks().size())
                .sum();
    }

    private Point.Builder process(List<KafkaStreams> apps) throws LoadFailure, InterruptedException {
        long brokersNs = brokerCpuNs();
        long ownNs = ProcessFigures.ofThisProcess().cpuNs();
        long startNs = System.nanoTime();
        apps.forEach(KafkaStreams::resume);
        if (!apps.get(0).awaitCaughtUp(TIMEOUT)) {
            throw new LoadFailure(
                    "the instances have not processed their input", apps.get(0).failure());
        }
        return new Point.Builder()
                .put(Figure.RECORDS_PER_S, records * 1e9 / (System.nanoTime() - startNs))
                .put(Figure.INSTANCES_CPU_US, (ProcessFigures.ofThisProcess().cpuNs() - ownNs) / 1e3 / records)
                .put(Figure.BROKERS_CPU_US, (brokerCpuNs() - brokersNs) / 1e3 / records);
    }

    private long brokerCpuNs() {
        return cluster.pids().stream()
                .mapToLong(pid -> ProcessFigures.of(pid).cpuNs())
                .sum();
    }

    private void check(TopicAccess topics, String output) throws LoadFailure {
        var sum = new AtomicLong();
        try (TopicAccess.Reader reader = topics.reader(output)) {
            while (!reader.isAtEnd()) {
                reader.poll(
                        100,
                        (key, count) -> sum.addAndGet(
                                ByteBuffer.wrap(Objects.requireNonNull(count)).getLong()));
            }
        }
        if (sum.get() != records) {
            throw new LoadFailure("the windows have counted " + sum + " of " + records + " records", null);
        }
    }
}
