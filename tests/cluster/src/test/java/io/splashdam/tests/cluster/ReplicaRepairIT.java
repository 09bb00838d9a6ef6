package io.splashdam.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.app.CommandRun;
import io.splashdam.tests.cluster.NodeProcess.Roles;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Test;

/** Replicas are repaired after a reader has met damage, or on request. The scrubber does not run yet. */
class ReplicaRepairIT extends ClusterFixture {
    @Test
    void leaderThatMeetsADamagedBatchHandsOverAndCopiesItAgain() throws Exception {
        startThreeNodes();
        readThroughDamage(1, 2, 3);
    }

    @Test
    void replicaIsRepairedWithTheControllerAndFromTheBrokersOfKafka() throws Exception {
        cluster.add(1, Product.KAFKA, Roles.BOTH).start();
        cluster.add(1, Product.SPLASHDAM, Roles.BROKER).start();
        readThroughDamage(2, 1);
    }

    /** The first replica leads, and can be elected again afterwards. */
    private void readThroughDamage(Integer... replicas) throws Exception {
        NodeProcess leader = cluster.node(replicas[0]);
        cluster.create(new NewTopic("orders", Map.of(0, List.of(replicas))));
        write("orders", 1, Map.of());
        write("orders", 2, Map.of());
        try (var file = new RandomAccessFile(segmentOf(leader, "orders").toFile(), "rw")) {
            file.seek(file.length() - 2);
            file.write(7);
        }

        new StoredRecords(cluster).requireValues("orders", List.of(1L, 2L));
        new StoredRecords(cluster).requireEqualReplicas();
        Eventually.holds("the repaired replica leads again", () -> {
            run("elect-leaders --election-type preferred --all-topic-partitions");
            assertThat(cluster.partitions("orders").get(0).leaderId).contains(leader.id());
            assertThat(leader.log()).contains("event=replica.damaged", "event=replica.repaired");
        });
    }

    private static Path segmentOf(NodeProcess node, String topic) {
        return node.data().resolve("logs/" + topic + "-0/00000000000000000000.log");
    }

    @Test
    void replicasAreCopiedAgainOnRequest() throws Exception {
        cluster.add(
                        3,
                        Product.SPLASHDAM,
                        Roles.BOTH,
                        "offsets.topic.num.partitions=2",
                        "transaction.state.log.num.partitions=1")
                .start();
        startLoad();
        cluster.create(new NewTopic("alone", Map.of(0, List.of(1))));
        assertThat(run("repair --broker 1 --topic alone --execute").exitCode()).isEqualTo(5);
        assertThat(run("repair --broker 2 --topic alone --execute").exitCode()).isEqualTo(3);
        assertThat(output("repair --broker 1 --topic numbers").lines()).hasSize(1 + Load.PARTITIONS);
        assertThat(cluster.node(1).log()).doesNotContain("replica.damaged");

        for (int round = 0; round < ROUNDS; round++) {
            NodeProcess node = cluster.node(1 + round % 3);
            int logged = node.log().length();
            output("repair --topic numbers --topic __consumer_offsets --topic __transaction_state --execute --broker "
                    + node.id());
            Eventually.holds(
                    "the replicas are copied",
                    () -> assertThat(node.log().substring(logged).lines())
                            .filteredOn(line -> line.contains("event=replica.repaired"))
                            .hasSize(Load.PARTITIONS + 3));
            load.awaitProgress();
        }
        load.stopAndVerify();
    }

    @Test
    void onlyReplicaSkipsItsDamageOnRequest() throws Exception {
        cluster.add(1, Product.SPLASHDAM, Roles.BOTH).start();
        NodeProcess node = cluster.node(1);
        cluster.create(new NewTopic("alone", Map.of(0, List.of(1))));
        write("alone", 1, Map.of());
        write("alone", 2, Map.of());
        node.stop();
        Path segment = segmentOf(node, "alone");
        Files.write(segment, Arrays.copyOf(Files.readAllBytes(segment), (int) Files.size(segment) - 1));
        node.launch();
        node.awaitReady();
        assertThat(node.log()).contains("event=replica.damaged partition=alone-0");
        assertThat(cluster.partitions("alone").get(0).leaderId).isEmpty();

        node.stop();
        assertThat(CommandRun.of("repair", "--data=" + node.data(), "--execute").out())
                .containsPattern("alone +0 +1 +1 ");
        cluster.start();
        write("alone", 3, Map.of());

        new StoredRecords(cluster).requireValues("alone", List.of(1L, 3L));
    }
}
