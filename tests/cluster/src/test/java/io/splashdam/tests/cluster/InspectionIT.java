package io.splashdam.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.app.CommandRun;
import io.splashdam.broker.log.disk.FileDisk;
import io.splashdam.broker.log.journal.CheckpointEntry;
import io.splashdam.broker.log.journal.CheckpointFile;
import io.splashdam.broker.log.segment.Digests;
import io.splashdam.shell.Json;
import io.splashdam.tests.cluster.NodeProcess.Roles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.zip.CRC32C;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.LongSerializer;
import org.junit.jupiter.api.Test;

/** Runs {@code verify-replicas} and {@code state-changes} against clusters of processes. */
class InspectionIT extends ClusterFixture {
    private static final int CRC_POSITION = 17;

    @Test
    void differentReplicaIsFoundAndReplaced() throws Exception {
        startThreeNodes();
        cluster.create(new NewTopic("orders", Map.of(0, List.of(1, 2, 3))));
        for (int value = 0; value < 3; value++) {
            write("orders", value, Map.of());
        }
        assertThat(output("verify-replicas")).contains("3 offsets", "no difference");

        cluster.node(3).stop();
        changeSecondOfThreeBatches(cluster.node(3).directoryOf(new TopicPartition("orders", 0)));
        forgetDigests(cluster.node(3).data());
        cluster.node(3).launch();
        cluster.node(3).awaitReady();
        cluster.awaitSettled();

        CommandRun different = run("verify-replicas --continuous --topic ord.*");
        assertThat(different.err()).contains("orders-0 differs at offset 1: broker 3 has checksum");
        assertThat(different.exitCode()).isEqualTo(1);
        output("reassign --topic orders --away-from 3 --replication-factor 2");
        Eventually.holds(
                "the replica is deleted",
                () -> assertThat(cluster.node(3).directoryOf(new TopicPartition("orders", 0)))
                        .doesNotExist());
        output("reassign --replication-factor 3");
        assertThat(output("verify-replicas")).contains("3 replicas: no difference");
        cluster.node(3).stop();
        assertThat(run("verify-replicas").exitCode()).isEqualTo(4);
    }

    /** The batch remains valid, so only a comparison can find it. */
    private static void changeSecondOfThreeBatches(Path replica) throws IOException {
        Path segment = replica.resolve("00000000000000000000.log");
        byte[] bytes = Files.readAllBytes(segment);
        int size = bytes.length / 3;
        bytes[2 * size - 2]++;
        var crc = new CRC32C();
        crc.update(bytes, size + CRC_POSITION + Integer.BYTES, size - CRC_POSITION - Integer.BYTES);
        ByteBuffer.wrap(bytes).putInt(size + CRC_POSITION, (int) crc.getValue());
        Files.write(segment, bytes, StandardOpenOption.WRITE);
    }

    /** The broker would otherwise notice the change and repair it. */
    private static void forgetDigests(Path data) throws IOException {
        var disk = new FileDisk(data);
        CheckpointFile file = CheckpointFile.read(disk);
        List<CheckpointEntry> entries = file.entries().stream()
                .map(old -> new CheckpointEntry(
                        old.topicId(),
                        old.partition(),
                        old.sequence(),
                        old.offset(),
                        old.startOffset(),
                        old.segmentBase(),
                        old.position(),
                        Digests.NONE,
                        old.isOs(),
                        old.deletions()))
                .toList();
        new CheckpointFile(file.isClean(), file.generation(), file.covered(), entries).write(disk);
    }

    @Test
    void loadCompactionRetentionAndFailoversRaiseNoAlarm() throws Exception {
        // Broker 3 neither compacts nor deletes during the test.
        cluster.add(
                        2,
                        Product.SPLASHDAM,
                        Roles.BOTH,
                        "log.cleaner.backoff.ms=200",
                        "log.retention.check.interval.ms=200")
                .add(
                        1,
                        Product.SPLASHDAM,
                        Roles.BOTH,
                        "log.cleaner.backoff.ms=1h",
                        "log.retention.check.interval.ms=1h")
                .start();
        startLoad();
        cluster.create(new NewTopic("compacted", 3, (short) 3)
                .configs(
                        Map.of("segment.ms", "300", "cleanup.policy", "compact", "min.cleanable.dirty.ratio", "0.01")));
        cluster.create(
                new NewTopic("expiring", 3, (short) 3).configs(Map.of("segment.ms", "300", "retention.ms", "1000")));
        var isDone = new AtomicBoolean();
        var checks = CompletableFuture.runAsync(() -> writeAndVerifyUntil(isDone));

        try {
            for (NodeProcess node : cluster.brokers()) {
                cluster.awaitQuorum();
                node.kill().join();
                cluster.start();
                output("elect-leaders");
                load.awaitProgress();
            }
            Eventually.holds(
                    "the replicas are compacted differently",
                    () -> assertThat(Set.copyOf(Json.read(output("log-dirs --topic-list compacted -o json"))
                                    .findValuesAsString("size_bytes")))
                            .hasSizeGreaterThan(3));
        } finally {
            isDone.set(true);
        }

        checks.join();
        assertThat(output("verify-replicas")).contains("no difference");
    }

    private void writeAndVerifyUntil(AtomicBoolean isDone) {
        var random = new Random(SEED);
        try (var producer = new KafkaProducer<>(
                cluster.clientConfig(Map.of("compression.type", "gzip")), new LongSerializer(), new LongSerializer())) {
            while (!isDone.get()) {
                for (long i = 0; i < 2_000; i++) {
                    var _ = producer.send(
                            new ProducerRecord<>(i % 2 == 0 ? "compacted" : "expiring", random.nextLong(2_000), i));
                }
                CommandRun check = run("verify-replicas");
                assertThat(check.out()).as(check.err()).contains("no difference");
            }
        }
    }

    @Test
    void historyCombinesRunningAndDeadBrokers() throws Exception {
        startThreeNodes();
        cluster.create(new NewTopic("orders", Map.of(0, List.of(3, 1, 2))));
        cluster.create(new NewTopic("alone", Map.of(0, List.of(3))));
        Eventually.holds(
                "it is logged", () -> assertThat(output("state-changes")).contains("alone-0"));

        cluster.node(3).kill().join();

        Eventually.holds(
                "the failure is logged",
                () -> assertThat(output("state-changes"))
                        .containsSubsequence("orders-0", "leader=3", "state=fenced", "orders-0", "leader=1"));
        CommandRun running = run("state-changes --topic alone");
        assertThat(running.out()).contains("leader=-1").doesNotContain("partition.created");
        assertThat(running.err()).contains("the log of broker 3 is missing");
        assertThat(output(
                        "state-changes --topic alone --logs " + cluster.node(3).data()))
                .containsSubsequence("partition.created", "leader=-1");
        cluster.start();
        assertThat(output("state-changes --topic alone"))
                .containsSubsequence("partition.created", "leader=-1", "leader=3");
    }
}
