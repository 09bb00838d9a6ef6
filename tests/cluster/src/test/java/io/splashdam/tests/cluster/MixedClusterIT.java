package io.splashdam.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.tests.cluster.NodeProcess.Roles;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Test;

/** Brokers of Apache Kafka and of Splashdam replicate the same partitions. */
class MixedClusterIT extends ClusterFixture {
    /** Each of the four brokers can become a coordinator. */
    private static final String[] FOUR_REPLICAS = {
        "offsets.topic.replication.factor=4", "transaction.state.log.replication.factor=4"
    };

    @Test
    void splashdamJoinsKafka() throws Exception {
        runRounds(Product.KAFKA, Product.SPLASHDAM);
    }

    @Test
    void kafkaJoinsSplashdam() throws Exception {
        runRounds(Product.SPLASHDAM, Product.KAFKA);
    }

    @Test
    void brokerJoinsWhenNoShareGroupHasADeadLetterTopic() throws Exception {
        String[] oneReplica = {
            "offsets.topic.replication.factor=1",
            "min.insync.replicas=1",
            "share.coordinator.state.topic.replication.factor=1",
            "share.coordinator.state.topic.min.isr=1",
            "share.coordinator.state.topic.num.partitions=1"
        };
        cluster.add(1, Product.KAFKA, Roles.BOTH, oneReplica).start();
        cluster.create(new NewTopic("jobs", 1, (short) 1));
        Admin admin = cluster.admin();
        var offsets = Map.of(new TopicPartition("jobs", 0), 0L);
        admin.alterShareGroupOffsets("workers", offsets).all().get();
        setDeadLetterTopic(AlterConfigOp.OpType.SET);
        NodeProcess added = cluster.add(1, Product.SPLASHDAM, Roles.BROKER).node(2);
        added.launch();
        Eventually.holds(added + " exits", () -> assertThat(added.isAlive()).isFalse());
        assertThat(added.log()).contains("group workers", "dead letter topics of share groups are not supported");

        setDeadLetterTopic(AlterConfigOp.OpType.DELETE);

        added.launch();
        added.awaitReady();
        cluster.awaitSettled();
    }

    private void setDeadLetterTopic(AlterConfigOp.OpType operation) throws Exception {
        var change = new AlterConfigOp(new ConfigEntry("errors.deadletterqueue.topic.name", "dlq.jobs"), operation);
        cluster.admin()
                .incrementalAlterConfigs(
                        Map.of(new ConfigResource(ConfigResource.Type.GROUP, "workers"), List.of(change)))
                .all()
                .get();
    }

    private void runRounds(Product quorum, Product joining) throws Exception {
        cluster.add(3, quorum, Roles.BOTH, FOUR_REPLICAS).start();
        cluster.add(1, joining, Roles.BROKER, FOUR_REPLICAS).start();
        startLoad();

        new FaultRounds(cluster, load, SEED).run(ROUNDS);

        load.stopAndVerify();
        assertThat(output("cluster")).contains(", healthy", "observer");
    }

    @Test
    void allBrokersAreReplacedAndBack() throws Exception {
        cluster.add(3, Product.KAFKA, Roles.BROKER)
                .add(1, Product.KAFKA, Roles.CONTROLLER)
                .start();
        assertThat(output("cluster")).contains(", healthy", "controller  node 4");
        startLoad();

        replaceBrokersBy(Product.SPLASHDAM);
        replaceBrokersBy(Product.KAFKA);

        load.stopAndVerify();
    }

    /** Follows the steps in docs/operating/cluster.md. */
    @Test
    void kafkaIsMigratedByReassignment() throws Exception {
        cluster.add(3, Product.KAFKA, Roles.BROKER)
                .add(1, Product.KAFKA, Roles.CONTROLLER)
                .start();
        startLoad();

        for (NodeProcess old : cluster.brokers()) {
            NodeProcess added = cluster.add(1, Product.SPLASHDAM, Roles.BROKER).node(old.id() + 4);
            added.launch();
            added.awaitReady();
            cluster.awaitSettled();
            output("reassign --throttle 10mb --away-from " + old.id());
            assertThat(output("verify-replicas")).contains("no difference");
            assertThat(run("state-changes").err()).contains("broker 3 serves no state-change log");
            old.stop();
            cluster.awaitSettled();
            output("cluster --unregister " + old.id());
            load.awaitProgress();
        }

        load.stopAndVerify();
        awaitNoThrottle();
        assertThat(output("cluster")).contains(", healthy");
    }

    /** Each new broker has the id and address of the old one, and copies its replicas from the others. */
    private void replaceBrokersBy(Product product) throws Exception {
        for (NodeProcess node : cluster.brokers()) {
            load.takeLongestGapMs();
            node.stop();
            load.awaitProgress();
            long stopGapMs = load.takeLongestGapMs();
            node.reinstall(product);
            cluster.start();
            Eventually.holds(node + " leads", () -> {
                cluster.admin().electLeaders(ElectionType.PREFERRED, null).all().get();
                assertThat(cluster.partitions())
                        .allMatch(partition -> partition.leaderId.equals(Optional.of(partition.replicaIds.get(0))));
            });
            cluster.awaitSettled();
            load.awaitProgress();
            System.out.printf(
                    "replaced by %s: gap %d ms at the stop, %d ms at the start%n",
                    node, stopGapMs, load.takeLongestGapMs());
        }
    }
}
