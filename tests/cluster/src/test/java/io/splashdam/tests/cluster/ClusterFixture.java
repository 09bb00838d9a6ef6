package io.splashdam.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.app.CommandRun;
import io.splashdam.broker.process.Soak;
import io.splashdam.tests.cluster.NodeProcess.Roles;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.requests.MetadataResponse.PartitionMetadata;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.LongSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Gives each test a cluster without nodes. The logs and data directories are kept if the test fails. */
@Tag("soak")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "The tests send POSIX signals.")
abstract class ClusterFixture {
    static final int ROUNDS = Integer.getInteger("cluster.rounds", Soak.size(12, 3));
    static final long SEED = Long.getLong("cluster.seed", System.nanoTime());

    ProcessCluster cluster;
    Load load;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @BeforeEach
    void createCluster(TestInfo test) {
        System.out.printf(
                "-Dtest=%s#%s -Dcluster.rounds=%d -Dcluster.seed=%d, logs in %s%n",
                getClass().getSimpleName(), test.getTestMethod().orElseThrow().getName(), ROUNDS, SEED, directory);
        cluster = new ProcessCluster(directory);
    }

    @AfterEach
    void closeCluster() throws InterruptedException {
        cluster.close();
        if (load != null) {
            load.close();
        }
    }

    void startThreeNodes() throws Exception {
        cluster.add(3, Product.SPLASHDAM, Roles.BOTH).start();
    }

    void startLoad() throws Exception {
        load = new Load(cluster, SEED);
        load.awaitProgress();
    }

    /** Runs a command of {@code bin/splashdam} against the cluster. */
    CommandRun run(String line) {
        return CommandRun.of((line + " -b " + cluster.bootstrap()).split(" "));
    }

    /** Runs a command that must succeed, and returns its output. */
    String output(String line) {
        CommandRun run = run(line);
        assertThat(run.exitCode()).as("%s: %s", line, run).isZero();
        return run.out();
    }

    /** Creates a partition of 8 MB, which takes several fetches to copy. A throttle lets the first one pass. */
    void createLargeTopic(String name, List<Integer> replicas) throws Exception {
        cluster.create(new NewTopic(name, Map.of(0, replicas)));
        try (var producer =
                new KafkaProducer<>(cluster.clientConfig(Map.of()), new LongSerializer(), new ByteArraySerializer())) {
            for (int i = 0; i < 40; i++) {
                producer.send(new ProducerRecord<>(name, new byte[200_000])).get();
            }
        }
    }

    void awaitNoThrottle() {
        Eventually.holds(
                "no throttle is left",
                () -> assertThat(output("topics --describe") + output("configs --describe --entity-type brokers"))
                        .doesNotContain("throttled"));
    }

    /** Writes a value to each partition of a topic. */
    void write(String topic, long value, Map<String, Object> settings) throws Exception {
        try (var producer =
                new KafkaProducer<>(cluster.clientConfig(settings), new LongSerializer(), new LongSerializer())) {
            for (PartitionMetadata partition : cluster.partitions(topic)) {
                producer.send(new ProducerRecord<>(topic, partition.partition(), null, value))
                        .get();
            }
        }
    }
}
