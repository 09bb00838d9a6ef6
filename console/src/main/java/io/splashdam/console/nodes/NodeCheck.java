package io.splashdam.console.nodes;

import io.splashdam.broker.cluster.BrokerImage;
import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.log.disk.DiskSpace;
import io.splashdam.console.http.Permission;
import io.splashdam.console.report.NodeReport;
import io.splashdam.console.report.NodeState;
import io.splashdam.console.snapshot.Snapshot;
import io.splashdam.console.snapshot.TopicState;
import io.splashdam.console.watch.Check;
import io.splashdam.console.watch.Finding;
import io.splashdam.console.watch.Subject;
import io.splashdam.console.watch.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Finds nodes that are down or have problems, full disks, partitions in trouble, and forgotten throttles. Pure. */
public record NodeCheck(Supplier<BrokerConfig> config) implements Check {
    static final Subject CLUSTER = new Subject("replicas", "nodes", Permission.CLUSTER);

    private static final int FULL_PERCENT = 90;

    /** Longer than an election, or a pause of a node. */
    private static final long PATIENCE_MS = 5_000;

    @Override
    public List<Finding> findings(Snapshot snapshot) {
        List<Finding> found = new ArrayList<>();
        snapshot.nodes().forEach(node -> check(node, snapshot.image().broker(node.id()), found));
        snapshot.nodes().forEach(node -> checkKeptTopics(node, snapshot, found));
        Trouble.allOf(snapshot, config.get()).stream()
                .collect(Collectors.groupingBy(Trouble::kind))
                .forEach((kind, troubles) -> found.add(finding(kind, troubles)));
        List<String> throttled = Copies.leftoverThrottles(snapshot.image());
        if (!throttled.isEmpty()) {
            String text = "The replication of " + Words.count(throttled.size(), "topic")
                    + " is still throttled, although no replicas are moving.";
            found.add(Finding.slow(CLUSTER, "replicas.throttled", text).withPatience(PATIENCE_MS));
        }
        return found;
    }

    private static void check(NodeState node, @Nullable BrokerImage registration, List<Finding> found) {
        Subject subject = Subject.ofNode(node.id());
        NodeReport report = node.report();
        if (report == null) {
            found.add(
                    registration != null && registration.isFenced()
                            ? Finding.bad(
                                    subject,
                                    "node.down",
                                    "The node is down. Start it; if it runs, its log says why it is fenced.")
                            : Finding.slow(subject, "node.silent", node.silence() + " Its figures are missing.")
                                    .withPatience(PATIENCE_MS));
            return;
        }
        if (!report.problems().isEmpty()) {
            found.add(
                    Finding.bad(subject, "node.problem", "It reports: " + String.join("; ", report.problems()) + "."));
        }
        DiskSpace disk = report.disk();
        long percent = disk.totalBytes() > 0 ? Math.round(100 - 100.0 * disk.usableBytes() / disk.totalBytes()) : 0;
        if (percent >= FULL_PERCENT) {
            found.add(Finding.slow(
                    subject,
                    "node.disk",
                    "Its disk is " + percent + "% full. Add space, or lower the retention of large topics."));
        }
    }

    /** Topics that only grow are reported when they have used half of the space that they can get. */
    private static void checkKeptTopics(NodeState node, Snapshot snapshot, List<Finding> found) {
        NodeReport report = node.report();
        if (report == null || report.disk().usableBytes() < 0) {
            return;
        }
        long keptBytes = 0;
        for (NodeReport.Replica replica : report.replicas()) {
            TopicState topic = snapshot.topics().get(replica.topic());
            keptBytes += topic != null && topic.keepsEverything() ? replica.bytes() : 0;
        }
        if (keptBytes > report.disk().usableBytes()) {
            found.add(Finding.slow(
                    Subject.ofNode(node.id()),
                    "node.kept",
                    "Topics that keep all records take " + Words.number((double) (keptBytes >> 20))
                            + " MiB, which is more than its disk has left. Add space, limit the input of pipelines with"
                            + " keep.input (keepInput in Java), or set retention.ms for other topics."));
        }
    }

    private static Finding finding(Trouble.Kind kind, List<Trouble> troubles) {
        long others = troubles.stream().map(Trouble::name).distinct().count() - 1;
        String text = kind.label + ": " + troubles.get(0).name()
                + (others == 0 ? "" : " and " + Words.count(others, "other partition")) + ". " + kind.remedy;
        String name = "partitions." + kind.name().toLowerCase(Locale.ROOT);
        return switch (kind) {
            case OFFLINE, DAMAGED, UNDER_MIN_ISR -> Finding.bad(CLUSTER, name, text);
            case REPAIRING, UNDER_REPLICATED ->
                Finding.slow(CLUSTER, name, text).withPatience(PATIENCE_MS);
        };
    }
}
