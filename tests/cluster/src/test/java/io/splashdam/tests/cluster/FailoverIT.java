package io.splashdam.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Nodes of a cluster of three fail under load. */
class FailoverIT extends ClusterFixture {
    @BeforeEach
    void start() throws Exception {
        startThreeNodes();
        startLoad();
    }

    @Test
    void anyNodeCanBeKilledOrPaused() throws Exception {
        new FaultRounds(cluster, load, SEED).run(ROUNDS);

        load.stopAndVerify();
    }

    @Test
    void allNodesCanBeKilledAtOnce() throws Exception {
        for (int round = 0; round < Math.max(1, ROUNDS / 4); round++) {
            cluster.killAll();
            cluster.start();
            load.awaitProgress();
        }

        load.stopAndVerify();
    }

    @Test
    void eachNodeCanReturnWithAnEmptyDisk() throws Exception {
        for (NodeProcess node : cluster.brokers()) {
            node.kill().join();
            node.reinstall(Product.SPLASHDAM);
            load.awaitProgress();
            cluster.start();
            cluster.awaitQuorum();
        }

        load.stopAndVerify();
    }

    @Test
    void nodesCanBeRestartedOneAtATime() throws Exception {
        for (NodeProcess node : cluster.brokers()) {
            load.takeLongestGapMs();
            node.stop();
            assertThat(cluster.partitions())
                    .as("a controlled shutdown moves the leaders first")
                    .noneMatch(partition -> partition.leaderId.orElseThrow() == node.id());
            load.awaitProgress();
            System.out.printf("SIGTERM to %s: gap %d ms%n", node, load.takeLongestGapMs());
            cluster.start();
            cluster.awaitQuorum();
        }

        load.stopAndVerify();
    }
}
