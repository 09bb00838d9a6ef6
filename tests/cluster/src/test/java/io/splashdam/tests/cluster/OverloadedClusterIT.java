package io.splashdam.tests.cluster;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.process.Soak;
import io.splashdam.tests.cluster.Bottleneck.Kind;
import io.splashdam.tests.cluster.NodeProcess.Roles;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.internal.FileRecords;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Lets kcat write more than three nodes with default settings can take. See docs/operating/cluster.md#failures.
 *
 * <p>The options are {@code -Doverload.products=KAFKA}, {@code -Doverload.limits=DISK,CPU},
 * {@code -Doverload.seconds=60} and {@code -Doverload.producers=4}.
 */
class OverloadedClusterIT extends ClusterFixture {
    private static final TopicPartition LOAD = new TopicPartition("load", 0);

    /** A batch takes up to a second on each node, so a much shorter phase measures this delay instead of the rate. */
    private static final int SECONDS = Integer.getInteger("overload.seconds", Soak.size(60, 30));

    private static final int PRODUCERS = Integer.getInteger("overload.producers", 4);
    private static final int RECORD_BYTES = 1_000;
    private static final int WARM_UP_RECORDS = 30_000;
    private static final int ID_BYTES = 12;
    private static final int MAX_RECOVERY_SECONDS = 300;

    private final Bottleneck bottleneck = new Bottleneck();
    private final AtomicLong written = new AtomicLong();
    private final List<Process> producers = new ArrayList<>();

    /** Holds the offsets at the start of an overload, at its end, and after the recovery. */
    private record Phase(int factor, long start, long end, long recovered, long isrChanges, long recoverySeconds) {}

    static Stream<Product> products() {
        return Stream.of(System.getProperty("overload.products", "SPLASHDAM").split(","))
                .map(Product::valueOf);
    }

    static Stream<Arguments> productsAndLimits() {
        return Stream.of(System.getProperty("overload.limits", "NETWORK,DISK,CPU")
                        .split(","))
                .flatMap(limit -> products().map(product -> Arguments.of(product, Kind.valueOf(limit))));
    }

    @AfterEach
    void stopProducers() throws Exception {
        producers.forEach(Process::destroyForcibly);
        bottleneck.close();
    }

    @ParameterizedTest
    @MethodSource("products")
    void aBurstOf60MegabytesIsStoredOnce(Product product) throws Exception {
        start(product, Kind.NETWORK);
        long startNs = System.nanoTime();

        startProducer(List.of(), 60_000, Double.MAX_VALUE, Long.MAX_VALUE);

        assertThat(awaitProducers()).as("kcat has succeeded").isTrue();
        System.out.printf(
                "| %s | burst | %d s | %d records | %d changes of the ISR |%n",
                product, secondsSince(startNs), highWatermark(), isrChanges());
        assertThat(highWatermark()).isEqualTo(60_000);
        assertThat(isrChanges()).isZero();
    }

    @ParameterizedTest
    @MethodSource("productsAndLimits")
    void theUsefulRateStaysNearItsPeak(Product product, Kind limit) throws Exception {
        start(product, limit);
        Runnable endLimit = () -> {};
        double capacity = 1_000;
        if (limit == Kind.CPU) {
            // The other limits are known. This one needs warm JVMs.
            startProducer(List.of("batch.num.messages=1"), WARM_UP_RECORDS, Double.MAX_VALUE, Long.MAX_VALUE);
            awaitProducers();
            endLimit = bottleneck.limitCpu(cluster);
            Phase probe = offer(limit, 1_000, 100);
            capacity = (double) (probe.end() - probe.start()) / SECONDS;
        }
        List<Phase> phases = new ArrayList<>();
        for (int factor : List.of(1, 3, 10)) {
            phases.add(offer(limit, factor, capacity));
        }
        endLimit.run();

        BitSet duplicates = findDuplicates();
        System.out.println("| product | limit | load | useful kB/s | duplicates | ISR changes | seconds to recover |");
        for (Phase each : phases) {
            System.out.printf(
                    "| %s | %s | %d | %d | %d | %d | %d |%n",
                    product,
                    limit,
                    each.factor(),
                    usefulRate(each, duplicates),
                    duplicates.get((int) each.start(), (int) each.recovered()).cardinality(),
                    each.isrChanges(),
                    each.recoverySeconds());
        }
        if (product == Product.SPLASHDAM) {
            long peak = 0;
            for (Phase each : phases) {
                peak = Math.max(peak, usefulRate(each, duplicates));
                assertThat(usefulRate(each, duplicates)).isGreaterThanOrEqualTo(peak * 8 / 10);
                assertThat(each.recoverySeconds()).isLessThan(MAX_RECOVERY_SECONDS);
            }
            assertThat(highWatermark() - duplicates.cardinality()).isEqualTo(written.get());
        }
    }

