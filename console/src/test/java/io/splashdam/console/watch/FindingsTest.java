package io.splashdam.console.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.console.http.Permission;
import io.splashdam.console.snapshot.Step;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks on a simulated clock what is reported, and when. */
class FindingsTest {
    private final SimulatedShop shop = new SimulatedShop();

    @Test
    void namesASlowOperatorWithinFiveSecondsAndReportsItWithinTen() {
        assertThat(shop.watch(60)).isEmpty();
        long beginMs = shop.nowMs();
        shop.chargeMs = 20;

        shop.watch(4);
        assertThat(shop.monitor
                        .snapshot()
                        .applications()
                        .get("checkout")
                        .bottleneck()
                        .map(Step::name))
                .contains("charge");
        assertThat(shop.watch(5)).singleElement().satisfies(finding -> {
            assertThat(finding.text())
                    .isEqualTo(
                            "Processing time rose from 8 ms to 20 ms per record. Lag: 450 records (4 s), growing by 50/s.");
            assertThat(finding.sinceMs()).isBetween(beginMs, beginMs + 2_000);
        });

        shop.chargeMs = 2;
        assertThat(shop.watch(10)).isEmpty();
    }

    @Test
    void reportsLateRecordsWhileTheyAreTooMany() {
        shop.lateLoss = "Half are late";
        assertThat(shop.watch(10)).extracting(Finding::text).containsExactly("Half are late.");

        shop.lateLoss = "";
        assertThat(shop.watch(10)).isEmpty();
    }

    @Test
    void reportsResultsThatDifferFromAFreshRun() {
        shop.differences = List.of("The code has changed", "A file was edited.");
        assertThat(shop.watch(10)).singleElement().satisfies(finding -> {
            assertThat(finding.kind()).isEqualTo("results.differ");
            assertThat(finding.text())
                    .isEqualTo("A recalculation would give other results: The code has changed. A file was edited.");
        });

        shop.differences = List.of();
        assertThat(shop.watch(10)).isEmpty();
    }

    @Test
    void tellsMoreInputFromASlowerOperator() {
        shop.chargeMs = 2;
        shop.watch(60);
        shop.ordersPerSecond = 1_000;

        assertThat(shop.watch(9).get(0).text())
                .startsWith(
                        "Processing takes 2 ms per record, which allows 500 records/s. Before, only 100/s arrived.");
    }

    @ParameterizedTest
    @CsvSource({
        "4, 1, local, the stage has work for 4 threads",
        "4, 4, local, Set exchange=packed",
        "4, 4, packed, Add partitions",
        "1, 4, local, Add partitions"
    })
    void namesTheRemedyForASaturatedThread(int tasks, int threads, String exchange, String remedy) {
        shop.tasks = tasks;
        shop.threads = threads;
        shop.exchange = exchange;
        shop.chargeMs = 50;

        assertThat(shop.watch(20).get(0).text()).contains("A thread is saturated.", remedy);
    }

    @Test
    void reportsAnApplicationWithoutASingleSlowOperator() {
        shop.chargeMs = 50;
        shop.chargeShare = 0.3;
        assertThat(shop.watch(36).get(0).text())
                .startsWith("The application does not keep up. Its operators together keep 0.3 of 1 thread busy.");
    }

    @ParameterizedTest
    @CsvSource({"100, 1", "0, 0"})
    void reportsAnApplicationThatHasDisappearedIfRecordsWait(int ordersPerSecond, int findings) {
        shop.group = "checkout";
        shop.watch(60);
        shop.isReporting = false;
        shop.isConsuming = false;
        shop.groupState = "Empty";
        shop.ordersPerSecond = ordersPerSecond;
        assertThat(shop.watch(35))
                .hasSize(findings)
                .allMatch(each -> each.text().contains("has stopped or failed"));
    }

    @ParameterizedTest
    @CsvSource({"billing, Stable", "billing, Empty", "checkout, Empty"})
    void reportsRecordsThatWereDeletedBeforeTheyWereRead(String group, String state) {
        shop.group = group;
        shop.watch(900);
        shop.isConsuming = false;
        shop.groupState = state;
        shop.watch(40);
        shop.startOffset = 90_500;
        assertThat(shop.watch(10).get(0).text()).startsWith("500 offsets were deleted before");
    }

