package io.splashdam.console.snapshot;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.console.ConnectorReport;
import io.splashdam.broker.observe.Histogram;
import io.splashdam.console.report.Backlog;
import io.splashdam.console.report.NodeReport;
import io.splashdam.console.report.NodeReport.Position;
import io.splashdam.console.report.NodeReport.Replica;
import io.splashdam.console.report.NodeState;
import io.splashdam.console.snapshot.GroupState.Progress;
import io.splashdam.console.snapshot.GroupState.Reading;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Function;

/** Turns successive reports into snapshots. Used by one thread at a time. */
public final class Observer {
    private static final long WINDOW_MS = 2_500;

    /** Consumers commit every 5 s by default, and Kafka Streams every 30 s. */
    private static final long COMMITS_WINDOW_MS = 29_500;

    /** A group with less lag keeps up. It has the rate of its topic, which is more exact than that of its commits. */
    private static final long KEEPS_UP_MS = 10_000;

    private final Rates rates = new Rates(WINDOW_MS);
    private final Rates slowRates = new Rates(COMMITS_WINDOW_MS);
    private final Applications applications = new Applications(rates);
    private final Lags lags;
    private long monotonicMs;

    /** Creates an observer. {@code backlogs} reads the log behind some offsets, and may leave out any of them. */
    public Observer(Function<Set<Position>, Map<Position, Backlog>> backlogs) {
        lags = new Lags(backlogs);
    }

    /** Returns the next snapshot. */
    public Snapshot observe(long nowMs, ClusterImage image, List<NodeState> nodes) {
        rates.beginRound();
        slowRates.beginRound();
        Map<Integer, NodeReport> reports = new TreeMap<>();
        nodes.forEach(node -> Optional.ofNullable(node.report()).ifPresent(report -> reports.put(node.id(), report)));
        // Durations must not depend on the wall clock, which may be set.
        NodeReport own = reports.get(image.nodeId());
        monotonicMs = own == null ? monotonicMs : own.timeMs();
        Map<String, TopicState> topics = topics(image, reports);
        Map<String, GroupState> groups = groups(nowMs, reports, topics);
        return new Snapshot(
                nowMs,
                image,
                nodes,
                topics,
                groups,
                reports.values().stream()
                        .flatMap(report -> report.transactions().stream())
                        .toList(),
                producers(reports),
                applications.observe(reports, groups),
                connectors(reports),
                produceP99Ms(reports));
    }

    private Map<String, TopicState> topics(ClusterImage image, Map<Integer, NodeReport> reports) {
        Map<String, Map<Integer, Replica>> leaders = new HashMap<>();
        Map<String, Double> topicRates = new HashMap<>();
        reports.forEach((node, report) -> {
            Map<String, LongSummaryStatistics> records = new HashMap<>();
            for (Replica replica : report.replicas()) {
                if (replica.isLeader()) {
                    leaders.computeIfAbsent(replica.topic(), absent -> new TreeMap<>())
                            .put(replica.partition(), replica);
                    records.computeIfAbsent(replica.topic(), absent -> new LongSummaryStatistics())
                            .accept(replica.records());
                }
            }
            // A further leadership changes the sum, but is not traffic.
            records.forEach((topic, led) -> topicRates.merge(
                    topic,
                    rates.ofCounter(List.of("topic", node, topic, led.getCount()), report.timeMs(), led.getSum()),
                    Double::sum));
        });
        Map<String, TopicState> topics = new TreeMap<>();
        for (TopicImage topic : image.topics()) {
            topics.put(
                    topic.name(),
                    new TopicState(
                            topic,
                            leaders.getOrDefault(topic.name(), Map.of()),
                            topicRates.getOrDefault(topic.name(), 0.0)));
        }
        return topics;
    }

