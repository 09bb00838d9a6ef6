package io.splashdam.app.cluster;

import io.splashdam.app.cluster.ClusterStatus.BrokerRow;
import io.splashdam.console.replicas.PartitionState;
import io.splashdam.shell.Table;
import io.splashdam.shell.Words;
import java.io.PrintStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Prints the state of a cluster as a summary, up to three tables, and advice. */
final class ClusterTables {
    /** Keeps the output on one screen. */
    private static final int MAX_PARTITION_ROWS = 10;

    private final PrintStream out;

    ClusterTables(PrintStream out) {
        this.out = out;
    }

    void print(ClusterStatus status) {
        out.println(
                "cluster     " + status.clusterId() + (status.problems().isEmpty() ? ", healthy" : ", not healthy"));
        out.println("controller  " + controller(status.quorum()));
        out.printf(
                "partitions  %d, %d under-replicated, %d offline%s%n",
                status.partitionCount(),
                status.underReplicated().size(),
                status.offline().size(),
                status.reassignments().isEmpty()
                        ? ""
                        : ", " + status.reassignments().size() + " moving");
        if (status.brokers().size() > 1) {
            Skew skew = status.skew();
            out.printf(
                    "skew        leaders +%d%%, replicas +%d%%, bytes +%d%% (highest broker against the mean)%n",
                    skew.leadersPercent(), skew.replicasPercent(), skew.bytesPercent());
        }
        printBrokers(status.brokers());
        printQuorum(status.quorum());
        printPartitions(status);
        status.advice().forEach(advice -> out.printf("%n%s%n  -> %s%n", advice.finding(), advice.remedy()));
    }

    private static String controller(QuorumStatus quorum) {
        return switch (quorum.state()) {
            case QuorumStatus.AVAILABLE ->
                "node " + quorum.leader() + ", epoch " + quorum.epoch() + ", high watermark " + quorum.highWatermark();
            case QuorumStatus.UNAVAILABLE ->
                "none; leaders and topics cannot change until a majority of the voters is running";
            default -> "unknown; the cluster does not describe its quorum to this client";
        };
    }

    private void printBrokers(List<BrokerRow> brokers) {
        var table = new Table("BROKER", "ADDRESS", "RACK", "STATE", "LEADERS", "REPLICAS", "BYTES");
        brokers.forEach(b ->
                table.row(b.id(), b.address(), text(b.rack()), b.state(), b.leaders(), b.replicas(), text(b.bytes())));
        printTable(table);
    }

    private void printQuorum(QuorumStatus quorum) {
        var table = new Table("NODE", "QUORUM-ROLE", "LAG", "LAG-MS");
        quorum.members().forEach(m -> table.row(m.id(), m.role(), text(m.lag()), text(m.lagMs())));
        printTable(table);
    }

    private void printPartitions(ClusterStatus status) {
        Map<PartitionState, String> states = new LinkedHashMap<>();
        status.offline().forEach(p -> states.put(p, "offline"));
        status.underMinInSync().forEach(p -> states.put(p, "under-min-isr"));
        status.underReplicated().forEach(p -> states.putIfAbsent(p, "under-replicated"));
        var table = new Table("TOPIC", "PARTITION", "STATE", "LEADER", "REPLICAS", "IN-SYNC", "ELIGIBLE");
        for (var entry : states.entrySet().stream().limit(MAX_PARTITION_ROWS).toList()) {
            PartitionState p = entry.getKey();
            table.row(
                    p.topic(),
                    p.partition(),
                    entry.getValue(),
                    p.leader() < 0 ? "none" : p.leader(),
                    Words.ids(p.replicas()),
                    Words.ids(p.isr()),
                    Words.ids(p.elr()));
        }
        printTable(table);
        if (states.size() > MAX_PARTITION_ROWS) {
            out.println("and " + (states.size() - MAX_PARTITION_ROWS) + " more; -o json lists all");
        }
    }

    private void printTable(Table table) {
        if (!table.isEmpty()) {
            out.println();
            table.print(out);
        }
    }

    private static String text(@Nullable Object value) {
        return value == null ? "" : value.toString();
    }
}
