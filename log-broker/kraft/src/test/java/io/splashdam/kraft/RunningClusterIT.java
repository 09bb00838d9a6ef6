package io.splashdam.kraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.log.disk.FileDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests what does not disturb the voters of a cluster, so that all tests can share one. */
@Timeout(120)
class RunningClusterIT {
    private static LocalCluster cluster;
    private static Admin admin;

    @TempDir
    Path directory;

    @BeforeAll
    static void start(@TempDir Path root) {
        cluster = new LocalCluster(root, 3, Map.of()).startAll();
        admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()));
    }

    @AfterAll
    static void stop() {
        admin.close();
        cluster.close();
    }

    /** The partitions have three leaders, so the group coordinator has to ask other brokers. */
    @Test
    void lagOfAShareGroupIsKnownForAllLeaders() throws Exception {
        var replicas = Map.of(0, List.of(1, 2, 3), 1, List.of(2, 3, 1), 2, List.of(3, 1, 2));
        admin.createTopics(List.of(new NewTopic("jobs", replicas))).all().get();
        Map<TopicPartition, Long> startOffsets = new HashMap<>();
        for (int partition = 0; partition < 3; partition++) {
            startOffsets.put(new TopicPartition("jobs", partition), (long) partition);
        }
        try (var producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", cluster.bootstrap()), new StringSerializer(), new StringSerializer())) {
            for (int number = 0; number < 15; number++) {
                producer.send(new ProducerRecord<>("jobs", number % 3, null, "job"))
                        .get();
            }
        }

        admin.alterShareGroupOffsets("workers", startOffsets).all().get();

        var offsets = admin.listShareGroupOffsets(Map.of("workers", new ListShareGroupOffsetsSpec()))
                .partitionsToOffsetInfo("workers")
                .get();
        startOffsets.forEach(
                (partition, start) -> assertThat(offsets.get(partition).lag()).contains(5 - start));
    }

    @Test
    void controllersServeKafkasAdminClient() throws Exception {
        try (Admin direct = Admin.create(Map.of("bootstrap.controllers", cluster.controllerAddress(2)))) {
            assertThat(direct.describeCluster().nodes().get()).hasSize(3);
            assertThat(direct.describeMetadataQuorum().quorumInfo().get().voters())
                    .hasSize(3);
            assertThat(direct.describeFeatures().featureMetadata().get().finalizedFeatures())
                    .containsOnlyKeys(
                            "metadata.version",
                            "kraft.version",
                            "transaction.version",
                            "group.version",
                            "streams.version",
                            "share.version",
                            "eligible.leader.replicas.version");
            var share = Map.of("share.version", new FeatureUpdate((short) 2, FeatureUpdate.UpgradeType.UPGRADE));
            assertThatThrownBy(direct.updateFeatures(share, new UpdateFeaturesOptions())
                            .all()::get)
                    .hasMessageContaining("only supports versions 0-1");
        }
        assertThat(cluster.broker(1).image().brokerConfigs("")).containsEntry("min.insync.replicas", "2");
    }

    @Test
    void topicsHaveOurSettingsInKafkasNotation() throws Exception {
        var created = admin.createTopics(
                List.of(new NewTopic("t", 1, (short) 3).configs(Map.of("durability", "os", "retention.ms", "1min"))));
        assertThat(created.config("t").get().get("retention.ms").value()).isEqualTo("60000");
        alter("cleanup.policy", "compact", AlterConfigOp.OpType.APPEND);
        assertThatThrownBy(() -> alter("durability", "never", AlterConfigOp.OpType.SET))
                .hasMessageContaining("expected fsync or os");
        admin.createPartitions(Map.of("t", NewPartitions.increaseTo(2))).all().get();
        TopicImage topic =
                await().until(() -> cluster.broker(3).image().topic("t"), t -> t != null && t.partitions() == 2);
        assertThat(topic.configs())
                .isEqualTo(Map.of("durability", "os", "retention.ms", "60000", "cleanup.policy", "delete,compact"));

        var deleted = admin.deleteTopics(List.of("t", "missing")).topicNameValues();
        deleted.get("t").get();
        assertThatThrownBy(deleted.get("missing")::get).hasMessageContaining("UnknownTopicOrPartition");
    }

    private static void alter(String key, String value, AlterConfigOp.OpType operation) throws Exception {
        admin.incrementalAlterConfigs(Map.of(
                        new ConfigResource(ConfigResource.Type.TOPIC, "t"),
                        List.of(new AlterConfigOp(new ConfigEntry(key, value), operation))))
                .all()
                .get();
    }

    @Test
    void embeddedBrokerJoinsThroughABrokerAndRemembersTheControllers() throws Exception {
        try (var joined = Splashdam.open(directory, joining(4, "broker.rack", "east"))) {
            assertThat(Broker.of(joined).image().broker(4).rack()).isEqualTo("east");
            assertThat(Broker.of(joined).controlPlane().hasSession()).isTrue();
        }
        assertRefused(Map.of("node.id", "4"), "belongs to a node of a cluster");

        String nobody = cluster.address(99);
        Broker broker = Broker.start(
                BrokerConfig.of(joining(4, "controller.quorum.bootstrap.servers", nobody)),
                new FileDisk(directory),
                Broker.Threads.OWN,
                InstantSource.system(),
                new Random());
        try (broker) {
            admin.unregisterBroker(4).all().get();
            assertThat(broker.controlPlane().failure().get()).contains("node.id=4 was unregistered");
        }
    }

    @Test
    void secondControllerWithTheIdOfARunningOneIsRefused() throws IOException {
        Map<String, String> settings = cluster.settings(2);
        settings.replaceAll((key, value) -> value.replace(cluster.address(2), cluster.address(5))
                .replace(cluster.controllerAddress(2), cluster.controllerAddress(5)));
        assertRefused(settings, "node.id=2 is in use by a running node");
    }

    @Test
    void takenPortIsRefused() throws IOException {
        assertRefused(
                joining(5, "listeners", "PLAINTEXT://" + cluster.address(1)), "cannot listen on " + cluster.address(1));
    }

    @Test
    void singleNodeNeitherJoinsNorCanBeJoined(@TempDir Path single) throws IOException {
        try (var node = Splashdam.open(single, Map.of("node.id", "5", "journal.bytes", "1mb"))) {
            assertRefused(joining(6, "controller.quorum.bootstrap.servers", node.listen(0)), "it is a single node");
        }
        directory = single;
        assertRefused(cluster.settings(5), "holds the data of a single node");
    }

    @Test
    void directoryOfAnotherClusterIsRefused() throws IOException {
        Map<String, String> alone = Map.of(
                "node.id",
                "5",
                "process.roles",
                "controller",
                "controller.quorum.voters",
                "5@" + cluster.controllerAddress(5));
        new KraftFactory()
                .startController(
                        BrokerConfig.of(alone),
                        new FileDisk(directory),
                        InstantSource.system(),
                        new CompletableFuture<>())
                .close();
        assertRefused(
                cluster.settings(5),
                "belongs to cluster.id=" + cluster.broker(1).image().clusterId());
    }

    @Test
    void otherListenerNameIsRefused() throws IOException {
        assertRefused(joining(5, "listeners", "PLAINTEXT_X://" + cluster.address(5)), "has only PLAINTEXT");
    }

    @Test
    void clockThatIsAnHourBehindIsRefused() {
        InstantSource clock = InstantSource.offset(InstantSource.system(), Duration.ofHours(-1));
        assertThatThrownBy(() -> new KraftFactory()
                        .open(
                                BrokerConfig.of(cluster.settings(5)),
                                new FileDisk(directory),
                                clock,
                                new CompletableFuture<>()))
                .hasMessageContaining("60 minutes behind");
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void waitForOtherVotersCanBeCancelled() {
        var config = BrokerConfig.of(new LocalCluster(directory, 3, Map.of()).settings(1));
        assertThatThrownBy(() -> new KraftFactory()
                        .open(
                                config,
                                new FileDisk(directory),
                                InstantSource.system(),
                                CompletableFuture.completedFuture(null)))
                .hasMessage("the start was cancelled");
        assertThat(directory).isEmptyDirectory();
    }

    private static Map<String, String> joining(int id, String key, String value) {
        Map<String, String> settings = cluster.settings(id);
        settings.remove("controller.quorum.voters");
        settings.put("controller.quorum.bootstrap.servers", cluster.address(1));
        settings.put(key, value);
        return settings;
    }

    private void assertRefused(Map<String, String> settings, String reason) throws IOException {
        List<String> before = files();
        assertThatThrownBy(() -> Splashdam.open(directory, settings).close())
                .hasMessageContaining(reason)
                .message()
                .hasLineCount(1);
        assertThat(files()).isEqualTo(before);
    }

    private List<String> files() throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            return all.skip(1)
                    .map(path -> path + " " + path.toFile().lastModified())
                    .sorted()
                    .toList();
        }
    }
}
