package io.splashdam.console.replicas;

import io.splashdam.console.placement.Placement;
import io.splashdam.console.placement.Planner;
import java.util.ArrayList;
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

/**
 * Describes what a plan must achieve. Pure.
 *
 * @param factor the replication factor, or null to keep it
 * @param awayFrom the brokers that must lose all replicas
 * @param balance whether racks, replicas, bytes and preferred leaders are evened out
 * @param brokerList the only brokers that may have replicas; empty for all
 */
public record Goal(
        @Nullable Integer factor,
        List<Integer> awayFrom,
        boolean balance,
        List<Integer> brokerList,
        boolean ignoreRacks) {
    /** Returns the new replicas of the partitions that have to change. Running reassignments count as complete. */
    public Map<TopicPartition, List<Integer>> plan(Layout cluster, Set<String> topics, boolean mayShrink) {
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
            throw new PlanException(
                    PlanException.Kind.INVALID,
                    id + " needs " + count(wanted, "replica") + ", but can use " + count(available, "broker"),
                    "start more brokers"
                            + (available > 0 ? ", or use --replication-factor " + available + " with --topic" : ""));
        }
    }

    private static String count(int number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }

    private Planner.Brokers brokers(Layout cluster) {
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

    private static Map<Integer, String> racks(Layout cluster, List<Integer> targets) {
        Map<Integer, String> racks = cluster.brokers().values().stream()
                .filter(Node::hasRack)
                .collect(Collectors.toMap(Node::id, Node::rack));
        List<Integer> without =
                targets.stream().filter(id -> !racks.containsKey(id)).toList();
        if (!without.isEmpty() && without.size() < targets.size()) {
            throw new PlanException(
                    PlanException.Kind.INVALID,
                    "the brokers " + without + " have no rack, but others do",
                    "set broker.rack on all, or add --disable-rack-aware");
        }
        return racks;
    }
}
