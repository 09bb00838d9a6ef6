package io.splashdam.app.verify;

import io.splashdam.shell.Table;
import io.splashdam.shell.Words;
import java.io.PrintStream;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The result of a round. {@code -o json} prints exactly these fields.
 *
 * @param offsets the number of offsets that the round has checked, summed over the partitions
 */
record Verdict(int partitions, int replicas, long offsets, List<Difference> differences, List<Unverified> unverified) {
    private static final int MAX_UNVERIFIED_ROWS = 10;

    /** The first difference in a partition. */
    record Difference(String topic, int partition, long offset, int broker, String reason) {
        String text() {
            return topic + "-" + partition + " differs at offset " + offset + ": " + reason;
        }
    }

    /** A replica that was not read to the end. {@code lag} is the number of remaining offsets, or null if the leader did not respond. */
    record Unverified(
            String topic,
            int partition,
            int broker,
            @Nullable Long lag,
            String reason) {}

    static Verdict of(Collection<PartitionCheck> checks) {
        return new Verdict(
                checks.size(),
                checks.stream()
                        .mapToInt(check -> check.state().replicas().size())
                        .sum(),
                checks.stream().mapToLong(PartitionCheck::checkedOffsets).sum(),
                checks.stream().flatMap(check -> check.difference().stream()).toList(),
                checks.stream().flatMap(check -> check.unverified().stream()).toList());
    }

    void print(PrintStream out) {
        differences.forEach(difference -> out.println(difference.text()));
        if (!unverified.isEmpty()) {
            var table = new Table("TOPIC", "PARTITION", "BROKER", "LAG", "NOT-VERIFIED-BECAUSE");
            unverified.forEach(row -> table.row(
                    row.topic(), row.partition(), row.broker(), Objects.toString(row.lag(), ""), row.reason()));
            table.print(out, MAX_UNVERIFIED_ROWS);
        }
        out.printf(
                "checked %s in %s with %s: %s%s%n",
                Words.count(offsets, "offset"),
                Words.count(partitions, "partition"),
                Words.count(replicas, "replica"),
                differences.isEmpty() ? "no difference" : Words.count(differences.size(), "difference"),
                unverified.isEmpty() ? "" : ", " + Words.count(unverified.size(), "replica") + " not verified");
    }
}
