package io.splashdam.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.app.run.Tutorial;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The tutorial's pipeline writes exact rows on three nodes, although nodes and the pipeline are killed while reports arrive. */
class TutorialOnAClusterIT extends ClusterFixture {
    private static final int BACKLOG_LINES = 200;
    private static final int LIVE_LINES = 150;

    /** The header, and the reports that are not earthquakes. */
    private static final int UNCOUNTED_LINES = Tutorial.LINES - 1_679;

    private final Random random = new Random(SEED);
    private Tutorial tutorial;
    private Process pipeline;
    private int lines;

    @AfterEach
    void killPipeline() throws Exception {
        if (pipeline != null) {
            pipeline.destroyForcibly().waitFor();
            Files.writeString(directory.resolve("pipeline-" + lines + ".log"), tutorial.output());
        }
    }

    @ParameterizedTest
    @CsvSource({"SPLASHDAM, 1", "SPLASHDAM, 4", "SPLASHDAM, 12", "KAFKA, 1", "KAFKA, 4", "KAFKA, 12"})
    void sumsAreExactThroughKills(Product product, int partitions) throws Exception {
        cluster.add(
                        3,
                        product,
                        NodeProcess.Roles.BOTH,
                        "num.partitions=" + partitions,
                        "default.replication.factor=3",
                        "offsets.topic.num.partitions=4",
                        "transaction.state.log.num.partitions=4",
                        "min.insync.replicas=2",
                        "auto.create.topics.enable=false")
                .start();
        tutorial = new Tutorial(directory.resolve("quakes"));
        Path file = directory.resolve("quakes/quakes.properties");
        Files.writeString(file, Files.readString(file).replace("partitions=4", "partitions=" + partitions));
        String arguments = " quakes.properties --set state.dir=state --bootstrap " + cluster.bootstrap();

        for (int round = 0; round < 2; round++) {
            pipeline = tutorial.startAny("serve" + arguments);
            feed(partitions);
            cluster.node(1 + random.nextInt(3)).kill().join();
            feed(partitions);
            killPipeline();
            cluster.start();
        }
        append(Tutorial.LINES - lines);
        pipeline = tutorial.startAny("run" + arguments);

        assertThat(pipeline.waitFor(Eventually.LIMIT.toSeconds(), TimeUnit.SECONDS))
                .as(tutorial.output())
                .isTrue();
        assertThat(pipeline.exitValue()).as(tutorial.output()).isZero();
        assertThat(cluster.partitions("reports")).hasSize(partitions);
        tutorial.expectSums(Duration.ofHours(24));
    }

    @ParameterizedTest
    @CsvSource({"SPLASHDAM", "KAFKA"})
    void aWrongFormulaIsUndoneByASavepoint(Product product) throws Exception {
        cluster.add(
                        3,
                        product,
                        NodeProcess.Roles.BOTH,
                        "num.partitions=1",
                        "default.replication.factor=3",
                        "offsets.topic.num.partitions=4",
                        "transaction.state.log.num.partitions=4")
                .start();
        new Tutorial(directory.resolve("quakes"))
                .undoAWrongFormulaAndRescale("--bootstrap " + cluster.bootstrap(), offset -> {
                    try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()))) {
                        admin.deleteRecords(
                                        Map.of(new TopicPartition("reports", 0), RecordsToDelete.beforeOffset(offset)))
                                .all()
                                .get();
                    }
                });
    }

    /** Waits until the pipeline has counted a backlog, then appends single reports, and returns while they are on their way. */
    private void feed(int partitions) throws IOException {
        append(BACKLOG_LINES);
        // A consumer that starts while its leader is dead has been seen to read nothing from Apache Kafka.
        cluster.awaitSettled();
        List<String> running = cluster.brokers().stream()
                .filter(NodeProcess::isUp)
                .map(NodeProcess::address)
                .toList();
        Map<String, Object> settings = Map.of(
                "bootstrap.servers", running, "isolation.level", "read_committed", "auto.offset.reset", "earliest");
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(IntStream.range(0, partitions)
                    .mapToObj(number -> new TopicPartition("totals", number))
                    .toList());
            Map<String, Integer> totals = new HashMap<>();
            Eventually.holds(lines + " lines are counted", () -> {
                if (!pipeline.isAlive()) {
                    throw new IllegalStateException("Expected a running pipeline, but found " + tutorial.output());
                }
                consumer.poll(Duration.ofMillis(100))
                        .forEach(total -> totals.put(
                                total.key(), Integer.valueOf(total.value().replaceAll("\\D", ""))));
                assertThat(totals.values().stream().mapToInt(Integer::intValue).sum())
                        .isGreaterThanOrEqualTo(lines - UNCOUNTED_LINES);
            });
        }
        int end = lines + LIVE_LINES;
        await().pollInSameThread()
                .pollInterval(Duration.ofMillis(10))
                .atMost(Eventually.LIMIT)
                .until(() -> {
                    append(1);
                    return lines == end;
                });
    }

    private void append(int count) throws IOException {
        lines += count;
        tutorial.writeReportsUpTo(lines);
    }
}
