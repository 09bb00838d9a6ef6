package io.splashdam.console.watch;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.console.InstanceReport;
import io.splashdam.broker.console.InstanceReport.Kind;
import io.splashdam.broker.console.InstanceReport.Node;
import io.splashdam.broker.console.WaitingResults;
import io.splashdam.broker.log.disk.DiskSpace;
import io.splashdam.console.groups.LagCheck;
import io.splashdam.console.report.NodeReport;
import io.splashdam.console.report.NodeState;
import io.splashdam.console.snapshot.Observer;
import io.splashdam.console.streams.ApplicationCheck;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** Simulates a topic with an application and a consumer group, second by second, and watches them with the real checks. */
final class SimulatedShop {
    private static final ClusterImage IMAGE =
            ClusterImage.empty("cluster", 1).withTopic(new TopicImage(new UUID(1, 1), "orders", 1, Map.of(), 0));
    private static final List<Node> TOPOLOGY = List.of(
            new Node(
                    "source",
                    Kind.SOURCE,
                    0,
                    List.of(),
                    List.of("orders"),
                    List.of(),
                    "stream",
                    "Shop.java:1",
                    0,
                    "",
                    ""),
            new Node(
                    "charge",
                    Kind.PROCESSOR,
                    0,
                    List.of("source"),
                    List.of(),
                    List.of(),
                    "mapValues",
                    "Shop.java:2",
                    2,
                    "",
                    ""));

    final Monitor monitor;
    long clockShiftMs;
    int ordersPerSecond = 100;
    double chargeMs = 8;
    String lateLoss = "";
    List<String> differences = List.of();
    boolean isConsuming = true;
    boolean isReporting = true;
    String group = "billing";
    long startOffset;
    long committed;
    long transactionOffset = Long.MAX_VALUE;

    /** The part of the time of each record that is spent in the operator. */
    double chargeShare = 1;

    int tasks;
    int threads = 1;
    String exchange = "local";

    String groupState = "Stable";
    Set<String> assignedTopics = Set.of("orders");

    /** The second in which each offset was the next one to be written. */
    private final TreeMap<Long, Long> arrivals = new TreeMap<>();

    private long second;
    private long end;
    private long processed;

    private double busyMs;

    SimulatedShop() {
        Observer observer = new Observer(positions -> Map.of());
        monitor = new Monitor(
                () -> Instant.ofEpochMilli(nowMs()),
                nowMs -> observer.observe(nowMs, IMAGE, List.of(new NodeState(1, report(), ""))));
        monitor.add(new ApplicationCheck(monitor.history()));
        monitor.add(new LagCheck(group -> CompletableFuture.completedFuture(assignedTopics)));
        monitor.snapshot();
    }

    long nowMs() {
        return 1_800_000_000_000L + second * 1_000 + clockShiftMs;
    }

    /** Lets a second pass. The group commits every 30 s. */
    void tick(boolean isWatched) {
        second++;
        arrivals.put(end, second);
        end += ordersPerSecond;
        long done = Math.min(end - processed, (long) (1_000 / chargeMs));
        processed += done;
        busyMs += done * chargeMs * chargeShare;
        committed = isConsuming && second % 30 == 0 ? end : committed;
        if (isWatched) {
            monitor.snapshot();
        } else if (second % 10 == 0) {
            monitor.recordIfIdle();
        }
    }

    /** Returns the findings after some seconds with an open browser. */
    List<Finding> watch(int seconds) {
        IntStream.range(0, seconds).forEach(each -> tick(true));
        return monitor.findings();
    }

    private Map<String, String> settings() {
        Map<String, String> settings = new HashMap<>(InstanceReport.entriesOf(differences));
        settings.put("num.stream.threads", Integer.toString(threads));
        settings.put("exchange", exchange);
        return settings;
    }

    private NodeReport report() {
        long lagMs =
                processed == end ? 0 : (second - arrivals.floorEntry(processed).getValue()) * 1_000;
        var instance = new InstanceReport(
                "checkout",
                "1",
                "host",
                "",
                "RUNNING",
                second * 1_000,
                1,
                settings(),
                "",
                TOPOLOGY,
                Map.of(
                        "charge",
                        new InstanceReport.Operator(
                                processed,
                                (long) busyMs,
                                0,
                                0,
                                InstanceReport.Calls.NONE,
                                Map.of(),
                                Map.of(),
                                "",
                                lateLoss,
                                WaitingResults.NONE)),
                List.of(new InstanceReport.Input("orders", 0, end - processed, lagMs)),
                IntStream.range(0, tasks)
                        .mapToObj(task ->
                                new InstanceReport.Task("0_" + task, 0, -1, List.of(), InstanceReport.Waiting.NONE))
                        .toList(),
                List.of());
        return new NodeReport(
                second * 1_000,
                List.of(),
                true,
                DiskSpace.UNKNOWN,
                List.of(),
                List.of(new NodeReport.Replica(
                        "orders", 0, true, startOffset, Math.min(end, transactionOffset), end, end, end, 0, "")),
                List.of(new NodeReport.Group(
                        group,
                        "classic",
                        groupState,
                        List.of(new NodeReport.Position("orders", 0, committed)),
                        List.of())),
                List.of(),
                List.of(),
                isReporting ? List.of(instance) : List.of(),
                List.of(),
                0,
                0);
    }
}
