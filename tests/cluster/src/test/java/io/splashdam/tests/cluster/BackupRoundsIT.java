package io.splashdam.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.app.CommandRun;
import io.splashdam.broker.NodeBuilder;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.process.FreePorts;
import io.splashdam.broker.process.Soak;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.embedded.TopicReader;
import io.splashdam.streams.engine.kafka.KafkaCluster;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.Produced;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Random;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Backs up three nodes under load, with compaction and a killed leader. Each backup is restored to three empty nodes, on
 * which the application continues with stores that are newer than the backup.
 */
@Tag("scaled")
class BackupRoundsIT {
    private static final int BACKUPS = Soak.size(20, 2);
    private static final int RESTORES = Soak.size(20, 1);
    private static final long SEED = Long.getLong("cluster.seed", System.nanoTime());
    private static final Serde<Long> LONG = Serdes.Long();

    private final Random random = new Random(SEED);
    private final AtomicLong payments = new AtomicLong();
    private final AtomicLong steps = new AtomicLong();
    private volatile boolean isLoaded = true;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    /** What had been acknowledged before a backup began. */
    private record Taken(Path folder, long payments, long steps) {}

    @Test
    void everyBackupContinuesWithExactBalances() throws Exception {
        System.out.printf("-Dcluster.seed=%d, logs in %s%n", SEED, directory);
        List<Taken> backups = backUpUnderLoad();
        for (Taken backup : backups) {
            checkSingleNode(backup);
        }
        for (Taken backup : backups.subList(BACKUPS - RESTORES, BACKUPS)) {
            continueAsCluster(backup);
        }
    }

    private List<Taken> backUpUnderLoad() throws Exception {
        List<Taken> taken = new ArrayList<>();
        Path backups = Files.createDirectory(directory.resolve("backups"));
        ExecutorService threads = Executors.newCachedThreadPool();
        try (var cluster = new ProcessCluster(directory)) {
            cluster.add(
                            3,
                            Product.SPLASHDAM,
                            NodeProcess.Roles.BOTH,
                            "log.cleaner.backoff.ms=200",
                            "log.roll.ms=3000",
                            "log.cleaner.min.cleanable.ratio=0.01",
                            "group.initial.rebalance.delay.ms=0",
                            "offsets.topic.num.partitions=3",
                            "transaction.state.log.num.partitions=3")
                    .start();
            cluster.create(new NewTopic("entries", 3, (short) 3).configs(Map.of("segment.ms", "3600000")));
            for (String topic : List.of("balances", "chain")) {
                cluster.create(new NewTopic(topic, 3, (short) 3).configs(Map.of("cleanup.policy", "compact")));
            }
            List<Future<?>> load = List.of(
                    threads.submit(() -> pay(cluster.bootstrap(), () -> isLoaded)),
                    threads.submit(() -> chain(cluster)));
            try (KafkaStreams app = start(cluster.bootstrap(), directory.resolve("state"))) {
                assertThat(app.awaitCaughtUp(Eventually.LIMIT)).isTrue();
                for (int round = 0; round < BACKUPS; round++) {
                    awaitLoad(load);
                    var next = new Taken(backups.resolve("b" + round), payments.get(), steps.get());
                    Future<?> backup = threads.submit(
                            () -> run("backup -b " + cluster.bootstrap() + " --base " + backups + " " + next.folder()));
                    if (round % 8 == 1) {
                        NodeProcess leader = cluster.node(cluster.partitions("entries")
                                .get(round % 3)
                                .leaderId
                                .orElseThrow());
                        Awaitility.await()
                                .pollInterval(Duration.ofMillis(1))
                                .atMost(Eventually.LIMIT)
                                .until(() -> backup.isDone()
                                        || Files.exists(Path.of(next.folder() + ".incomplete", "checkpoint")));
                        leader.kill().join();
                    } else if (round % 8 == 3) {
                        cluster.start();
                        cluster.awaitQuorum();
                        cluster.admin()
                                .electLeaders(ElectionType.PREFERRED, null)
                                .partitions()
                                .get();
                    }
                    backup.get();
                    taken.add(next);
                }
                awaitLoad(load);
                isLoaded = false;
                for (Future<?> each : load) {
                    each.get();
                }
                assertThat(app.awaitCaughtUp(Eventually.LIMIT)).isTrue();
            }
        } finally {
            isLoaded = false;
            threads.shutdownNow();
        }
        return taken;
    }

    private void awaitLoad(List<Future<?>> load) throws Exception {
        long paid = payments.get();
        long stepped = steps.get();
        Awaitility.await()
                .atMost(Eventually.LIMIT)
                .until(() -> load.stream().anyMatch(Future::isDone)
                        || (payments.get() > paid + 100 && steps.get() > stepped + 10));
        for (Future<?> each : load) {
            if (each.isDone()) {
                each.get();
            }
        }
    }

    /** Writes the debit and the credit of each payment to different partitions. Aborted transactions do not add up. */
    private void pay(String bootstrap, BooleanSupplier continues) {
        Map<String, Object> config = new HashMap<>(ProcessCluster.CLIENT_TIMES);
        config.putAll(Map.of("bootstrap.servers", bootstrap, "transactional.id", "teller", "linger.ms", 0));
        try (var producer = new KafkaProducer<>(config, LONG.serializer(), LONG.serializer())) {
            producer.initTransactions();
            while (continues.getAsBoolean()) {
                boolean aborts = random.nextInt(5) == 0;
                producer.beginTransaction();
                for (int i = 0; i < 10; i++) {
                    long cents = 1 + random.nextInt(10_000);
                    producer.send(new ProducerRecord<>("entries", i % 3, random.nextLong(50), -cents));
                    producer.send(
                            new ProducerRecord<>("entries", (i + 1) % 3, random.nextLong(50), aborts ? 0 : cents));
                }
                producer.flush();
                if (aborts) {
                    producer.abortTransaction();
                } else {
                    producer.commitTransaction();
                    payments.addAndGet(10);
                }
            }
        }
    }

