package io.splashdam.streams.engine.plan.order;

import io.splashdam.streams.engine.plan.order.PipelineGraph.Vertex;
import io.splashdam.streams.engine.topology.SourceNode;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Finds the writers that the reader of each topic waits for, and the topics that cannot give their readers the order
 * that they need. It is part of the {@link OrderPlan} of one application. Immutable.
 */
final class OrderedTopics {
    private final PipelineGraph graph;
    private final Observers observers;
    private final Chain chain;
    private final Collection<Vertex> vertices;
    private final Map<String, List<Vertex>> awaitedWriters = new HashMap<>();
    private final Map<Integer, Set<String>> returning = new HashMap<>();
    private final SortedSet<String> conflicts = new TreeSet<>();
    private final SortedSet<String> warnings = new TreeSet<>();

    OrderedTopics(PipelineGraph graph, Observers observers, Chain chain, Collection<Vertex> vertices, boolean isLocal) {
        this.graph = graph;
        this.observers = observers;
        this.chain = chain;
        this.vertices = vertices;
        for (Vertex vertex : vertices) {
            findAwaitedWriters(vertex, isLocal);
            returning.put(vertex.subTopology().id(), findReturning(vertex));
        }
    }

    private void findAwaitedWriters(Vertex reader, boolean isLocal) {
        OrderedApplication own = reader.application();
        for (SourceNode source : reader.subTopology().sources()) {
            for (String topic : source.topics()) {
                boolean isTogether = isLocal && !own.topology().isRepartition(topic);

                List<Vertex> writers = needsPositions(reader, source, topic)
                        ? graph.awaitable(own.logTopic(topic), reader, isTogether)
                        : List.of();
                // A table keeps the last value in the log, also if a second application writes all times again.
                if (own.topology().isReadAsTable(reader.subTopology(), source)
                        && writers.stream().map(Vertex::application).distinct().count() > 1) {
                    writers = writers.stream().filter(each -> !isFound(each)).toList();
                }
                if (!writers.isEmpty()) {
                    awaitedWriters.put(topic, writers);
                }
                if (observers.needsOrder(reader, source.name())
                        && !graph.writers(own.logTopic(topic)).stream().allMatch(this::isFound)
                        && (!isLocal || isTogether)) {
                    checkOrder(reader, source, topic);
                }
            }
        }
    }

    /** Notes it if a topic of the log does not give its reader the order that it needs. */
    private void checkOrder(Vertex reader, SourceNode source, String topic) {
        String inLog = reader.application().logTopic(topic);
        if (graph.leadsBack(inLog, reader)) {
            conflicts.add("the records of " + topic
                    + " lead back to their tasks. Start a single instance with exchange=local, and then remove the setting,"
                    + " so that further instances stand by");
        } else if (awaitedWriters.containsKey(topic)) {
            return;
        } else if (graph.cycle(reader).stream().anyMatch(this::hasLoop)) {
            warnings.add("topic " + topic + " closes a loop, so its records are new input. Their place among other"
                    + " records depends on when they arrive");
        } else if (!needsPositions(reader, source, topic)) {
            conflicts.add("topic " + topic + " is also the changelog of a table. Set topology.optimization=none");
        } else if (graph.writersBefore(inLog, reader).isEmpty()) {
            conflicts.add("topic " + topic
                    + " leads back to the tasks that it comes from. Use the stream or table itself instead"
                    + " of reading the topic, or repartition() the other input of the join or merge");
        } else {
            boolean hasCycle =
                    vertices.stream().anyMatch(vertex -> !findReturning(vertex).isEmpty());
            conflicts.add("topic " + topic
                    + " connects tasks that exchange records in memory. Use repartition() instead of reading the topic"
                    + (hasCycle ? "" : ", or set exchange=packed"));
        }
    }

    private boolean hasLoop(Vertex vertex) {
        return vertex.subTopology().sources().stream().anyMatch(source -> observers.isInLoop(vertex, source));
    }

    private Set<String> findReturning(Vertex vertex) {
        return graph.repartitionCycle(vertex).stream()
                .flatMap(reader -> reader.subTopology().sources().stream()
                        .filter(source -> observers.needsOrder(reader, source.name()))
                        .flatMap(source -> source.topics().stream())
                        .filter(topic -> graph.leadsBack(vertex.application().logTopic(topic), reader)))
                .collect(Collectors.toSet());
    }

    /** A store that is restored from its input needs the order of the log. */
    private boolean needsPositions(Vertex reader, SourceNode source, String topic) {
        return observers.needsOrder(reader, source.name())
                && reader.subTopology().stores().stream().noneMatch(store -> topic.equals(store.sourceTopic()));
    }

    private boolean isFound(Vertex vertex) {
        return chain.hasWriter(vertex.application().id());
    }

    /** Returns true if another application than its writer needs the order of a topic, which has its name in the log. */
    boolean isOrderedForOthers(OrderedApplication writer, String topic) {
        return !writer.isRepartition(topic)
                && graph.readers(topic).stream()
                        .filter(reader -> !reader.application().equals(writer))
                        .anyMatch(reader -> reader.subTopology().sources().stream()
                                .anyMatch(source ->
                                        source.topics().contains(topic) && needsPositions(reader, source, topic)));
    }

    /** Returns the topics whose readers wait for their writers. */
    Set<String> merged() {
        return Collections.unmodifiableSet(awaitedWriters.keySet());
    }

    /** Returns the writers whose records the reader of a topic merges. Without any, it is read like a source. */
    List<Vertex> awaitedWriters(String topic) {
        return awaitedWriters.getOrDefault(topic, List.of());
    }

    /** Returns the sub-topologies of all applications for whose progress records may wait. */
    Set<Vertex> upstream() {
        return awaitedWriters.values().stream()
                .flatMap(List::stream)
                .flatMap(vertex -> graph.upstream(vertex).stream())
                .collect(Collectors.toSet());
    }

    /**
     * Returns the repartition topics that need order in the cycle of a sub-topology, such as those of a foreign-key join.
     */
    Set<String> returning(int subTopology) {
        return returning.getOrDefault(subTopology, Set.of());
    }

    /** Returns the places at which an operator needs the order but cannot get it, each with a remedy. */
    SortedSet<String> conflicts() {
        return Collections.unmodifiableSortedSet(conflicts);
    }

    /** Returns a warning for each topic that closes a loop. */
    SortedSet<String> warnings() {
        return Collections.unmodifiableSortedSet(warnings);
    }

    /** Returns true if the reader of a topic waits for any writer. */
    boolean isMerged(String topic) {
        return awaitedWriters.containsKey(topic);
    }
}
