package io.splashdam.console.snapshot;

import io.splashdam.broker.cluster.BrokerImage;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.console.report.NodeReport;
import io.splashdam.console.report.NodeState;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * Describes the cluster at one moment. It lacks what only a node without a report knows. The maps are sorted.
 *
 * @param connectors by their {@link ConnectorState#id}
 */
public record Snapshot(
        long timeMs,
        ClusterImage image,
        List<NodeState> nodes,
        Map<String, TopicState> topics,
        Map<String, GroupState> groups,
        List<NodeReport.OpenTransaction> transactions,
        List<Producer> producers,
        Map<String, ApplicationState> applications,
        Map<String, ConnectorState> connectors,
        double produceP99Ms) {
    /** Holds the rate at which the producers with one client id write to a topic. */
    public record Producer(String clientId, String topic, double rate) {}

    /** Returns true if every node that runs has reported everything. */
    public boolean isComplete() {
        return haveAllReported(report -> report.omitted() == 0);
    }

    /** Returns true if every node that runs has sent a report that meets a condition. */
    public boolean haveAllReported(Predicate<NodeReport> condition) {
        return nodes.stream().allMatch(node -> {
            BrokerImage broker = image.broker(node.id());
            return node.report() != null ? condition.test(node.report()) : broker != null && broker.isFenced();
        });
    }

    /** Returns true if the group has the offsets of a running application or sink. */
    public boolean isOfPipeline(String group) {
        return applications.containsKey(group)
                || connectors.values().stream()
                        .anyMatch(each -> each.report().group().equals(group));
    }

    /** Returns the fraction of the fullest disk that is used. */
    public double diskUsage() {
        return nodes.stream()
                .map(NodeState::report)
                .filter(Objects::nonNull)
                .map(NodeReport::disk)
                .filter(disk -> disk.totalBytes() > 0)
                .mapToDouble(disk -> 1 - (double) disk.usableBytes() / disk.totalBytes())
                .max()
                .orElse(Double.NaN);
    }
}
