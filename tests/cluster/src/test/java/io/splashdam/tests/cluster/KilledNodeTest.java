package io.splashdam.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three processes share a pipeline that reads a file, repartitions its lines and adds them up exactly once. This is the
 * short form of {@link ApplicationFailoverIT} for every build.
 */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows runs no cluster.")
class KilledNodeTest {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @Test
    void sumsStayExactWhenALeaderIsKilledWhileInputArrives() throws Exception {
        System.out.println("logs in " + directory);
        Path input = Files.createFile(directory.resolve("input"));
        try (ProcessCluster cluster = new ProcessCluster(directory)) {
            cluster.add(3, Product.SPLASHDAM, NodeProcess.Roles.BOTH);
            for (NodeProcess node : cluster.brokers()) {
                node.runAt("127.0.0.1", broker -> SumPrograms.nodeCommand(node, cluster.quorum(), "", input, "packed"));
            }
            cluster.start();
            CheckedSums sums = new CheckedSums(cluster, input, 1, SumPrograms.EMBEDDED);
            try {
                sums.start();
                sums.awaitProgress(() -> requireAlive(cluster));
                cluster.brokers().forEach(NodeState::awaitAnyStored);

                leaderOfAChangelog(cluster).kill().join();

                sums.awaitProgress(() -> requireAlive(cluster));
                sums.stopAndVerify();
                requireAlive(cluster);
            } finally {
                sums.close();
            }
        }
    }

    /** Waits until any node may fail, and then chooses the node. */
    private static NodeProcess leaderOfAChangelog(ProcessCluster cluster) throws Exception {
        cluster.awaitSettled();
        cluster.awaitQuorum();
        assertThat(cluster.partitions()).allMatch(partition -> partition.replicaIds.size() == 3);
        assertThat(cluster.partitions("embedded-totals-repartition")).hasSize(3);
        return cluster.node(
                cluster.partitions("embedded-totals-changelog").get(0).leaderId.orElseThrow());
    }

    private static void requireAlive(ProcessCluster cluster) {
        cluster.brokers().stream().filter(NodeProcess::isUp).forEach(NodeProcess::requireAlive);
    }
}
