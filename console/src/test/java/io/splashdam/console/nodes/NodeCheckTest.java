package io.splashdam.console.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.cluster.BrokerImage;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.Membership;
import io.splashdam.broker.cluster.PartitionImage;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.log.disk.DiskSpace;
import io.splashdam.console.replicas.ThrottledReplicas;
import io.splashdam.console.report.NodeReport;
import io.splashdam.console.report.NodeReport.Replica;
import io.splashdam.console.report.NodeState;
import io.splashdam.console.snapshot.Observer;
import io.splashdam.console.snapshot.Snapshot;
import io.splashdam.console.watch.Finding;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class NodeCheckTest {
    private static final BrokerConfig CONFIG = BrokerConfig.of(Map.of("min.insync.replicas", "2"));

    private List<Integer> isr = List.of(1, 2, 3);
    private List<Integer> adding = List.of();
    private Map<String, String> settings = Map.of();
    private int damagedNode;
    private int fencedNode;
    private long freePercent = 50;
    private long replicaBytes;

    @Test
    void aThrottledMoveIsNormalButItsThrottleMustEndWithIt() {
        assertThat(kinds()).isEmpty();
        settings = Map.of(ThrottledReplicas.FOLLOWERS, "0:3");
        assertThat(kinds()).containsExactly("replicas.throttled");
        isr = List.of(1, 2);
        adding = List.of(3);
        assertThat(kinds()).isEmpty();
    }

    @Test
    void aPartitionGetsWorseWithEachReplicaThatItLoses() {
        fencedNode = 3;
        isr = List.of(1, 2);
        assertThat(kinds()).containsExactly("node.down", "partitions.under_replicated");
        isr = List.of(1);
        assertThat(kinds()).containsExactly("node.down", "partitions.under_min_isr");
        isr = List.of();
        assertThat(kinds()).containsExactly("node.down", "partitions.offline");
    }

    @Test
    void damageIsRepairedOnlyIfAnotherReplicaLeads() {
        damagedNode = 1;
        assertThat(kinds()).containsExactly("partitions.damaged");
        damagedNode = 2;
        assertThat(kinds()).containsExactly("partitions.repairing");
    }

    @Test
    void aNearlyFullDiskIsReported() {
        freePercent = 10;
        assertThat(kinds()).containsOnly("node.disk");
    }

    @Test
    void keptInputIsReportedWhenItExceedsTheFreeSpace() {
        freePercent = 45;
        replicaBytes = 46;
        assertThat(kinds()).isEmpty();
        settings = Map.of("retention.ms", "-1");
        assertThat(kinds()).containsOnly("node.kept");
        replicaBytes = 45;
        assertThat(kinds()).isEmpty();
    }

    private List<String> kinds() {
        int leader = isr.isEmpty() ? -1 : isr.get(0);
        var partition =
                new PartitionImage(List.of(1, 2, 3), isr, leader, 0, 0, List.of(), List.of(), List.of(), adding, false);
        Map<Integer, BrokerImage> brokers = new HashMap<>();
        List<NodeState> nodes = new ArrayList<>();
        for (int id : partition.replicas()) {
            brokers.put(id, new BrokerImage(id, 0, Map.of(), null, id == fencedNode, false));
            var replica =
                    new Replica("orders", 0, id == leader, 0, 0, 0, 0, 0, replicaBytes, id == damagedNode ? "wrong CRC" : "");
            nodes.add(new NodeState(id, id == fencedNode ? null : report(replica), ""));
        }
        var topic = new TopicImage(new UUID(1, 1), "orders", settings, List.of(partition));
        var image = ClusterImage.ofCluster(
                "c",
                1,
                new Membership(0, brokers, 3),
                List.of(topic),
                Map.of(),
                Map.of(),
                ClusterImage.empty("c", 1).features());
        Snapshot snapshot = new Observer(positions -> Map.of()).observe(0, image, nodes);
        return new NodeCheck(() -> CONFIG)
                .findings(snapshot).stream().map(Finding::kind).toList();
    }

    private NodeReport report(Replica replica) {
        return new NodeReport(
                0,
                List.of(),
                false,
                new DiskSpace(100, freePercent),
                List.of(),
                List.of(replica),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                0,
                0);
    }
}
