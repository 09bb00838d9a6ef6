package io.splashdam.kraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.PartitionImage;
import io.splashdam.broker.log.PartitionLog;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Lets replicas catch up and repair each other through the real protocol. Node 1 is the only controller. */
@Timeout(180)
class CopiedReplicasIT {
    private static final ConditionFactory SOON =
            await().pollInterval(Duration.ofMillis(10)).atMost(Duration.ofSeconds(60));
    private static final Map<String, String> COMPACTED = Map.of(
            "cleanup.policy",
            "compact",
            "delete.retention.ms",
            "0",
            "internal.segment.bytes",
            "300",
            "min.cleanable.dirty.ratio",
            "0");
    private static LocalCluster cluster;
    private static Admin admin;
    private static KafkaProducer<String, String> producer;

    @BeforeAll
    static void start(@TempDir Path root) {
        cluster = new LocalCluster(
                root,
                1,
                Map.of(
                        "offsets.topic.num.partitions",
                        "3",
                        "log.cleaner.backoff.ms",
                        "20",
                        "min.insync.replicas",
                        "1"));
        // Nothing expires unless another broker confirms the time.
        cluster.start(1, 2, 3);
        Map<String, Object> client = Map.of("bootstrap.servers", cluster.address(1));
        admin = Admin.create(client);
        producer = new KafkaProducer<>(client, new StringSerializer(), new StringSerializer());
    }

    @AfterAll
    static void stop() {
        producer.close(Duration.ZERO);
        admin.close(Duration.ZERO);
        cluster.close();
    }

    @Test
    void aReturningNodeCopiesOnlyThePartitionInWhichItHasMissedATombstone() throws Exception {
        for (String topic : List.of("updated", "deleted")) {
            create(topic, COMPACTED);
            send(topic, "key", "old");
        }
        cluster.stop(2);
        send("updated", "key", "new");
        send("deleted", "key", null);
        // A new leader epoch keeps no tombstones for a follower that has not fetched in it.
        cluster.stop(1);
        cluster.start(1);
        SOON.until(() -> {
            send("updated", "other", "value");
            send("deleted", "other", "value");
            return log(1, "updated").cleanedTo() > 4
                    && log(1, "deleted").deletions().current().expiredTo() == 2;
        });

        cluster.start(2);
        awaitInSync("updated");
        awaitInSync("deleted");
        assertThat(log(2, "updated").truncator().count()).isZero();
        assertThat(log(2, "deleted").truncator().count()).isPositive();
        assertThat(log(2, "deleted").deletions().current().expiredTo()).isEqualTo(2);
    }

    /** At most one of the two replicas is on the coordinator of the group. */
    @Test
    void allReplicasKeepATombstoneUntilAnApplicationHasReadIt() throws Exception {
        create("customers", COMPACTED);
        send("customers", "read", null);
        send("customers", "unread", null);
        for (long position : List.of(1L, 2L)) {
            var offsets = Map.of(new TopicPartition("customers", 0), new OffsetAndMetadata(position, "Av//////////"));
            admin.alterConsumerGroupOffsets("application", offsets).all().get();
            for (int node : List.of(1, 2, 1, 2, 1, 2)) {
                PartitionLog replica = log(node, "customers");
                long cleanedTo = replica.cleanedTo();
                SOON.until(() -> {
                    send("customers", "other", "value");
                    return replica.cleanedTo() > cleanedTo
                            && replica.deletions().current().expiredTo() >= position;
                });
                assertThat(replica.deletions().current().expiredTo()).isEqualTo(position);
            }
        }
    }

    @Test
    void replicasWithDamageInDifferentBatchesOfOneSegmentRepairEachOther() throws Exception {
        create("damaged", Map.of());
        for (int i = 0; i < 10; i++) {
            send("damaged", "key", "value " + i);
        }
        byte[] sound = Files.readAllBytes(segment(1));
        flip(1, sound.length / 10 * 3 + 30);
        flip(2, sound.length / 10 * 7 + 30);
        log(1, "damaged").damage().report(3, "test");
        log(2, "damaged").damage().report(7, "test");

        awaitInSync("damaged");
        assertThat(segment(1)).hasBinaryContent(sound);
        assertThat(segment(2)).hasBinaryContent(sound);
    }

    /** The controller takes the required number of in-sync replicas from partition 0. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aReplicaThatIsMovedBackIsNotElectedWithoutTheNewestRecords(boolean isOffline) throws Exception {
        String topic = "moved-" + isOffline;
        admin.createTopics(List.of(new NewTopic(topic, Map.of(0, List.of(1, 2), 1, List.of(2, 1)))
                        .configs(Map.of("min.insync.replicas", "2"))))
                .all()
                .get();
        awaitInSync(topic);
        for (int broker : List.of(2, 3)) {
            move(topic, broker);
            SOON.until(() -> moved(topic).replicas().equals(List.of(broker)));
        }
        producer.send(new ProducerRecord<>(topic, 1, "key", "newest")).get();

        cluster.stop(isOffline ? 3 : 2);
        move(topic, 2);
        if (!isOffline) {
            cluster.stop(3);
            cluster.start(2);
        }
        cluster.start(3);

        SOON.until(() -> moved(topic).replicas().equals(List.of(2)));
        var id = cluster.broker(1).image().topic(topic).id();
        assertThat(cluster.broker(2).partitions().of(id, 1).endOffset()).isEqualTo(1);
    }

    private static void move(String topic, int broker) throws Exception {
        var target = Optional.of(new NewPartitionReassignment(List.of(broker)));
        admin.alterPartitionReassignments(Map.of(new TopicPartition(topic, 1), target))
                .all()
                .get();
    }

    private static PartitionImage moved(String topic) {
        ClusterImage image = cluster.broker(1).image();
        return image.partition(image.topic(topic), 1);
    }

    private static void create(String topic, Map<String, String> settings) throws Exception {
        admin.createTopics(List.of(new NewTopic(topic, Map.of(0, List.of(1, 2))).configs(settings)))
                .all()
                .get();
        awaitInSync(topic);
    }

    private static void send(String topic, String key, String value) throws Exception {
        producer.send(new ProducerRecord<>(topic, key, value)).get();
    }

    private static void awaitInSync(String topic) {
        SOON.ignoreExceptions().until(() -> {
            ClusterImage image = cluster.broker(1).image();
            return log(1, topic).damage().isSound()
                    && log(2, topic).damage().isSound()
                    && log(1, topic).endOffset() == log(2, topic).endOffset()
                    && image.partition(image.topic(topic), 0).isr().size() == 2;
        });
    }

    private static PartitionLog log(int id, String topic) {
        return cluster.broker(id)
                .partitions()
                .of(cluster.broker(id).image().topic(topic).id(), 0)
                .log();
    }

    private static Path segment(int id) {
        return cluster.directory(id).resolve("logs/damaged-0/00000000000000000000.log");
    }

    private static void flip(int id, int position) throws IOException {
        try (var file = new RandomAccessFile(segment(id).toFile(), "rw")) {
            file.seek(position);
            int before = file.read();
            file.seek(position);
            file.write(before ^ 1);
        }
    }
}
