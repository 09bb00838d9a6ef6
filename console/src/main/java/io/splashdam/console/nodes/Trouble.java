package io.splashdam.console.nodes;

import io.splashdam.broker.cluster.PartitionImage;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.config.TopicConfig;
import io.splashdam.console.report.NodeReport;
import io.splashdam.console.report.NodeReport.Replica;
import io.splashdam.console.report.NodeState;
import io.splashdam.console.snapshot.Snapshot;
import io.splashdam.console.snapshot.TopicState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Describes what is wrong with a partition. */
record Trouble(Kind kind, String topic, int partition, String detail) {
    /** Lists the kinds, the most urgent first. */
    enum Kind {
        OFFLINE(
                "Offline",
                "Start the brokers with the last in-sync replicas. If they run, see the event leader.undecided"
                        + " in their logs."),
        DAMAGED(
                "Damaged",
                "No other replica can take over. Start all brokers, restore a backup (later writes are lost),"
                        + " or see splashdam repair --help."),
        UNDER_MIN_ISR("Below min.insync.replicas", "Writes with acks=all fail. Start the missing brokers."),
        REPAIRING("Being repaired", "The broker copies the records from the leader again. Check its disk."),
        UNDER_REPLICATED(
                "Under-replicated",
                "Start the missing brokers. If they run and do not catch up, check their disks and logs.");

        final String label;
        final String remedy;

        Kind(String label, String remedy) {
            this.label = label;
            this.remedy = remedy;
        }
    }

    /** Returns the troubles of all partitions, the most urgent first. Pure. */
    static List<Trouble> allOf(Snapshot snapshot, BrokerConfig config) {
        List<Trouble> all = new ArrayList<>();
        for (TopicImage topic : snapshot.image().topics()) {
            for (int number = 0; number < topic.assignment().size(); number++) {
                ofReplication(topic, number, config).ifPresent(all::add);
            }
        }
        for (NodeState node : snapshot.nodes()) {
            NodeReport report = node.report();
            if (report != null) {
                report.replicas().stream()
                        .filter(replica -> !replica.damage().isEmpty())
                        .forEach(replica -> all.add(ofDamage(snapshot, node.id(), replica)));
            }
        }
        all.sort(Comparator.comparing(Trouble::kind)
                .thenComparing(Trouble::topic)
                .thenComparingInt(Trouble::partition));
        return all;
    }

    private static Optional<Trouble> ofReplication(TopicImage topic, int number, BrokerConfig config) {
        PartitionImage state = topic.assignment().get(number);
        if (!state.isOnline()) {
            return Optional.of(
                    new Trouble(Kind.OFFLINE, topic.name(), number, "Its replicas are on " + nodes(state.replicas())));
        }
        // A replica that a reassignment adds is not missing.
        List<Integer> missing = new ArrayList<>(state.replicas());
        missing.removeAll(state.isr());
        missing.removeAll(state.adding());
        if (missing.isEmpty()) {
            return Optional.empty();
        }
        int required = state.requiredInSync(TopicConfig.minInSyncReplicas(config, topic.configs()));
        Kind kind = state.isr().size() < required ? Kind.UNDER_MIN_ISR : Kind.UNDER_REPLICATED;
        return Optional.of(new Trouble(kind, topic.name(), number, "Not in sync on " + nodes(missing)));
    }

    private static Trouble ofDamage(Snapshot snapshot, int node, Replica replica) {
        TopicState topic = snapshot.topics().get(replica.topic());
        boolean hasSource =
                !replica.isLeader() && topic != null && topic.leaders().containsKey(replica.partition());
        return new Trouble(
                hasSource ? Kind.REPAIRING : Kind.DAMAGED,
                replica.topic(),
                replica.partition(),
                "On node " + node + ": " + replica.damage());
    }

    private static String nodes(List<Integer> ids) {
        return ids.stream()
                .sorted()
                .map(String::valueOf)
                .collect(Collectors.joining(", ", ids.size() == 1 ? "node " : "nodes ", ""));
    }

    String name() {
        return topic + "-" + partition;
    }
}
