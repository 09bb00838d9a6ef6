package io.splashdam.tests.cluster;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.app.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/** Damages or destroys the metadata of controllers. */
class MetadataDamageIT extends ClusterFixture {
    private static final String SEGMENT = "quorum/__cluster_metadata-0/00000000000000000000.log";

    @Test
    void damagedVoterDoesNotFormAQuorumWithOneThatIsBehind() throws Exception {
        startThreeNodes();
        cluster.node(3).stop();
        createWithRecord("latest", 1, 2);
        cluster.killAll();
        damage(1, "latest");

        int logged = cluster.node(3).log().length();
        cluster.node(1).launch();
        cluster.node(3).launch();
        Eventually.holds(
                "node 3 is ready, or has waited for more than 5 s",
                () -> assertThat(cluster.node(3).log().substring(logged))
                        .containsPattern("ready kafka=|cluster.waiting ms=([5-9]|\\d\\d)\\d{3}"));
        cluster.start();

        assertHasRecord("latest");
        cluster.awaitQuorum();
        assertThat(cluster.node(1).log()).contains("event=metadata.damaged", "event=metadata.replaced");
    }

    @Test
    void quorumIsRebuiltFromTheLastDiskAndGrowsAgain() throws Exception {
        cluster.add(3, Product.SPLASHDAM, NodeProcess.Roles.BOTH)
                .add(1, Product.SPLASHDAM, NodeProcess.Roles.BROKER)
                .start();
        createWithRecord("everywhere", 2, 1, 3);
        createWithRecord("on-broker", 4);
        cluster.awaitQuorum();
        assertThat(rebuild(1).exitCode()).as("while the node runs").isEqualTo(5);
        cluster.killAll();
        cluster.node(2).reinstall(Product.SPLASHDAM);
        cluster.node(3).reinstall(Product.SPLASHDAM);

        assertThat(rebuild(1).out()).contains("2 topics", "on-broker-0", "Nothing was changed");
        assertThat(rebuild(1, "--execute").out()).contains("The quorum is rebuilt");
        assertThat(rebuild(1, "--execute", "-o", "json").out()).contains("\"topics\":2");
        cluster.start();
        cluster.awaitQuorum();

        cluster.node(1).kill().join();
        cluster.awaitSettled();
        createWithRecord("afterwards", 2, 3);
        assertHasRecord("everywhere");
        assertHasRecord("on-broker");
    }

    @Test
    void formerVotersThatHaveFormedASecondClusterStopWhenTheyMeetTheRebuiltOne() throws Exception {
        startThreeNodes();
        createWithRecord("everywhere", 1, 2, 3);
        cluster.killAll();
        assertThat(rebuild(1, "--execute").exitCode()).isZero();
        List<NodeProcess> former = List.of(cluster.node(2), cluster.node(3));
        for (NodeProcess node : former) {
            node.launch();
        }
        former.forEach(NodeProcess::awaitReady);

        cluster.node(1).launch();
        cluster.node(1).awaitReady();
        for (NodeProcess node : former) {
            Eventually.holds("it stops", () -> assertThat(node.log()).contains("has been rebuilt without this node"));
            node.kill().join();
            node.launch();
            Eventually.holds("it is refused", () -> assertThat(node.log()).contains("rebuild-quorum here, or delete"));
            node.kill().join();
            Files.move(node.data().resolve(SEGMENT).getParent(), directory.resolve("given-up-" + node.id()));
        }
        cluster.start();
        cluster.awaitQuorum();
        assertHasRecord("everywhere");
    }

    @Test
    void topicThatARebuiltQuorumLacksIsSetAsideAndRestored() throws Exception {
        cluster.add(1, Product.SPLASHDAM, NodeProcess.Roles.BOTH).start();
        createWithRecord("latest", 1);
        cluster.killAll();
        damage(1, "latest");
        assertThat(rebuild(1, "--execute").out()).containsPattern("set aside .* latest-0");
        cluster.start();

        cluster.create(new NewTopic("latest", 1, (short) 1));
        Path time = cluster.node(1)
                .data()
                .resolve("set-aside")
                .toFile()
                .listFiles()[0]
                .toPath();
        assertThat(output("restore-log --topic latest " + time.resolve("latest-0")))
                .contains("restored 1 record");
        assertHasRecord("latest");
    }

    private void damage(int node, String text) throws IOException {
        Path segment = cluster.node(node).data().resolve(SEGMENT);
        byte[] bytes = Files.readAllBytes(segment);
        bytes[new String(bytes, ISO_8859_1).indexOf(text)] ^= 1;
        Files.write(segment, bytes);
    }

    private CommandRun rebuild(int node, String... options) {
        return CommandRun.of(Stream.concat(
                        Stream.of(
                                "rebuild-quorum", "--data=" + cluster.node(node).data()),
                        Stream.of(options))
                .toArray(String[]::new));
    }

    private void createWithRecord(String topic, Integer... replicas) throws Exception {
        cluster.create(new NewTopic(topic, Map.of(0, List.of(replicas))));
        write(topic, 7, Map.of());
    }

    private void assertHasRecord(String topic) throws Exception {
        assertThat(cluster.partitions(topic)).hasSize(1);
        var partition = new TopicPartition(topic, 0);
        var end = Eventually.get(
                "the end of " + topic,
                () -> cluster.admin()
                        .listOffsets(Map.of(partition, OffsetSpec.latest()))
                        .partitionResult(partition));
        assertThat(end.offset()).isEqualTo(1);
    }
}