    private Map<String, GroupState> groups(
            long nowMs, Map<Integer, NodeReport> reports, Map<String, TopicState> topics) {
        Set<Position> positions = new HashSet<>();
        reports.values().forEach(report -> report.groups().forEach(group -> positions.addAll(group.offsets())));
        Map<Position, Progress> progress = lags.measure(monotonicMs, nowMs, positions, topics);
        Map<String, GroupState> groups = new TreeMap<>();
        reports.forEach((node, report) -> {
            for (NodeReport.Group group : report.groups()) {
                Map<String, List<Progress>> byTopic = new TreeMap<>();
                for (int i = 0; i < group.offsets().size(); i++) {
                    Position at = group.offsets().get(i);
                    Progress measured = Objects.requireNonNull(progress.get(at));
                    byTopic.computeIfAbsent(at.topic(), absent -> new ArrayList<>())
                            .add(
                                    group.deliveries().isEmpty()
                                            ? measured
                                            : measured.with(group.deliveries().get(i)));
                }
                List<Reading> readings = new ArrayList<>();
                byTopic.forEach((name, partitions) -> {
                    TopicState topic = topics.get(name);
                    if (topic != null) {
                        readings.add(reading(group, topic, partitions));
                    }
                });
                groups.put(group.id(), new GroupState(group.id(), group.type(), group.state(), node, readings));
            }
        });
        return groups;
    }

    private Reading reading(NodeReport.Group group, TopicState topic, List<Progress> partitions) {
        partitions.sort(Comparator.comparingInt(Progress::partition));
        long offsets = 0;
        int commits = 0;
        long lag = 0;
        long lagMs = 0;
        for (Progress each : partitions) {
            if (each.isCommitted()) {
                offsets += each.offset();
                commits++;
            }
            lag += each.lag();
            lagMs = Math.max(lagMs, each.lagMs());
        }
        // The first commit for a partition is not progress, so the number of committed partitions is part of the key.
        List<?> key = List.of(group.id(), topic.name(), commits, partitions.size());
        slowRates.forgetIfReset(List.of("lag", key), List.of("offsets", key), offsets);
        double committed = slowRates.ofCounter(List.of("offsets", key), monotonicMs, offsets);
        double growth = slowRates.ofGauge(List.of("lag", key), monotonicMs, lag);
        boolean keepsUp = lagMs < KEEPS_UP_MS && (committed > 0 || GroupState.hasMembers(group.state()));
        return new Reading(
                topic.name(), keepsUp ? topic.rate() : committed, keepsUp ? 0 : growth, lag, lagMs, partitions);
    }

    private List<Snapshot.Producer> producers(Map<Integer, NodeReport> reports) {
        Map<String, Snapshot.Producer> producers = new TreeMap<>();
        reports.forEach((node, report) -> {
            for (NodeReport.Producer each : report.producers()) {
                String key = each.topic() + " " + each.clientId();
                List<?> counter = List.of("producer", node, each.topic(), each.clientId());
                double rate = rates.ofCounter(counter, report.timeMs(), each.records());
                if (slowRates.ofCounter(counter, report.timeMs(), each.records()) > 0) {
                    producers.merge(
                            key,
                            new Snapshot.Producer(each.clientId(), each.topic(), rate),
                            (known, next) -> new Snapshot.Producer(each.clientId(), each.topic(), known.rate() + rate));
                }
            }
        });
        return List.copyOf(producers.values());
    }

    private Map<String, ConnectorState> connectors(Map<Integer, NodeReport> reports) {
        Comparator<ConnectorReport> activeLast = Comparator.comparing(
                        (ConnectorReport each) -> !each.state().equals("STANDBY"))
                .thenComparingLong(ConnectorReport::timeMs);
        Map<String, ConnectorReport> active = new HashMap<>();
        reports.values()
                .forEach(report -> report.connectors()
                        .forEach(each ->
                                active.merge(ConnectorState.idOf(each), each, BinaryOperator.maxBy(activeLast))));
        Map<String, ConnectorState> connectors = new TreeMap<>();
        active.forEach((id, each) -> connectors.put(
                id,
                new ConnectorState(
                        each,
                        rates.ofCounter(List.of("connector", each.host(), id), each.timeMs(), each.records()),
                        slowRates.ofGauge(List.of("connector", id), each.timeMs(), ConnectorState.lagOf(each)))));
        return connectors;
    }

    private double produceP99Ms(Map<Integer, NodeReport> reports) {
        double[] buckets = new double
                [reports.values().stream()
                        .mapToInt(report -> report.produceLatency().size())
                        .max()
                        .orElse(0)];
        reports.forEach((node, report) -> {
            for (int i = 0; i < report.produceLatency().size(); i++) {
                buckets[i] += slowRates.ofCounter(
                        List.of("latency", node, i),
                        report.timeMs(),
                        report.produceLatency().get(i));
            }
        });
        return Histogram.quantileMs(0.99, buckets);
    }
}
