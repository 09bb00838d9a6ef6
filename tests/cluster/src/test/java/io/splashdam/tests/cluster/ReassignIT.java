package io.splashdam.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.app.Main;
import io.splashdam.tests.cluster.NodeProcess.Roles;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs {@code reassign} and {@code elect-leaders} against clusters of processes. */
class ReassignIT extends ClusterFixture {
    @Test
    void replicasAreAddedBalancedAndMovedAway() throws Exception {
        startThreeNodes();
        cluster.create(new NewTopic("orders", 8, (short) 1));
        write("orders", 1, Map.of());
        assertThat(output("cluster")).contains("reassign --replication-factor 3");

        output("reassign --replication-factor 3");
        cluster.add(1, Product.SPLASHDAM, Roles.BROKER).start();
        assertThat(output("cluster")).contains("reassign --balance");
        Path rollback = directory.resolve("rollback.json");
        output("reassign --balance --rollback-file " + rollback);
        Eventually.holds(
                "the cluster is balanced", () -> assertThat(output("cluster")).contains("leaders +0%, replicas +0%"));
        assertThat(output("reassign --balance --replication-factor 2")).contains("no replica has to move");
        assertThat(run("reassign --verify --plan " + rollback).exitCode()).isEqualTo(1);
        output("reassign --execute --plan " + rollback);

        assertThat(run("cluster --unregister 3").err()).contains("--away-from 3");
        output("reassign --away-from 3");
        Eventually.holds(
                "it is empty",
                () -> assertThat(run("cluster --unregister 3").err()).contains("is running"));
        cluster.node(3).stop();
        cluster.awaitSettled();
        assertThat(run("reassign --broker-list 1,2,3").err()).contains("broker 3 is fenced");
        assertThat(output("cluster --unregister 3")).contains("voter 3", "broker 3");

        Eventually.holds("node 3 is gone", () -> assertThat(output("cluster")).contains("2 voters"));
        output("reassign --replication-factor 2 --topic orders");
        cluster.awaitSettled();
        assertThat(cluster.partitions()).allMatch(partition -> partition.replicaIds.size() == 2);
        new StoredRecords(cluster).requireValues("orders", List.of(1L));
    }

    @Test
    void commandAndReassignmentSurviveTheController() throws Exception {
        startThreeNodes();
        startLoad();
        cluster.add(1, Product.SPLASHDAM, Roles.BROKER).start();
        createLargeTopic("large", List.of(1, 2, 3));
        NodeProcess controller = cluster.awaitQuorum();
        var command =
                CompletableFuture.supplyAsync(() -> output("reassign --throttle 10kb --away-from " + controller.id()));
        Eventually.holds(
                "the copy has begun",
                () -> assertThat(output("reassign --list")).containsPattern("large.*running"));

        controller.kill().join();
        load.awaitProgress();

        assertThat(command).isNotDone();
        Eventually.holds("the command ends", () -> {
            output("reassign --throttle 100mb");
            assertThat(command).succeedsWithin(Duration.ofSeconds(20));
        });
        awaitNoThrottle();
        assertThat(cluster.partitions()).noneMatch(partition -> partition.replicaIds.contains(controller.id()));
        load.stopAndVerify();
    }

    @ParameterizedTest
    @EnumSource(names = {"SPLASHDAM", "KAFKA"})
    void overlappingRunsKeepEachOthersThrottles(Product product) throws Exception {
        cluster.add(1, product, Roles.BOTH).add(1, product, Roles.BROKER).start();
        createLargeTopic("first", List.of(1));
        createLargeTopic("second", List.of(1));
        stopWhileWaiting("reassign --topic first --to 2 --throttle 10kb");
        String second = "reassign --topic second --replication-factor 2 --throttle 10kb --no-wait";
        assertThat(run(second).exitCode()).isEqualTo(5);
        output(second + " --additional");
        assertThat(run("reassign --verify").exitCode()).isEqualTo(5);
        assertThat(output("cluster")).contains("0 under-replicated", "2 moving");

        assertThat(output("reassign --cancel --topic second")).contains("1 partition cancelled");

        Eventually.holds(
                "one throttle is removed",
                () -> assertThat(output("topics --describe --topic second")).doesNotContain("throttled"));
        assertThat(output("topics --describe --topic first")).contains("follower.replication.throttled.replicas=0:2");
        assertThat(output("configs --describe --broker 2")).contains("10240");
        assertThat(output("reassign --topic first --to 2 --throttle 100mb")).contains("1 partition complete");
        awaitNoThrottle();
    }

    @Test
    void leadersAreElectedOnRequest() throws Exception {
        cluster.add(1, Product.SPLASHDAM, Roles.BOTH)
                .add(2, Product.SPLASHDAM, Roles.BROKER)
                .start();
        cluster.create(new NewTopic("pair", Map.of(0, List.of(2, 3))).configs(Map.of("min.insync.replicas", "1")));
        cluster.node(2).stop();
        cluster.awaitSettled();
        assertThat(run("elect-leaders").exitCode()).isEqualTo(1);
        cluster.start();
        assertThat(output("elect-leaders --dry-run")).containsPattern("pair +0 +3 +2 +planned");
        assertThat(output("elect-leaders")).containsPattern("pair +0 +3 +2 +elected");

        cluster.node(3).stop();
        cluster.node(2).stop();
        cluster.node(3).launch();
        cluster.node(3).awaitReady();

        assertThat(run("cluster").out()).contains("--election-type unclean");
        assertThat(run("reassign --away-from 2").err()).contains("has no leader");
        assertThat(output("elect-leaders --election-type unclean --topic pair --partition 0"))
                .containsPattern("pair +0 +- +3 +elected");
    }

    @Test
    void onlyBrokersAboveTheThresholdGetTheirLeadershipsBack() throws Exception {
        cluster.add(
                        3,
                        Product.SPLASHDAM,
                        Roles.BOTH,
                        "leader.imbalance.check.interval.seconds=1",
                        "leader.imbalance.per.broker.percentage=50")
                .start();
        cluster.create(new NewTopic("t", Map.of(0, List.of(1, 2), 1, List.of(2, 1), 2, List.of(1, 3))));

        // Broker 2 then leads one of the two partitions that prefer it, and broker 3 leads none of one.
        cluster.admin()
                .alterPartitionReassignments(Map.of(
                        new TopicPartition("t", 0),
                        Optional.of(new NewPartitionReassignment(List.of(2, 1))),
                        new TopicPartition("t", 2),
                        Optional.of(new NewPartitionReassignment(List.of(3, 1)))))
                .all()
                .get();

        Eventually.holds(
                "broker 3 leads",
                () -> assertThat(cluster.partitions())
                        .extracting(partition -> partition.leaderId.orElse(-1))
                        .containsExactly(1, 2, 3));
    }

    /** Runs the command in a process of its own, and sends it a signal after the first line of progress. */
    private void stopWhileWaiting(String line) throws Exception {
        List<String> command = Product.java("128m", System.getProperty("java.class.path"));
        command.addAll(List.of((Main.class.getName() + " " + line + " -b " + cluster.bootstrap()).split(" ")));
        Path log = directory.resolve("command.log");
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            Eventually.holds(
                    "the command waits", () -> assertThat(log).content().contains("left to copy"));
        } finally {
            process.destroy();
        }
        assertThat(process.waitFor()).isEqualTo(1);
        assertThat(log).content().contains("the cluster continues");
    }
}
