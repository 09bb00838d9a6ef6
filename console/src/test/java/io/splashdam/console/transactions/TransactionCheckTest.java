package io.splashdam.console.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.console.report.NodeReport.OpenTransaction;
import io.splashdam.console.report.NodeReport.Replica;
import io.splashdam.console.snapshot.Snapshot;
import io.splashdam.console.snapshot.TopicState;
import io.splashdam.console.watch.Finding;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TransactionCheckTest {
    private static final long HIGH_WATERMARK = 1_000_000_000;
    private static final ClusterImage IMAGE =
            ClusterImage.empty("c", 1).withTopic(new TopicImage(new UUID(1, 1), "orders", 1, Map.of(), 0));

    private final TransactionCheck check = new TransactionCheck();

    @ParameterizedTest
    @CsvSource({"100, 10000", "20000, 60000", "180000, 900000"})
    void anApplicationThatCommitsRegularlyIsNeverReported(long intervalMs, int timeoutMs) {
        for (long nowMs = 0; nowMs < 86_400_000; nowMs += 9_973) {
            long startMs = nowMs - nowMs % intervalMs;
            assertThat(kinds(nowMs, startMs, open(startMs, timeoutMs))).isEmpty();
        }
    }

    @Test
    void anOldTransactionIsReportedOnlyIfItHoldsRecordsBack() {
        assertThat(kinds(30_000, HIGH_WATERMARK, open(0, 60_000))).isEmpty();
        assertThat(kinds(30_000, 5, open(0, 60_000))).containsExactly("transaction.overdue");
        assertThat(kinds(300_000, 5, open(0, 3_600_000))).containsExactly("transaction.overdue");
    }

    @Test
    void aStallThatNoTransactionExplainsIsHanging() {
        assertThat(kinds(0, 5)).isEmpty();
        assertThat(kinds(60_000, 5)).containsExactly("transaction.hanging");
        assertThat(kinds(70_000, 5, open(69_000, 60_000))).containsExactly("transaction.hanging");
        assertThat(kinds(80_000, 6)).isEmpty();
    }

    private static OpenTransaction open(long startMs, int timeoutMs) {
        return new OpenTransaction(
                "import", 1, 7, (short) 0, "Ongoing", startMs, timeoutMs, List.of(new TopicPartition("orders", 0)));
    }

    private List<String> kinds(long nowMs, long lastStableOffset, OpenTransaction... open) {
        var leader = new Replica("orders", 0, true, 0, lastStableOffset, HIGH_WATERMARK, HIGH_WATERMARK, 0, 0, "");
        var topics = Map.of("orders", new TopicState(IMAGE.topic("orders"), Map.of(0, leader), 0));
        var snapshot = new Snapshot(
                nowMs, IMAGE, List.of(), topics, Map.of(), List.of(open), List.of(), Map.of(), Map.of(), 0);
        return check.findings(snapshot).stream().map(Finding::kind).toList();
    }
}
