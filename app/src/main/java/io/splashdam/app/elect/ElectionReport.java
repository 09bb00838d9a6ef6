package io.splashdam.app.elect;

import io.splashdam.console.replicas.PartitionState;
import io.splashdam.shell.Table;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The result of an election. {@code -o json} prints exactly these fields. */
record ElectionReport(boolean executed, List<PartitionRow> partitions, List<BrokerRow> brokers) {
    private static final int MAX_PARTITION_ROWS = 20;

    /** A partition that needed an election. A leader of -1 means none. */
    record PartitionRow(
            String topic,
            int partition,
            int previousLeader,
            int leader,
            @Nullable String error) {
        static PartitionRow of(PartitionState before, int leader, @Nullable String error) {
            return new PartitionRow(before.topic(), before.partition(), before.leader(), leader, error);
        }
    }

    /** The number of selected partitions that a broker leads. */
    record BrokerRow(int id, long leadersBefore, long leadersAfter) {}

    static ElectionReport of(
            boolean executed, List<Integer> brokers, Collection<PartitionState> before, List<PartitionRow> rows) {
        List<BrokerRow> counts = new ArrayList<>();
        for (int id : brokers) {
            long led = before.stream().filter(state -> state.leader() == id).count();
            long lost = rows.stream().filter(row -> row.previousLeader() == id).count();
            long won = rows.stream().filter(row -> row.leader() == id).count();
            counts.add(new BrokerRow(id, led, led - lost + won));
        }
        return new ElectionReport(executed, rows, counts);
    }

    List<String> failed() {
        return partitions.stream()
                .filter(row -> row.error() != null)
                .map(row -> row.topic() + "-" + row.partition())
                .toList();
    }

    void print(PrintStream out) {
        if (partitions.isEmpty()) {
            out.println("no partition needs an election");
            return;
        }
        var changes = new Table("TOPIC", "PARTITION", "BEFORE", "AFTER", "RESULT");
        partitions.stream()
                .sorted(Comparator.comparing(row -> row.error() == null))
                .forEach(row -> changes.row(
                        row.topic(),
                        row.partition(),
                        text(row.previousLeader()),
                        text(row.leader()),
                        Objects.requireNonNullElse(row.error(), executed ? "elected" : "planned")));
        changes.print(out, MAX_PARTITION_ROWS);
        out.println();
        var counts = new Table("BROKER", "LEADERS-BEFORE", "LEADERS-AFTER");
        brokers.forEach(row -> counts.row(row.id(), row.leadersBefore(), row.leadersAfter()));
        counts.print(out);
    }

    private static String text(int leader) {
        return leader < 0 ? "" : String.valueOf(leader);
    }
}
