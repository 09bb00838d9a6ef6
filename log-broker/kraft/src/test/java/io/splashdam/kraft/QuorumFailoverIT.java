package io.splashdam.kraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Broker;
import io.splashdam.broker.cluster.PartitionImage;
import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.log.disk.FileDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
class QuorumFailoverIT {
    /** With these settings, a test only ends if nobody waits for a session. */
    private static final Map<String, String> CRASHING =
            Map.of("controlled.shutdown.enable", "false", "broker.session.timeout.ms", "1h");

    @TempDir
    Path root;

    @Test
    void brokerOfTheActiveControllerIsFencedAndReturnsWithoutWaitingForItsSession() throws Exception {
        try (var cluster = new LocalCluster(root, 3, CRASHING).startAll()) {
            createTopic(cluster);
            int victim = activeController(cluster);
            int survivor = victim % 3 + 1;
            cluster.stop(victim);
            eventually()
                    .until(() -> partitions(cluster, survivor)
                            .allMatch(partition ->
                                    partition.leader() > 0 && !partition.isr().contains(victim)));
            cluster.start(victim);
            awaitInSync(cluster, survivor);
        }
    }

    @Test
    @Tag("soak")
    void allDisksCanBeReplacedOneAfterTheOther() throws Exception {
        try (var cluster = new LocalCluster(root, 3, CRASHING).startAll()) {
            createTopic(cluster);
            for (int id = 1; id <= 3; id++) {
                cluster.stop(id);
                cluster.emptyDisk(id);
                cluster.start(id);
                assertIsVoter(cluster, id);
                awaitInSync(cluster, id);
            }
        }
    }

    @Test
    @Tag("soak")
    void majorityServesAllPartitionsAfterTheWholeClusterWasStopped() throws Exception {
        var settings = Map.of("min.insync.replicas", "2", "leader.imbalance.check.interval.seconds", "1");
        try (var cluster = new LocalCluster(root, 3, settings).startAll()) {
            createTopic(cluster);
            cluster.stop(1, 2, 3);
            cluster.start(2, 3);
            eventually().until(() -> partitions(cluster, 2).allMatch(partition -> partition.leader() > 1));
            cluster.start(1);
            eventually()
                    .until(() -> partitions(cluster, 2)
                            .allMatch(partition ->
                                    partition.leader() == partition.replicas().get(0)));
        }
    }

    /** Kafka's Raft client cleans its log once a minute. */
    @Test
    @Tag("soak")
    void newBrokerFetchesASnapshotAfterTheLogWasCleaned() throws Exception {
        var settings =
                Map.of("metadata.log.max.record.bytes.between.snapshots", "1", "metadata.max.retention.bytes", "1");
        try (var cluster = new LocalCluster(root, 1, settings).startAll()) {
            cluster.start(2, 3);
            createTopic(cluster);
            var log =
                    cluster.directory(1).resolve("quorum/__cluster_metadata-0").toFile();
            eventually().until(() -> log.list((parent, name) -> name.endsWith(".checkpoint")).length == 1);
            cluster.start(4);
            awaitInSync(cluster, 4);
            assertThat(cluster.directory(4).resolve("quorum/__cluster_metadata-0/00000000000000000000.log"))
                    .doesNotExist();
            cluster.stop(1);
            cluster.start(1);
            awaitInSync(cluster, 1);
        }
    }

    @Test
    void brokerThatTheControllerCannotReachStaysInTheCluster() throws Exception {
        try (var cluster = new LocalCluster(root, 1, Map.of("broker.session.timeout.ms", "1h"))) {
            Map<String, String> settings = cluster.settings(1);
            settings.put("process.roles", "controller");
            Broker broker;
            try (var controller = startController(cluster, settings)) {
                broker = cluster.start(2, Map.of("advertised.listeners", "PLAINTEXT://" + cluster.address(99)));
            }
            long offset = broker.image().membership().metadataOffset();
            try (var controller = startController(cluster, settings)) {
                eventually()
                        .until(
                                broker::image,
                                image -> image.membership().metadataOffset() > offset
                                        && image.broker(2).isActive());
            }
        }
    }

    private static AutoCloseable startController(LocalCluster cluster, Map<String, String> settings)
            throws IOException {
        return new KraftFactory()
                .startController(
                        BrokerConfig.of(settings),
                        new FileDisk(cluster.directory(1)),
                        InstantSource.system(),
                        new CompletableFuture<>());
    }

    private static void createTopic(LocalCluster cluster) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()))) {
            admin.createTopics(List.of(new NewTopic("t", 3, (short) 3))).all().get();
        }
        eventually()
                .until(() -> IntStream.of(1, 2, 3)
                        .allMatch(id -> cluster.broker(id).image().topic("t") != null));
    }

    private static int activeController(LocalCluster cluster) {
        return eventually()
                .until(
                        () -> IntStream.of(1, 2, 3)
                                .filter(id -> cluster.broker(id).controlPlane().isActiveController())
                                .findAny(),
                        OptionalInt::isPresent)
                .getAsInt();
    }

    private static void assertIsVoter(LocalCluster cluster, int id) throws Exception {
        String identity = Files.readString(cluster.directory(id).resolve("quorum/node.properties"));
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()))) {

            var quorum = admin.describeMetadataQuorum().quorumInfo().get();
            assertThat(quorum.voters())
                    .hasSize(3)
                    .anyMatch(voter -> identity.contains("directory.id=" + voter.replicaDirectoryId()));
        }
    }

    private static void awaitInSync(LocalCluster cluster, int observer) {
        eventually()
                .until(() -> partitions(cluster, observer)
                        .allMatch(partition -> partition.isr().size() == 3));
    }

    private static Stream<PartitionImage> partitions(LocalCluster cluster, int observer) {
        return cluster.broker(observer).image().topic("t").assignment().stream();
    }

    private static ConditionFactory eventually() {
        return await().atMost(Duration.ofSeconds(90));
    }
}
