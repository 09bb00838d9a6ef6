package io.splashdam.tests.cluster;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Flips one bit on the leader of three processes, at places that no checksum of a batch covers. */
class FlippedBitsIT extends ClusterFixture {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final int BATCHES = 10;

    private void createTopic() throws Exception {
        startThreeNodes();
        cluster.create(new NewTopic("orders", Map.of(0, List.of(1, 2, 3))).configs(Map.of("min.insync.replicas", "2")));
    }

    private void writeBatches(int count, int bytes) throws Exception {
        var bytesOf = new ByteArraySerializer();
        try (var producer = new KafkaProducer<>(cluster.clientConfig(Map.of()), bytesOf, bytesOf)) {
            for (int i = 0; i < count; i++) {
                producer.send(new ProducerRecord<>("orders", new byte[bytes])).get();
            }
        }
    }

    private Path segmentOf(int node) {
        return cluster.node(node).directoryOf(ORDERS).resolve("00000000000000000000.log");
    }

    private static void flip(Path file, int position, int mask) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        bytes[position] ^= (byte) mask;
        Files.write(file, bytes, StandardOpenOption.WRITE);
    }

    private void start(int node) throws Exception {
        cluster.node(node).launch();
        cluster.node(node).awaitReady();
    }

    private void assertAllReplicasHave(byte[] segment) {
        cluster.awaitSettled();
        Eventually.holds("all replicas have the acknowledged batches", () -> {
            for (int node = 1; node <= 3; node++) {
                assertThat(segmentOf(node)).hasBinaryContent(segment);
            }
        });
    }

    /** The batches are so large that the leader would send them with {@code sendfile}. */
    @Test
    void aWrongBaseOffsetIsNotCopied() throws Exception {
        createTopic();
        writeBatches(2, 50_000);
        cluster.node(3).stop();
        writeBatches(BATCHES - 2, 50_000);
        byte[] sound = Files.readAllBytes(segmentOf(1));
        flip(segmentOf(1), sound.length / BATCHES * 4 + 6, 0x10);

        start(3);
        Eventually.holds(
                "node 1 notices", () -> assertThat(cluster.node(1).log()).contains("replica.damaged"));
        cluster.node(1).stop();
        start(1);

        assertAllReplicasHave(sound);
    }

    @Test
    void aDamagedLastJournalEntryLosesNothing() throws Exception {
        createTopic();
        writeBatches(BATCHES, 100);
        cluster.killAll();
        byte[] sound = Files.readAllBytes(segmentOf(1));
        Path journal = cluster.node(1).data().resolve("journal/00.journal");
        int lastEntry = Files.readString(journal, ISO_8859_1).lastIndexOf("SDJE");
        flip(journal, lastEntry + 60, 1);

        for (int node = 1; node <= 3; node++) {
            cluster.node(node).launch();
        }
        cluster.brokers().forEach(NodeProcess::awaitReady);

        assertAllReplicasHave(sound);
    }

    /** Without its last broker epoch, node 2 is no eligible leader, as after a torn write. */
    @ParameterizedTest
    @ValueSource(strings = {"journal/00.journal", "checkpoint"})
    void theLongestLogLeadsIfNoReplicaIsEligible(String lostFile) throws Exception {
        createTopic();
        writeBatches(2, 100);
        cluster.node(3).stop();
        Eventually.holds(
                "node 2 knows that it has been in sync",
                () -> assertThat(cluster.node(2).data().resolve("high-watermarks"))
                        .content()
                        .contains("synced"));
        writeBatches(BATCHES - 2, 100);
        cluster.node(2).kill().join();
        cluster.node(1).kill().join();
        byte[] sound = Files.readAllBytes(segmentOf(1));
        Files.write(segmentOf(1), Arrays.copyOf(sound, sound.length / 2));
        Files.delete(cluster.node(1).data().resolve(lostFile));
        Files.delete(cluster.node(1).data().resolve("journal/last-header"));
        Files.delete(cluster.node(2).data().resolve("quorum/broker.properties"));

        cluster.start();

        assertAllReplicasHave(sound);
        assertThat(cluster.node(1).log() + cluster.node(2).log())
                .contains("event=leader.chosen partition=orders-0 leader=2");
    }
}
