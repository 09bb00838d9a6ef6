package io.splashdam.pipeline.internal.runtime;

import io.splashdam.pipeline.internal.graph.PartGraph;
import io.splashdam.pipeline.internal.graph.PipelineApplication;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.pipeline.TopologyOutline;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Chooses the partitions of the new topics of a pipeline that have no declared number
 * (docs/internals/design/exchange.md). It changes nothing.
 *
 * <p>The first of these rules that applies gives the number:
 *
 * <ol>
 *   <li>The number of an existing or declared topic with which the topic is joined directly.
 *   <li>One, if an application writes the topic, and its readers keep their state in one task.
 *   <li>The highest number among the inputs of the topic's writers, and among the topics with which it is joined. A
 *       join behind a repartitioning contributes the number of the repartitioning's inputs, up to 32. Such a join is
 *       ignored if that number is 1, or if the application keeps its state in one task.
 *   <li>The default of the brokers.
 * </ol>
 */
final class PartitionChoice {
    private final List<PipelineApplication> applications;

    /** The applications that keep their state in one task (docs/internals/design/exchange.md). */
    private final Set<String> withOneThread = new HashSet<>();

    private final Set<String> missing;

    /** The numbers that can no longer change. */
    private final Map<String, Integer> fixed;

    private PartitionChoice(PartGraph graph, Map<String, Integer> known, Set<String> missing, LogClient logClient) {
        this.applications = graph.applications();
        this.missing = missing;
        this.fixed = new HashMap<>(known);
        applications.stream()
                .filter(each -> each.outline().followedThreads(logClient) == 1)
                .forEach(each -> withOneThread.add(each.id()));
    }

    /**
     * Returns the partitions of the topics. A topic is left out if it gets the default of the brokers.
     *
     * @param known the partitions of the existing topics, and the declared ones
     */
    static Map<String, Integer> of(
            PartGraph graph, Map<String, Integer> known, Set<String> missing, LogClient logClient) {
        return known.keySet().containsAll(missing)
                ? known
                : new PartitionChoice(graph, known, missing, logClient).choose();
    }

    private Map<String, Integer> choose() {
        fixJoinedTopics();
        widened().keySet().stream()
                .filter(this::isBetweenApplicationsWithOneThread)
                .forEach(topic -> fixed.putIfAbsent(topic, 1));
        fixJoinedTopics();
        return widened();
    }

    /** A topic that is joined directly needs the number of its partner, or the one that the program demands. */
    private void fixJoinedTopics() {
        while (applications.stream().anyMatch(this::fixJoinedTopics)) {
            // Each step fixes further topics.
        }
    }

    private boolean fixJoinedTopics(PipelineApplication application) {
        TopologyOutline outline = application.outline();
        return outline.copartitionedTopics().stream()
                .anyMatch(join -> widen(fixed, join, Math.max(outline.demandedPartitions(join), widest(fixed, join))));
    }

    /** Gives each other topic the highest number among the inputs of its writers and the origins of its partners. */
    private Map<String, Integer> widened() {
        Map<String, Integer> counts = new HashMap<>(fixed);
        while (applications.stream().anyMatch(application -> widenTopicsOf(application, counts))) {
            // Each step raises a number, so the order of the applications has no effect.
        }
        return counts;
    }

    private boolean widenTopicsOf(PipelineApplication application, Map<String, Integer> counts) {
        boolean hasChanged = widen(counts, application.writtenTopics(), widest(counts, application.inputs()));
        TopologyOutline outline = application.outline();
        for (List<String> join : outline.copartitionedTopics()) {
            hasChanged |= widen(counts, join, widest(counts, join));
            int repartitioned = outline.repartitionedPartitions(join, topic -> counts.getOrDefault(topic, -1));
            // A repartitioning adapts to any number, so a single partition before it must not undercut the brokers'
            // default.
            if (repartitioned > 1 && !withOneThread.contains(application.id())) {
                hasChanged |= widen(counts, join, repartitioned);
            }
        }
        return hasChanged;
    }

    /** Returns true for a topic whose readers would only lose time with several partitions. */
    private boolean isBetweenApplicationsWithOneThread(String topic) {
        List<PipelineApplication> readers = applications.stream()
                .filter(application -> application.inputs().contains(topic))
                .toList();
        return applications.stream()
                        .anyMatch(application -> application.writtenTopics().contains(topic))
                && !readers.isEmpty()
                && readers.stream().allMatch(reader -> withOneThread.contains(reader.id()));
    }

    private static int widest(Map<String, Integer> counts, Collection<String> topics) {
        return topics.stream().mapToInt(topic -> counts.getOrDefault(topic, -1)).reduce(-1, Math::max);
    }

    /** Raises the numbers of the topics that are not fixed. Returns true if one has changed. */
    private boolean widen(Map<String, Integer> counts, Collection<String> topics, int count) {
        List<String> narrower = topics.stream()
                .filter(topic -> missing.contains(topic) && !fixed.containsKey(topic))
                .filter(topic -> count > counts.getOrDefault(topic, 0))
                .toList();
        narrower.forEach(topic -> counts.put(topic, count));
        return !narrower.isEmpty();
    }
}