    /** Each write follows from the one before, on another node, as in a chain of programs without transactions. */
    private Void chain(ProcessCluster cluster) throws Exception {
        try (var producer = new KafkaProducer<>(
                cluster.clientConfig(Map.of("linger.ms", 0)), LONG.serializer(), LONG.serializer())) {
            for (long step = 0; isLoaded; step++) {
                producer.send(new ProducerRecord<>("chain", (int) (step % 3), step % 3, step))
                        .get();
                steps.set(step);
            }
        }
        return null;
    }

    private static KafkaStreams start(String bootstrap, Path state) {
        var builder = new StreamsBuilder();
        builder.stream("entries", Consumed.with(LONG, LONG))
                .groupBy((account, cents) -> account, Grouped.with(LONG, LONG))
                .reduce(Long::sum)
                .toStream()
                .to("balances", Produced.with(LONG, LONG));
        // A static member replaces the one in the backup without waiting for its session to expire.
        var config = StreamsConfig.of("bank").with("state.dir", state).with("group.instance.id", "only");
        var app = new KafkaStreams(builder.build(), config, KafkaCluster.at(bootstrap, ProcessCluster.CLIENT_TIMES));
        app.start();
        return app;
    }

    private void checkSingleNode(Taken backup) throws Exception {
        Path data = Files.createTempDirectory(directory, "single");
        run("restore --data " + data + " " + backup.folder());
        try (Splashdam node = Splashdam.open(data)) {
            var chain = new TreeSet<Long>();
            TopicReader.forEach(node, "chain", LONG, LONG, (key, step) -> chain.add(step));
            assertThat(chain.last()).isGreaterThanOrEqualTo(backup.steps());
            assertThat(chain.tailSet(chain.last() - 2))
                    .as("the last steps in %s", backup)
                    .hasSize(3);

            String bootstrap = node.listen(0);
            pay(bootstrap, () -> false);
            var entries = new LongSummaryStatistics();
            TopicReader.forEach(node, "entries", LONG, LONG, (account, cents) -> entries.accept(cents));
            assertThat(entries.getSum())
                    .as("the sum of all entries in %s", backup)
                    .isZero();
            assertThat(entries.getCount()).isGreaterThanOrEqualTo(2 * backup.payments());
            run("restore -b " + bootstrap + " --topic entries --as copy " + backup.folder());
            assertThat(sums(node, "copy")).isEqualTo(sums(node, "entries"));
            System.out.printf(
                    "%d entries; compaction has left %d of %d steps%n",
                    entries.getCount(), chain.size(), chain.last() + 1);
        }
    }

    private void continueAsCluster(Taken backup) throws Exception {
        Path site = Files.createTempDirectory(directory, "site");
        try (Stream<Path> files = Files.walk(directory.resolve("state"))) {
            for (Path file : files.toList()) {
                Files.copy(file, site.resolve(directory.relativize(file)));
            }
        }
        run("restore --data " + site.resolve("1") + " " + backup.folder());
        String bootstrap = "127.0.0.1:" + FreePorts.next();
        Deque<Splashdam> nodes = new ArrayDeque<>();
        try {
            nodes.add(node(site, 1).listen(bootstrap).open());
            for (int id = 2; id <= 3; id++) {
                nodes.add(node(site, id)
                        .listen("127.0.0.1:" + FreePorts.next())
                        .join(bootstrap)
                        .open());
            }
            run("reassign -b " + bootstrap + " --replication-factor 3");
            long until = payments.get() + 50;
            pay(bootstrap, () -> payments.get() < until);
            // A new producer waits for the markers of the last one.
            pay(bootstrap, () -> false);
            Map<Long, Long> expected = sums(nodes.getFirst(), "entries");
            assertThat(expected.values().stream().mapToLong(each -> each).sum()).isZero();
            try (KafkaStreams app = start(bootstrap, site.resolve("state"))) {
                assertThat(app.awaitCaughtUp(Eventually.LIMIT)).isTrue();
                Eventually.holds(
                        "the balances of " + backup + " are exact",
                        () -> assertThat(TopicReader.latest(nodes.getFirst(), "balances", LONG, LONG))
                                .isEqualTo(expected));
            }
        } finally {
            nodes.stream()
                    .map(node -> CompletableFuture.runAsync(node::close, task -> new Thread(task).start()))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
    }

    private static NodeBuilder node(Path site, int id) {
        return Splashdam.node(site.resolve(String.valueOf(id))).id(id).quorum(id + "@127.0.0.1:" + FreePorts.next());
    }

    private static Map<Long, Long> sums(Splashdam node, String topic) {
        Map<Long, Long> sums = new HashMap<>();
        TopicReader.forEach(node, topic, LONG, LONG, (account, cents) -> sums.merge(account, cents, Long::sum));
        return sums;
    }

    private static void run(String line) {
        CommandRun run = CommandRun.of(line.split(" "));
        System.out.print(line.startsWith("backup") ? run.err() + run.out() : "");
        assertThat(run.exitCode()).as("%s: %s", line, run).isZero();
    }
}