    private void start(Product product, Kind limit) throws Exception {
        bottleneck.start(cluster.add(3, product, Roles.BOTH, "min.insync.replicas=2"), limit);
        cluster.create(new NewTopic(LOAD.topic(), Map.of(0, List.of(1, 2, 3))));
    }

    /** Every second producer is idempotent. Together they buffer what the cluster stores in 40 s, and drop the rest. */
    private Phase offer(Kind limit, int factor, double recordsPerSecond) throws Exception {
        long start = highWatermark();
        long changes = isrChanges();
        long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(SECONDS);
        for (int i = 0; i < PRODUCERS; i++) {
            boolean isIdempotent = i % 2 == 1;
            // With five records in flight, such a producer waits for the pauses of the nodes, and not for their work.
            boolean isSlow = isIdempotent && limit == Kind.CPU;
            List<String> settings = List.of(
                    "enable.idempotence=" + isIdempotent,
                    "queue.buffering.max.messages=" + (isSlow ? 50 : (long) (40 * recordsPerSecond / PRODUCERS)),
                    "batch.num.messages=" + (limit == Kind.CPU ? 1 : 10_000));
            startProducer(settings, Long.MAX_VALUE, factor * recordsPerSecond / PRODUCERS, SECONDS);
        }
        TimeUnit.NANOSECONDS.sleep(endNs - System.nanoTime());
        long end = highWatermark();
        awaitProducers();
        cluster.awaitSettled();
        return new Phase(factor, start, end, highWatermark(), isrChanges() - changes, secondsSince(endNs));
    }

    private void startProducer(List<String> settings, long count, double perSecond, long seconds) throws IOException {
        List<String> command = new ArrayList<>(List.of("kcat", "-P", "-b", cluster.bootstrap(), "-t", LOAD.topic()));
        settings.forEach(each -> command.addAll(List.of("-X", each)));
        Process kcat = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        directory.resolve("kcat.log").toFile()))
                .start();
        producers.add(kcat);
        long startNs = System.nanoTime();
        String padding = "x".repeat(RECORD_BYTES - ID_BYTES) + "\n";
        Bottleneck.inBackground(() -> {
            try (var lines = new BufferedOutputStream(kcat.getOutputStream())) {
                for (long i = 0; i < count && secondsSince(startNs) < seconds; i++) {
                    LockSupport.parkNanos(startNs + (long) (i / perSecond * 1e9) - System.nanoTime());
                    lines.write(("%012d".formatted(written.getAndIncrement()) + padding).getBytes(US_ASCII));
                }
            }
        });
    }

    /** Returns whether all producers have delivered their records in time. */
    private boolean awaitProducers() throws InterruptedException {
        long startNs = System.nanoTime();
        boolean hasSucceeded = true;
        for (Process each : producers) {
            hasSucceeded &= each.waitFor(MAX_RECOVERY_SECONDS - secondsSince(startNs), TimeUnit.SECONDS)
                    && each.exitValue() == 0;
            each.destroyForcibly();
        }
        producers.clear();
        return hasSucceeded;
    }

    private static long secondsSince(long startNs) {
        return TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNs);
    }

    private long highWatermark() {
        return Eventually.get(
                        "the high watermark",
                        () -> cluster.admin()
                                .listOffsets(Map.of(LOAD, OffsetSpec.latest()))
                                .partitionResult(LOAD))
                .offset();
    }

    private long isrChanges() throws IOException {
        return cluster.node(1)
                .log()
                .lines()
                .filter(line -> line.contains(LOAD.toString())
                        && (line.contains("event=partition.changed") || line.contains("ISR updated to")))
                .count();
    }

    private static long usefulRate(Phase phase, BitSet duplicates) {
        int repeated = duplicates.get((int) phase.start(), (int) phase.end()).cardinality();
        return (phase.end() - phase.start() - repeated) / SECONDS;
    }

    /** Returns the offsets of the records that are in the log already. Reads files, because the network may be slow. */
    private BitSet findDuplicates() throws IOException {
        BitSet duplicates = new BitSet();
        BitSet seen = new BitSet();
        try (Stream<Path> files = Files.list(cluster.node(1).directoryOf(LOAD))) {
            for (Path segment : files.filter(file -> file.toString().endsWith(".log"))
                    .sorted()
                    .toList()) {
                try (FileRecords records = FileRecords.open(segment.toFile(), false)) {
                    records.records().forEach(record -> {
                        int id = Integer.parseInt(
                                US_ASCII.decode(record.value().limit(ID_BYTES)).toString());
                        duplicates.set((int) record.offset(), seen.get(id));
                        seen.set(id);
                    });
                }
            }
        }
        return duplicates;
    }
}
