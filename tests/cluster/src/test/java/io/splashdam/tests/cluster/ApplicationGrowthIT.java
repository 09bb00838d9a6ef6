package io.splashdam.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A pipeline keeps its state while its single node grows into a cluster, and outlives that node. */
class ApplicationGrowthIT extends ClusterFixture {
    private Path input;
    private CheckedSums sums;

    @AfterEach
    void closeSums() throws InterruptedException {
        if (sums != null) {
            sums.close();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void thePipelineOutlivesItsFirstNode(boolean isKilled) throws Exception {
        input = Files.createFile(directory.resolve("input"));
        NodeProcess first =
                cluster.add(1, Product.SPLASHDAM, NodeProcess.Roles.BOTH).node(1);
        start(first, "", "");
        sums = new CheckedSums(cluster, input, SEED, SumPrograms.EMBEDDED);
        sums.start();
        NodeState.awaitStored(first);
        sums.awaitProgress(first::requireAlive);
        if (isKilled) {
            first.kill().join();
        } else {
            first.stop();
        }

        start(first, cluster.quorum(), "");
        sums.awaitProgress(first::requireAlive);
        for (int id = 2; id <= 3; id++) {
            start(
                    cluster.add(1, Product.SPLASHDAM, NodeProcess.Roles.BOTH).node(id),
                    id + "@" + cluster.node(id).controllerAddress(),
                    first.address());
        }
        replicateEverything();
        cluster.brokers().forEach(NodeState::awaitStored);
        List<String> firstCopies = NodeState.rebuilds(List.of(cluster.node(2), cluster.node(3)));
        first.kill().join();

        System.out.println(
                "ms until another node has taken over: " + sums.awaitProgress(cluster.node(2)::requireAlive));
        sums.stopAndVerify();
        assertThat(NodeState.rebuilds(cluster.brokers())).isEqualTo(firstCopies);
    }

    private void start(NodeProcess node, String quorum, String join) throws Exception {
        node.runAt("127.0.0.1", broker -> SumPrograms.nodeCommand(node, quorum, join, input));
        cluster.start();
    }

    private void replicateEverything() throws Exception {
        Map<TopicPartition, Optional<NewPartitionReassignment>> moves = new HashMap<>();
        cluster.partitions()
                .forEach(each ->
                        moves.put(each.topicPartition, Optional.of(new NewPartitionReassignment(List.of(1, 2, 3)))));
        cluster.admin().alterPartitionReassignments(moves).all().get();
        Eventually.holds(
                "three replicas are in sync",
                () -> assertThat(cluster.partitions()).allMatch(each -> each.inSyncReplicaIds.size() == 3));
        cluster.awaitQuorum();
    }
}
