package io.splashdam.kraft;

import static io.splashdam.kraft.RackCluster.SOON;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Adds replicas under the throttle of the leader, of the follower, or of both (KIP-73).
 *
 * <p>The options are {@code -Dthrottle.rate} and {@code -Dthrottle.seconds}.
 */
@Timeout(180)
class ThrottledReplicationIT {
    private static final int RATE = Integer.getInteger("throttle.rate", 1_000_000);
    private static final int SECONDS = Integer.getInteger("throttle.seconds", 12);
    private static final int PARTITIONS = 4;
    private static final String VALUE = "x".repeat(10_000);

    private static RackCluster cluster;
    private static KafkaProducer<String, String> producer;

    @BeforeAll
    static void start(@TempDir Path root) {
        cluster = new RackCluster(root);
        producer = cluster.producer(Map.of("linger.ms", 0));
    }

    @AfterAll
    static void stop() {
        producer.close();
        cluster.close();
    }

    @AfterEach
    void removeThrottles() throws Exception {
        cluster.throttle("leader", null);
        cluster.throttle("follower", null);
    }

    @ParameterizedTest
    @ValueSource(strings = {"leader", "follower"})
    void onlyReplicasThatAreNotInSyncWait(String role) throws Exception {
        String inSync = role + "-in-sync";
        cluster.throttle(role, "0");
        cluster.create(inSync, 1, 1, 2);
        cluster.create(role, 1, 1);
        producer.send(new ProducerRecord<>(role, VALUE)).get();
        cluster.reassign(role, 1, 2);
        SOON.until(() -> !cluster.replicas(2, role).isEmpty());
        double before = throttledBytes(role);

        for (int i = 0; i < 10; i++) {
            producer.send(new ProducerRecord<>(inSync, VALUE)).get();
        }

        assertThat(copiedBytes(role)).isZero();
        assertThat(throttledBytes(role) - before)
                .isGreaterThanOrEqualTo((double) copiedBytes(inSync))
                .isPositive();
        cluster.throttle(role, "1mb");
        SOON.until(() -> cluster.isInSync(2, role));
    }

    /** Prints the rate after the first quarter, which uses the credit of the idle time before. */
    @Tag("soak")
    @ParameterizedTest
    @ValueSource(strings = {"leader", "follower", "leader follower"})
    void partitionsShareTheRate(String roles) throws Exception {
        String topic = "rate-" + roles.replace(' ', '-');
        long totalBytes = (long) RATE * SECONDS;
        cluster.create(topic, PARTITIONS, 1);
        for (int i = 0; i < totalBytes / VALUE.length(); i++) {
            var _ = producer.send(new ProducerRecord<>(topic, i % PARTITIONS, null, VALUE));
        }
        producer.flush();
        for (String role : roles.split(" ", -1)) {
            cluster.throttle(role, String.valueOf(RATE));
        }

        cluster.reassign(topic, 1, 2);
        long fromBytes = awaitCopied(topic, totalBytes / 4);
        long fromNs = System.nanoTime();
        double fromFetches = fetches();
        awaitCopied(topic, totalBytes * 3 / 4);
        assertThat(cluster.replicas(2, topic)).allMatch(each -> each.log().sizeBytes() > totalBytes / PARTITIONS / 3);
        long bytes = awaitCopied(topic, totalBytes) - fromBytes;
        double seconds = (System.nanoTime() - fromNs) / 1e9;

        System.out.printf(
                "throttle of %s: %d B/s set, %.0f B/s achieved, %.0f fetches/s%n",
                roles, RATE, bytes / seconds, (fetches() - fromFetches) / seconds);
        SOON.until(() -> cluster.isInSync(2, topic));
    }

    private static long awaitCopied(String topic, long bytes) {
        return SOON.forever().until(() -> copiedBytes(topic), copied -> copied >= bytes);
    }

    private static long copiedBytes(String topic) {
        return cluster.replicas(2, topic).stream()
                .mapToLong(each -> each.log().sizeBytes())
                .sum();
    }

    private static double throttledBytes(String role) {
        return cluster.metric(
                role.equals("leader") ? 1 : 2, "splashdam_replication_throttled_bytes_total{role=\"" + role);
    }

    private static double fetches() {
        return cluster.metric(1, "kafka_network_requestmetrics_totaltimems_count{request=\"Fetch");
    }
}
