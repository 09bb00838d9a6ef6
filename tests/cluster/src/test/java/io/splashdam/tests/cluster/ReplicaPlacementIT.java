package io.splashdam.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.tests.cluster.NodeProcess.Roles;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.NotEnoughReplicasException;
import org.junit.jupiter.api.Test;

/** Topics are created, changed and written while brokers are down. */
class ReplicaPlacementIT extends ClusterFixture {
    @Test
    void brokerAppliesTheChangesThatItHasMissed() throws Exception {
        startThreeNodes();
        for (String topic : List.of("deleted", "recreated", "grown")) {
            cluster.create(new NewTopic(topic, 2, (short) 3));
            write(topic, 1, Map.of());
        }
        cluster.node(3).kill().join();
        cluster.awaitSettled();

        cluster.admin().deleteTopics(List.of("deleted", "recreated")).all().get();
        cluster.create(new NewTopic("recreated", Optional.of(1), Optional.empty()));
        output("topics --alter --topic grown --partitions 4");
        cluster.awaitSettled();
        write("recreated", 2, Map.of());
        write("grown", 2, Map.of());
        cluster.start();

        assertThat(cluster.partitions()).hasSize(5).allMatch(partition -> partition.inSyncReplicaIds.size() == 3);
        new StoredRecords(cluster).requireValues("recreated", List.of(2L));
        new StoredRecords(cluster).requireEqualReplicas();
        awaitRemoved(3, new TopicPartition("deleted", 0));
        awaitRemoved(3, new TopicPartition("recreated", 1));
    }

    @Test
    void writesRequireMinInsyncReplicas() throws Exception {
        startThreeNodes();
        // A follower is killed. A new leader might not know the high watermark, and would refuse ListOffsets (KIP-207).
        cluster.create(new NewTopic("strict", Map.of(0, List.of(1, 2, 3))).configs(Map.of("min.insync.replicas", "3")));
        write("strict", 1, Map.of());
        cluster.node(3).kill().join();
        cluster.awaitSettled();

        assertThatThrownBy(() -> write("strict", 2, Map.of("retries", 0)))
                .hasCauseInstanceOf(NotEnoughReplicasException.class);
        write("strict", 3, Map.of("acks", "1"));

        // Below the minimum, the high watermark does not advance (KIP-966).
        new StoredRecords(cluster).requireValues("strict", List.of(1L));
        cluster.start();
        write("strict", 4, Map.of());
        new StoredRecords(cluster).requireValues("strict", List.of(1L, 3L, 4L));
    }

    @Test
    void lastLeaderWithAnEmptyDiskDoesNotEraseTheOtherReplica() throws Exception {
        cluster.add(1, Product.SPLASHDAM, Roles.BOTH)
                .add(2, Product.SPLASHDAM, Roles.BROKER)
                .start();
        cluster.create(new NewTopic("pair", Map.of(0, List.of(2, 3))).configs(Map.of("min.insync.replicas", "1")));
        cluster.create(new NewTopic("alone", Map.of(0, List.of(2))));
        write("pair", 1, Map.of());
        for (int id : List.of(3, 2)) {
            cluster.node(id).kill().join();
            cluster.awaitSettled();
        }

        cluster.node(2).reinstall(Product.SPLASHDAM);
        for (int id : List.of(2, 3)) {
            cluster.node(id).launch();
            cluster.node(id).awaitReady();
        }

        assertThat(cluster.partitions("alone").get(0).leaderId).contains(2);
        assertThat(cluster.partitions("pair").get(0).leaderId).isEmpty();
        cluster.admin().electLeaders(ElectionType.UNCLEAN, null).all().get();
        cluster.awaitSettled();
        Eventually.get(
                "the new disk leads",
                () -> cluster.admin().electLeaders(ElectionType.PREFERRED, null).all());
        cluster.node(3).stop();
        new StoredRecords(cluster).requireValues("pair", List.of(1L));
    }

    @Test
    void replicasAreSpreadOverRacks() throws Exception {
        cluster.add(2, Product.SPLASHDAM, Roles.BOTH, "broker.rack=east")
                .add(1, Product.SPLASHDAM, Roles.BOTH, "broker.rack=west")
                .start();

        cluster.create(new NewTopic("spread", 12, (short) 2));

        assertThat(cluster.partitions("spread")).hasSize(12).allMatch(partition -> partition.replicaIds.contains(3));
        assertThat(cluster.node(1).metadata().brokersById().get(3).rack()).isEqualTo("west");
        assertThat(output("cluster")).contains("east", "west");
    }

    @Test
    void brokerIsRemovedAfterItsReplicasHaveMoved() throws Exception {
        startThreeNodes();
        cluster.add(1, Product.SPLASHDAM, Roles.BROKER).start();
        TopicPartition moved = new TopicPartition("moved", 0);
        cluster.create(new NewTopic("moved", Map.of(0, List.of(4, 1))));
        write("moved", 1, Map.of());

        cluster.admin()
                .alterPartitionReassignments(Map.of(moved, Optional.of(new NewPartitionReassignment(List.of(2, 3)))))
                .all()
                .get();
        awaitRemoved(4, moved);
        awaitRemoved(1, moved);
        cluster.node(4).stop();
        cluster.admin().unregisterBroker(4).all().get();

        assertThat(cluster.admin().listPartitionReassignments().reassignments().get())
                .isEmpty();
        new StoredRecords(cluster).requireValues("moved", List.of(1L));
        Eventually.holds(
                "broker 4 is gone",
                () -> assertThat(output("cluster"))
                        .doesNotContain(cluster.node(4).address()));
    }

    private void awaitRemoved(int broker, TopicPartition partition) {
        Eventually.holds(
                partition + " is removed",
                () -> assertThat(cluster.node(broker).directoryOf(partition)).doesNotExist());
    }
}
