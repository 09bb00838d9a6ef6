package io.splashdam.kraft;

import static io.splashdam.kraft.RackCluster.SOON;

import io.splashdam.broker.partition.Leadership;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests partitions that share the fetch session of a follower with a busy one (docs/internals/design/cluster.md). */
@Timeout(120)
class IdlePartitionsIT {
    private static RackCluster cluster;
    private static KafkaProducer<String, String> producer;

    @BeforeAll
    static void start(@TempDir Path root) throws Exception {
        cluster = new RackCluster(root);
        cluster.create("busy", 1, 1, 2, 3);
        producer = cluster.producer(Map.of("linger.ms", 0));
    }

    @AfterAll
    static void stop() {
        producer.close();
        cluster.close();
    }

    /** Broker 3 visits all partitions too rarely for this test. */
    @Test
    void recordsAndOffsetsReachTheFollowerAtOnce() throws Exception {
        cluster.create("offsets", 1, 1, 3);
        for (int i = 1; i <= 3; i++) {
            long end = i;
            var sent = producer.send(new ProducerRecord<>("offsets", "v"));
            SOON.until(sent::isDone);
            writeUntil(() -> cluster.replicas(3, "offsets").get(0).highWatermark() == end);

            var deleted = cluster.admin
                    .deleteRecords(Map.of(new TopicPartition("offsets", 0), RecordsToDelete.beforeOffset(end)))
                    .all();
            writeUntil(() ->
                    deleted.isDone() && cluster.replicas(3, "offsets").get(0).startOffset() == end);
            deleted.get();
        }
    }

    @Test
    void leaderKeepsHearingFromItsFollowerWhichRejoinsAfterARestart() throws Exception {
        cluster.create("followed", 1, 1, 2);
        cluster.nodes.stop(2);
        cluster.start(2);
        writeUntil(() -> cluster.isInSync(2, "followed"));

        for (int i = 0; i < 2; i++) {
            long sinceNs = System.nanoTime();
            Leadership leader = cluster.replicas(1, "followed").get(0).leadership();
            writeUntil(() -> leader.isFollowedWithin((System.nanoTime() - sinceNs) / 1_000_000));
        }
    }

    /** Further writes follow, after which the other partitions are parked again. */
    private static void writeUntil(Callable<Boolean> condition) throws Exception {
        SOON.until(() -> write() && condition.call());
        for (int i = 0; i < 3; i++) {
            write();
        }
    }

    private static boolean write() throws Exception {
        return producer.send(new ProducerRecord<>("busy", "v")).get().hasOffset();
    }
}