    @Test
    void measuresTheLagOfAStalledGroupInTime() {
        shop.watch(60);
        shop.isConsuming = false;
        shop.watch(600);
        shop.ordersPerSecond = 10;

        assertThat(shop.watch(601))
                .extracting(Finding::text)
                .containsExactly("Lag: 66,010 records (20 min 0 s), growing by 10/s.");
    }

    @Test
    void saysThatATransactionBlocksAGroup() {
        shop.watch(60);
        shop.isConsuming = false;
        shop.transactionOffset = shop.committed;
        assertThat(shop.watch(90).get(0).text()).startsWith("An open transaction blocks it");
    }

    @Test
    void theLagOfAGroupIsNotShownToAUserWhoMayNotSeeItsTopic() {
        shop.isConsuming = false;

        Finding lag = shop.watch(120).getFirst();

        assertThat(lag.isVisible(any -> true)).isTrue();
        assertThat(lag.isVisible(Permission.ofGroup("billing")::equals)).isFalse();
    }

    @Test
    void aResetIsNoGrowthOfTheLag() {
        shop.watch(60);
        shop.committed = 0;
        shop.watch(5);
        assertThat(shop.monitor.snapshot().groups().get("billing").growth()).isEqualTo(100);
    }

    @Test
    void ignoresATopicThatTheGroupNoLongerReads() {
        shop.isConsuming = false;
        shop.assignedTopics = Set.of("invoices");

        assertThat(shop.watch(300)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"60, 0", "900, 1"})
    void reportsAStoppedServiceButNotAFinishedJob(int activeSeconds, int findings) {
        shop.watch(activeSeconds);
        shop.isConsuming = false;
        shop.groupState = "Empty";

        assertThat(shop.watch(120)).hasSize(findings);
    }

    /** The day has a quiet night, bursts, pauses of the JVM, restarts of the consumer, and a clock that is corrected. */
    @Test
    @Tag("soak")
    void raisesNoAlarmInADay() {
        long seed = Long.getLong("seed", new Random().nextLong());
        Random random = new Random(seed);
        int burstAt = 0;
        for (int second = 0; second < 86_400; second++) {
            burstAt = second % 300 == 0 ? second + random.nextInt(200) : burstAt;
            int usual = (int) Math.max(0, 50 - 70 * Math.cos(2 * Math.PI * second / 86_400));
            shop.ordersPerSecond =
                    (int) (usual * random.nextDouble(0.7, 1.3)) + (second == burstAt ? random.nextInt(1_200) : 0);
            shop.chargeMs = second % 900 >= 898 ? 1_000 : random.nextDouble(3, 5);
            shop.isConsuming = second % 7_000 > 25;
            shop.groupState = shop.isConsuming ? "Stable" : "Empty";
            shop.clockShiftMs += second % 10_000 == 0 ? random.nextLong(-3_600_000, 3_600_000) : 0;
            // No tab, one tab and two tabs take turns.
            shop.tick(second / 1_800 % 3 > second % 2);

            if (!shop.monitor.findings().isEmpty()) {
                throw new AssertionError("At second " + second + ": " + shop.monitor.findings()
                        + "; repeat with mvn -pl console -am test -Dtest=FindingsTest -Dseed=" + seed);
            }
        }
    }

    @Test
    void historyKeepsAnHourWithinItsLimit() {
        History history = new History();
        Map<Series, Double> values = new LinkedHashMap<>();
        IntStream.range(0, 4_500).forEach(i -> values.put(Series.Metric.TOPIC_RATE.of("topic-" + i), i + 1.0));
        for (long nowMs = 0; nowMs <= 3_900_000; nowMs += nowMs < 3_700_000 ? 7_500 : 500) {
            history.add(nowMs, values);
        }

        assertThat(history.valueBytes()).isLessThan(6_500_000);
        assertThat(history.at(Series.Metric.TOPIC_RATE.of("topic-7"), 320_000)).isEqualTo(8);
        assertThat(history.at(Series.Metric.TOPIC_RATE.of("topic-7"), 290_000)).isNaN();
        assertThat(history.at(Series.Metric.TOPIC_RATE.of("topic-4400"), 3_900_000))
                .isNaN();
    }
}
