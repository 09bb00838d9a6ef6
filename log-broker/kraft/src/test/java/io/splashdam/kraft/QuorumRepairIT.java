package io.splashdam.kraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.ControlPlaneFactory.RebuildReport;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.log.disk.FileDisk;
import io.splashdam.kraft.storage.MetadataFiles;
import io.splashdam.kraft.storage.Rebuild;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
class QuorumRepairIT {
    private static final Map<String, String> CRASHING = Map.of("controlled.shutdown.enable", "false");

    @TempDir
    Path root;

    @Test
    void damagedVoterCopiesTheMetadataAndVotesWithANewId() throws Exception {
        try (var cluster = new LocalCluster(root, 3, CRASHING).startAll()) {
            createTopic(cluster, "t", 3);
            createTopic(cluster, "deleted", 3);
            var before = voterIds(cluster);
            cluster.stop(1);
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()))) {
                admin.deleteTopics(List.of("deleted")).all().get();
            }
            damage(cluster, 1, "min.insync");
            cluster.start(1);
            assertThat(cluster.broker(1).image().topic("t")).isNotNull();
            assertThat(voterIds(cluster)).hasSize(3).isNotEqualTo(before);
            assertThat(cluster.directory(1).resolve(MetadataFiles.REPLACED)).isNotEmptyDirectory();
            assertThat(cluster.directory(1).resolve("logs/deleted-0")).doesNotExist();
            assertThat(cluster.directory(1).resolve("set-aside")).doesNotExist();
        }
    }

    @Test
    @Tag("soak")
    void metadataThatCannotBeOpenedIsDeletedAndCopiedAgain() throws Exception {
        try (var cluster = new LocalCluster(root, 3, Map.of()).startAll()) {
            createTopic(cluster, "t", 3);
            cluster.stop(1);
            Files.createFile(cluster.directory(1).resolve(MetadataFiles.LOG).resolve("stray.index"));
            assertThatThrownBy(() -> cluster.start(1, Map.of())).hasMessageContaining("delete that directory");

            try (var disk = new FileDisk(cluster.directory(1))) {
                disk.deleteTree(MetadataFiles.LOG);
            }
            cluster.start(1);

            assertThat(cluster.broker(1).image().topic("t").id())
                    .isEqualTo(cluster.broker(2).image().topic("t").id());
            assertThat(voterIds(cluster)).hasSize(3);
            assertThat(cluster.directory(1).resolve("set-aside")).doesNotExist();
        }
    }

    @Test
    void onlyVoterIsRefusedUntilItsQuorumIsRebuilt() throws Exception {
        try (var cluster = new LocalCluster(root, 1, CRASHING).startAll()) {
            createTopic(cluster, "kept", 1);
            createTopic(cluster, "forgotten", 1);
            cluster.stop(1);
            damage(cluster, 1, "forgotten");
            assertThatThrownBy(() -> cluster.start(1, Map.of())).hasMessageContaining("run splashdam rebuild-quorum");

            RebuildReport plan = rebuild(cluster, 1, false);
            assertThat(plan.unknownLogs()).containsExactly("forgotten-0");
            assertThat(plan.unreadableRecords()).isPositive();
            assertThat(rebuild(cluster, 1, false)).isEqualTo(plan);
            rebuild(cluster, 1, true);
            assertThat(rebuild(cluster, 1, true).offset()).isEqualTo(plan.offset());

            ClusterImage image = cluster.start(1, Map.of()).image();
            assertThat(image.topic("kept").assignment().get(0).leaderEpoch()).isGreaterThan(Rebuild.GAP);
            assertThat(image.topic("forgotten")).isNull();
            assertThat(cluster.directory(1).resolve("set-aside"))
                    .isDirectoryRecursivelyContaining("glob:**/forgotten-0/partition.metadata");
            assertThatThrownBy(() -> rebuild(cluster, 1, true)).hasMessageContaining("in use");
        }
    }

    @Test
    @Tag("soak")
    void rebuildLosesNothingIfASnapshotCoversTheDamage() throws Exception {
        try (var cluster = new LocalCluster(root, 1, CRASHING)) {
            cluster.start(1, Map.of("metadata.log.max.record.bytes.between.snapshots", "1"));
            createTopic(cluster, "earlier", 1);
            createTopic(cluster, "other", 1);
            cluster.stop(1);
            cluster.start(1);
            createTopic(cluster, "later", 1);
            cluster.stop(1);
            damage(cluster, 1, "min.insync");

            assertThat(rebuild(cluster, 1, true).unreadableRecords()).isZero();
            assertThat(cluster.start(1, Map.of()).image().topics())
                    .extracting(TopicImage::name)
                    .contains("earlier", "other", "later");
        }
    }

    @Test
    @Tag("soak")
    void brokerWithLaterMetadataIsRefusedAndCanBecomeTheController() throws Exception {
        try (var cluster = new LocalCluster(root, 1, CRASHING).startAll()) {
            cluster.start(2);
            createTopic(cluster, "latest", 2);
            cluster.stop(1, 2);
            damage(cluster, 1, "latest");
            rebuild(cluster, 1, true);
            cluster.start(1);
            assertThatThrownBy(() -> cluster.start(2, Map.of())).hasMessageContaining("rebuild-quorum here");

            cluster.stop(1);
            assertThat(rebuild(cluster, 2, true).isController()).isFalse();
            assertThat(cluster.joinAsVoter(2).image().topic("latest")).isNotNull();
            Map<String, String> joining = Map.of("controller.quorum.bootstrap.servers", cluster.address(2));
            assertThatThrownBy(() -> cluster.start(1, joining)).hasMessageContaining("or delete");
            try (var disk = new FileDisk(cluster.directory(1))) {
                disk.deleteTree(MetadataFiles.LOG);
            }
            assertThat(cluster.start(1, joining).image().topic("latest")).isNotNull();
            assertThat(voterIds(cluster)).hasSize(2);
        }
    }

    private static RebuildReport rebuild(LocalCluster cluster, int id, boolean execute) throws IOException {
        try (var disk = new FileDisk(cluster.directory(id))) {
            return new KraftFactory().rebuildQuorum(disk, execute);
        }
    }

    private static void damage(LocalCluster cluster, int id, String text) throws IOException {
        Path segment = cluster.directory(id).resolve(MetadataFiles.LOG).resolve("00000000000000000000.log");
        byte[] bytes = Files.readAllBytes(segment);
        bytes[new String(bytes, StandardCharsets.ISO_8859_1).indexOf(text)] ^= 1;
        Files.write(segment, bytes);
    }

    /** Creates a partition on the first brokers, and waits until they have it. */
    private static void createTopic(LocalCluster cluster, String name, int brokers) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()))) {
            admin.createTopics(List.of(new NewTopic(name, 1, (short) brokers)))
                    .all()
                    .get();
        }
        await().until(() -> IntStream.rangeClosed(1, brokers)
                .allMatch(id -> cluster.broker(id).image().topic(name) != null));
    }

    private static List<String> voterIds(LocalCluster cluster) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()))) {
            return admin.describeMetadataQuorum().quorumInfo().get().voters().stream()
                    .map(voter -> voter.replicaDirectoryId().toString())
                    .sorted()
                    .toList();
        }
    }
}
