package io.splashdam.streams.engine.plan;

import io.splashdam.streams.engine.topology.Copartition;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.Repartition;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Determines the number of partitions of repartition topics. A repartition topic that is joined with another topic must
 * have the same number of partitions. Has no side effects.
 *
 * <pre>
 *   orders ─ selectKey ─► repartition (8: customers has 8) ─┐
 *   customers, 8 partitions ────────────────────────────────┴─► join
 * </pre>
 */
final class Copartitioning {
    private final Map<String, Integer> required = new HashMap<>();
    private final List<Copartition> groups = new ArrayList<>();

    /**
     * @param partitionCount returns the number of partitions of a topic, or -1 if it does not exist; missing topics are
     *     reported elsewhere
     * @throws StartFailure if joined topics have different numbers of partitions
     */
    Copartitioning(ProcessorTopology topology, ToIntFunction<String> partitionCount) {
        for (Repartition each : topology.repartitions()) {
            if (each.partitions() > 0) {
                required.put(each.topic(), each.partitions());
            }
        }
        for (Copartition copartition : topology.copartitions()) {
            addToGroups(copartition);
            String first = null;
            int count = 0;
            for (String topic : copartition.topics()) {
                int found = topology.isRepartition(topic) ? chosen(topology, topic) : partitionCount.applyAsInt(topic);
                if (found < 1) {
                    continue;
                }
                if (first == null) {
                    first = topic;
                    count = found;
                } else if (found != count) {
                    throw new StartFailure(
                            StartFailure.Kind.INVALID_TOPOLOGY,
                            "Operator " + copartition.operator() + " joins topic " + first + " with " + count
                                    + " partitions and topic " + topic + " with " + found
                                    + ", so records with the same key may be in different partitions."
                                    + " Put repartition() between the join and one topic (the one that has grown, if any),"
                                    + " or give both topics the same number of partitions while they are empty");
                }
            }
            if (first != null) {
                for (String topic : copartition.topics()) {
                    require(copartition, topic, topology, count, first);
                }
            }
        }
        for (Copartition group : groups) {
            group.topics().stream()
                    .filter(required::containsKey)
                    .findFirst()
                    .ifPresent(first -> group.topics()
                            .forEach(topic -> require(group, topic, topology, required.getOrDefault(first, 0), first)));
        }
    }

    /** If a is joined with b, and b with c, all three need the same number of partitions. */
    private void addToGroups(Copartition joined) {
        Set<String> topics = new LinkedHashSet<>(joined.topics());
        List<Copartition> overlapping = groups.stream()
                .filter(group -> !Collections.disjoint(group.topics(), topics))
                .toList();
        overlapping.forEach(group -> topics.addAll(group.topics()));
        groups.removeAll(overlapping);
        groups.add(new Copartition(joined.operator(), List.copyOf(topics)));
    }

    /** Gives joined repartition topics the highest of their numbers of partitions, if nothing else determines it. */
    void align(Map<String, Integer> partitionCounts) {
        for (Copartition group : groups) {
            List<String> open = group.topics().stream()
                    .filter(topic -> partitionCounts.containsKey(topic) && !required.containsKey(topic))
                    .toList();
            int widest = open.stream().mapToInt(partitionCounts::get).max().orElse(0);
            open.forEach(topic -> partitionCounts.put(topic, widest));
        }
    }

    /** Returns a topic and all that need its number of partitions. */
    List<String> withPartners(String topic) {
        return groups.stream()
                .map(Copartition::topics)
                .filter(topics -> topics.contains(topic))
                .findFirst()
                .orElse(List.of(topic));
    }

    /** Returns the number of partitions that the user has set, or 0 if there is none. */
    private static int chosen(ProcessorTopology topology, String topic) {
        return topology.repartitions().stream()
                .filter(each -> each.topic().equals(topic))
                .mapToInt(Repartition::partitions)
                .sum();
    }

    private void require(Copartition copartition, String topic, ProcessorTopology topology, int count, String because) {
        Integer before = topology.isRepartition(topic) ? required.putIfAbsent(topic, count) : null;
        if (before != null && before != count) {
            throw new StartFailure(
                    StartFailure.Kind.INVALID_TOPOLOGY,
                    "Operator " + copartition.operator() + " joins " + topic + " with topic " + because
                            + ", which has " + count
                            + " partitions, but another operator joins it with a topic that has "
                            + before + " partitions. Put repartition() before one of the joins");
        }
    }

    /** Returns the required number of partitions of a repartition topic, or null if any number is allowed. */
    @Nullable
    Integer required(String repartitionTopic) {
        return required.get(repartitionTopic);
    }
}
