package io.splashdam.broker.coordinator.group.streams;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.coordinator.group.streams.GroupTopology.CopartitionGroup;
import io.splashdam.broker.coordinator.group.streams.GroupTopology.InternalTopic;
import io.splashdam.broker.coordinator.group.streams.GroupTopology.Subtopology;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Derives the partition counts of the internal topics from those of the source topics, which must exist.
 *
 * <p>A repartition topic without a fixed count gets as many partitions as the largest input of the subtopology that
 * writes it, unless it is copartitioned with other topics. A changelog topic gets one partition for each task.
 */
final class PartitionCounts {
    private final Collection<Subtopology> subtopologies;
    private final ClusterImage image;
    private final Map<String, Integer> derived = new HashMap<>();
    private final Set<String> fixed = new HashSet<>();
    private final Set<String> repartitionTopics = new HashSet<>();

    /** The distinct partition counts of the {@link #fixed} topics. */
    private final Set<Integer> fixedCounts = new HashSet<>();

    PartitionCounts(GroupTopology topology, ClusterImage image) {
        this.subtopologies = topology.byId().values();
        this.image = image;
        for (Subtopology subtopology : subtopologies) {
            for (InternalTopic topic : subtopology.repartitionSources()) {
                repartitionTopics.add(topic.name());
                if (topic.partitions() != 0) {
                    fixed.add(topic.name());
                    derived.put(topic.name(), topic.partitions());
                }
            }
        }
        fixed.forEach(topic -> fixedCounts.add(actual(topic)));
    }

    /** The first step. Returns why the topology is invalid, or null if each repartition topic has a count. */
    @Nullable
    String deriveRepartitionTopics() {
        List<Subtopology> waiting = new ArrayList<>(subtopologies);
        while (!waiting.isEmpty()) {
            List<Subtopology> remaining = new ArrayList<>();
            for (Subtopology subtopology : waiting) {
                if (!deriveSinks(subtopology)) {
                    remaining.add(subtopology);
                }
            }
            if (remaining.size() == waiting.size()) {
                return "The repartition topics get no partition counts. Check the topology for a cycle.";
            }
            waiting = remaining;
        }
        if (!derived.keySet().containsAll(repartitionTopics)) {
            return "The topology reads a repartition topic that it never writes, so the partition count is unknown.";
        }
        for (Subtopology subtopology : subtopologies) {
            if (subtopology.inputTopics().isEmpty()) {
                return "Subtopology " + subtopology.id() + " reads no topic. Give it a source.";
            }
        }
        return null;
    }

    /** Returns false if the sinks need a count, but no input of the subtopology has one yet. */
    private boolean deriveSinks(Subtopology subtopology) {
        int largest = 0;
        for (String topic : subtopology.sourceTopics()) {
            largest = Math.max(largest, actual(topic));
        }
        for (InternalTopic topic : subtopology.repartitionSources()) {
            largest = Math.max(largest, derived.getOrDefault(topic.name(), 0));
        }
        for (String sink : subtopology.repartitionSinks()) {
            if (largest > 0) {
                derived.putIfAbsent(sink, largest);
            }
        }
        return derived.keySet().containsAll(subtopology.repartitionSinks());
    }

    /** The second step. Returns which topics cannot be copartitioned, or null if all can. */
    @Nullable
    String copartition() {
        for (Subtopology subtopology : subtopologies) {
            for (CopartitionGroup group : subtopology.copartitionGroups()) {
                SortedSet<String> topics = new TreeSet<>();
                group.sourceTopics()
                        .forEach(index -> topics.add(subtopology.sourceTopics().get(index)));
                group.repartitionSources()
                        .forEach(index -> topics.add(
                                subtopology.repartitionSources().get(index).name()));
                String conflict = copartition(topics);
                if (conflict != null) {
                    return conflict;
                }
            }
        }
        return null;
    }

    private @Nullable String copartition(SortedSet<String> topics) {
        SortedMap<String, Integer> all = counts(topics, topic -> true);
        SortedMap<String, Integer> sources = counts(topics, topic -> !repartitionTopics.contains(topic));
        SortedMap<String, Integer> binding = sources.isEmpty() ? counts(topics, fixed::contains) : sources;
        if (new HashSet<>(binding.values()).size() > 1) {
            return "Joined topics need equal partition counts, but have " + (sources.isEmpty() ? all : sources)
                    + ". Repartition one side.";
        }
        int count = binding.isEmpty() ? freeCount(all.values()) : actual(binding.firstKey());
        for (String topic : topics) {
            if (fixed.contains(topic) && actual(topic) != count) {
                return "Repartition topic " + topic + " is set to " + actual(topic)
                        + " partitions, but is joined with a topic that has " + count + ". Use equal counts.";
            }
            if (repartitionTopics.contains(topic)) {
                derived.put(topic, count);
            }
        }
        return null;
    }

    /**
     * Returns the count for copartitioned topics that can all have any count. Kafka takes the count of the fixed topics
     * elsewhere in the topology, and would reject topics that were created with another one.
     */
    private int freeCount(Collection<Integer> own) {
        return (fixedCounts.size() == 1 ? fixedCounts : own).stream().reduce(0, Math::max);
    }

    private SortedMap<String, Integer> counts(Set<String> topics, Predicate<String> isWanted) {
        SortedMap<String, Integer> counts = new TreeMap<>();
        topics.stream().filter(isWanted).forEach(topic -> counts.put(topic, actual(topic)));
        return counts;
    }

    /** The last step. */
    void deriveChangelogs() {
        for (Subtopology subtopology : subtopologies) {
            int tasks = tasks(subtopology);
            subtopology.changelogs().forEach(topic -> derived.put(topic.name(), tasks));
        }
    }

    /** Returns the number of tasks of a subtopology. */
    int tasks(Subtopology subtopology) {
        return subtopology.inputTopics().stream().mapToInt(this::actual).reduce(0, Math::max);
    }

    /** Returns an internal topic with the partition count that it must have. */
    InternalTopic expected(InternalTopic topic) {
        return topic.partitions() == 0 ? topic.withPartitions(derived.getOrDefault(topic.name(), 0)) : topic;
    }

    /** Returns the partition count of a topic, or the count with which it will be created. */
    private int actual(String name) {
        TopicImage topic = image.topic(name);
        return topic == null ? derived.getOrDefault(name, 0) : topic.partitions();
    }
}
