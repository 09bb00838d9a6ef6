package io.splashdam.app.reassign;

import io.splashdam.app.placement.Placement;
import io.splashdam.app.placement.Planner;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.Words;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Defines the options from which a plan is computed. They can be combined. */
final class GoalOptions {
    static final String NAMES = "--replication-factor, --away-from, --balance or --broker-list";

    @Option(
            names = "--replication-factor",
            paramLabel = "N",
            description = "Give each partition N replicas. Removes replicas only if topics are selected.")
    private @Nullable Integer factor;

    @Option(names = "--away-from", split = ",", paramLabel = "ID", description = "Move all replicas off these brokers.")
    private List<Integer> awayFrom = new ArrayList<>();

    @Option(names = "--balance", description = "Even out racks, replicas, bytes and preferred leaders.")
    private boolean balance;

    @Option(
            names = {"--broker-list", "--to"},
            split = ",",
            paramLabel = "ID",
            description = "Move all replicas to these brokers, and balance them there.")
    private List<Integer> brokerList = new ArrayList<>();

    @Option(names = "--disable-rack-aware", description = "Ignore broker.rack.")
    private boolean ignoreRacks;

    boolean isGiven() {
        return factor != null || balance || !awayFrom.isEmpty() || !brokerList.isEmpty();
    }

    /** Returns the line to print if the plan is empty. */
    String describeEmptyPlan() {
        if (!isGiven()) {
            return "no reassignment is running";
        }
        return "no replica has to move"
                + (factor == null ? "" : "; replicas are only removed from topics that --topic names");
    }

    void validate() {
        if (factor != null && factor < 1) {
            throw CommandFailure.usage("--replication-factor " + factor + " is too small", "it must be at least 1");
        }
        if (!Collections.disjoint(awayFrom, brokerList)) {
            throw CommandFailure.usage(
                    "--away-from and --broker-list name the same broker", "remove it from one of them");
        }
    }

    /** Returns the new replicas of the partitions that have to change. Running reassignments count as complete. */
    Map<TopicPartition, List<Integer>> plan(Snapshot cluster, Set<String> topics, boolean mayShrink) {
        Planner.Brokers brokers = brokers(cluster);
        List<Placement> placements = new ArrayList<>();
        cluster.partitions().forEach((id, state) -> {
            if (topics.contains(id.topic())) {
                List<Integer> replicas = cluster.target(id);
                int wanted = factor == null || (factor < replicas.size() && !mayShrink) ? replicas.size() : factor;
                requireEnough(id, wanted, brokers.maxFactor(replicas));
                placements.add(new Placement(
                        id, replicas, state.isr(), cluster.sizes().largest(id, state.replicas()), wanted));
            }
        });
        return Planner.plan(placements, brokers, balance || !brokerList.isEmpty());
    }

    private static void requireEnough(TopicPartition id, int wanted, int available) {
        if (wanted > available) {
            throw CommandFailure.usage(
                    id + " needs " + Words.count(wanted, "replica") + ", but can use "
                            + Words.count(available, "broker"),
                    "start more brokers"
                            + (available > 0 ? ", or use --replication-factor " + available + " with --topic" : ""));
        }
    }

    private Planner.Brokers brokers(Snapshot cluster) {
        Map<Integer, Integer> counts = new HashMap<>();
        cluster.partitions()
                .values()
                .forEach(state -> state.replicas().forEach(id -> counts.merge(id, 1, Integer::sum)));
        // A broker that is no longer registered can still have replicas.
        awayFrom.stream().filter(id -> !counts.containsKey(id)).forEach(cluster::broker);
        brokerList.forEach(cluster::requireOnline);
        Predicate<Integer> isLeaving =
                id -> awayFrom.contains(id) || !(brokerList.isEmpty() || brokerList.contains(id));
        List<Integer> targets = cluster.brokers().keySet().stream()
                .filter(id -> !cluster.broker(id).isFenced() && !isLeaving.test(id))
                .sorted(Comparator.comparingInt(id -> counts.getOrDefault(id, 0)))
                .toList();
        Set<Integer> leaving = counts.keySet().stream().filter(isLeaving).collect(Collectors.toSet());
        return new Planner.Brokers(targets, leaving, ignoreRacks ? Map.of() : racks(cluster, targets));
    }

    private static Map<Integer, String> racks(Snapshot cluster, List<Integer> targets) {
        Map<Integer, String> racks = cluster.brokers().values().stream()
                .filter(Node::hasRack)
                .collect(Collectors.toMap(Node::id, Node::rack));
        List<Integer> without =
                targets.stream().filter(id -> !racks.containsKey(id)).toList();
        if (!without.isEmpty() && without.size() < targets.size()) {
            throw CommandFailure.usage(
                    "the brokers " + without + " have no rack, but others do",
                    "set broker.rack on all, or add --disable-rack-aware");
        }
        return racks;
    }
}
