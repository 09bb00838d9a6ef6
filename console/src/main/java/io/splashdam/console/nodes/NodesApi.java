package io.splashdam.console.nodes;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.splashdam.broker.cluster.BrokerImage;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.PartitionImage;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.log.disk.DiskSpace;
import io.splashdam.console.http.Call;
import io.splashdam.console.http.Listing;
import io.splashdam.console.http.Permission;
import io.splashdam.console.http.Routes;
import io.splashdam.console.report.NodeReport;
import io.splashdam.console.report.NodeReport.Replica;
import io.splashdam.console.report.NodeState;
import io.splashdam.console.snapshot.Snapshot;
import io.splashdam.console.watch.Finding;
import io.splashdam.console.watch.Monitor;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Serves the brokers, the partitions in trouble, and the progress of reassignments. Thread-safe. */
public record NodesApi(Monitor monitor, Supplier<BrokerConfig> config) {
    /** {@code bytes} and {@code disk} are null if the node has not reported. */
    record Row(
            int id,
            String state,
            boolean isController,
            @Nullable String rack,
            List<String> addresses,
            int leaders,
            int replicas,
            @Nullable Long bytes,
            @Nullable DiskSpace disk) {}

    record TroubleRow(@JsonUnwrapped Trouble trouble, String label) {}

    record Nodes(
            String clusterId,
            int self,
            boolean isCluster,
            List<Row> nodes,
            List<Finding> findings,
            Listing<TroubleRow> troubles,
            Copies copies) {}

    /** Adds the routes. */
    public void addTo(Routes routes) {
        routes.get("nodes", this::nodes);
    }

    /** As with DescribeLogDirs, DESCRIBE on the cluster reveals the names of partitions. */
    private Nodes nodes(Call call) {
        call.user().require(Permission.CLUSTER);
        Snapshot snapshot = monitor.snapshot();
        ClusterImage image = snapshot.image();
        return new Nodes(
                image.clusterId(),
                image.nodeId(),
                image.isCluster(),
                snapshot.nodes().stream().map(node -> row(image, node)).toList(),
                monitor.findings().stream()
                        .filter(each -> each.subject().link().equals(NodeCheck.CLUSTER.link()))
                        .toList(),
                Listing.of(call, Trouble.allOf(snapshot, config.get()).stream(), Trouble::name, Map.of())
                        .map(each -> new TroubleRow(each, each.kind().label)),
                Copies.of(snapshot));
    }

    private static Row row(ClusterImage image, NodeState node) {
        int leaders = 0;
        int replicas = 0;
        for (TopicImage topic : image.topics()) {
            for (int number = 0; number < topic.partitions(); number++) {
                PartitionImage partition = image.partition(topic, number);
                leaders += partition.leader() == node.id() ? 1 : 0;
                replicas += partition.replicas().contains(node.id()) ? 1 : 0;
            }
        }
        BrokerImage broker = image.broker(node.id());
        NodeReport report = node.report();
        return new Row(
                node.id(),
                state(broker, report),
                report != null && report.isController(),
                broker == null ? null : broker.rack(),
                broker == null ? List.of() : addresses(broker),
                leaders,
                replicas,
                report == null
                        ? null
                        : report.replicas().stream().mapToLong(Replica::bytes).sum(),
                report == null ? null : report.disk());
    }

    private static List<String> addresses(BrokerImage broker) {
        return broker.listeners().values().stream()
                .map(at -> at.host() + ":" + at.port())
                .sorted()
                .toList();
    }

    private static String state(@Nullable BrokerImage broker, @Nullable NodeReport report) {
        if (broker != null && !broker.isActive()) {
            return broker.isFenced() ? "Down" : "Stopping";
        }
        return report == null ? "No report" : report.problems().isEmpty() ? "Running" : "Impaired";
    }
}
