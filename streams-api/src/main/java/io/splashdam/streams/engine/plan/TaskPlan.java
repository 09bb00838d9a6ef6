package io.splashdam.streams.engine.plan;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.graph.WritersFirst;
import io.splashdam.streams.engine.plan.order.OrderPlan;
import io.splashdam.streams.engine.plan.order.OrderedApplication;
import io.splashdam.streams.engine.plan.order.PipelineGraph.Vertex;
import io.splashdam.streams.engine.plan.order.Upstream;
import io.splashdam.streams.engine.topology.FlushStages;
import io.splashdam.streams.engine.topology.ProcessorNode;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.Profile;
import io.splashdam.streams.engine.topology.SinkNode;
import io.splashdam.streams.engine.topology.SourceNode;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.engine.topology.TopologyNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Defines which sub-topologies run together, in which order, and how many tasks each of them has. Immutable.
 *
 * @param groups the sub-topologies that commit together because they exchange records in memory; within a group,
 *     writers of a repartition topic come before its readers
 * @param partitions the number of tasks by sub-topology id
 * @param repartitionPartitionCounts the number of partitions by repartition topic; it equals that of the topics with
 *     which the repartition topic is joined
 * @param addedPartitions the source partitions that have been created since the instance started
 * @param upstreamTasks the numbers of tasks of the sub-topologies that the {@code order} may wait for, in all applications
 */
public record TaskPlan(
        List<List<SubTopology>> groups,
        Map<Integer, Integer> partitions,
        Map<String, Integer> repartitionPartitionCounts,
        Set<TopicPartition> addedPartitions,
        OrderPlan order,
        Map<Vertex, Integer> upstreamTasks) {
    /** The plan of an application whose topics are not known yet. */
    public static final TaskPlan EMPTY =
            new TaskPlan(List.of(), Map.of(), Map.of(), Set.of(), OrderPlan.ARRIVAL, Map.of());

    /** Returns a copy with other {@link #addedPartitions}. */
    public TaskPlan withAddedPartitions(Set<TopicPartition> added) {
        return new TaskPlan(groups, partitions, repartitionPartitionCounts, Set.copyOf(added), order, upstreamTasks);
    }

    /**
     * Returns a copy whose tasks keep an order.
     *
     * @param partitionCount returns the number of partitions of a source topic of any application
     */
    public TaskPlan withOrder(OrderPlan kept, ToIntFunction<String> partitionCount) {
        Map<OrderedApplication, Map<Integer, Integer>> plans = new HashMap<>();
        Map<Vertex, Integer> counts = new HashMap<>();
        for (Vertex vertex : kept.upstream()) {
            Map<Integer, Integer> tasks = plans.computeIfAbsent(
                    vertex.application(),
                    each -> each.taskCounts().isEmpty()
                            ? ofApplication(
                                            each.id(),
                                            each.topology(),
                                            partitionCount,
                                            each.isLocal() ? ExchangeMode.LOCAL : ExchangeMode.PACKED)
                                    .partitions
                            : each.taskCounts());
            counts.put(vertex, tasks.getOrDefault(vertex.subTopology().id(), 0));
        }
        return new TaskPlan(groups, partitions, repartitionPartitionCounts, addedPartitions, kept, counts);
    }

    /** Returns a copy whose tasks exchange their records in memory, and keep an order that is planned for that. */
    TaskPlan inMemory(ProcessorTopology topology, OrderPlan kept, ToIntFunction<String> partitionCount) {
        Map<Vertex, Integer> counts = new HashMap<>(withOrder(kept, partitionCount).upstreamTasks);
        partitions.forEach((id, tasks) -> counts.replace(kept.vertex(id), tasks));
        return new TaskPlan(
                groups(topology, ordered(topology)),
                partitions,
                repartitionPartitionCounts,
                addedPartitions,
                kept,
                counts);
    }

    /** Returns true if a repartition topic leads from one sub-topology to another. */
    static boolean hasConnectedStages(ProcessorTopology topology) {
        return groups(topology, ordered(topology)).size()
                < topology.subTopologies().size();
    }

    /** Returns true if different sub-topologies exchange records in memory. */
    public boolean connectsTasks() {
        return groups.stream().anyMatch(group -> group.size() > 1);
    }

    /** Returns the numbers of the tasks whose records the reader of a topic merges. */
    public List<Long> awaitedWriters(String topic) {
        return order.awaitedWriters(topic).stream()
                .flatMap(vertex -> IntStream.range(0, upstreamTasks.getOrDefault(vertex, 0))
                        .mapToObj(task -> vertex.writer(task, topic)))
                .toList();
    }

    /** Returns the awaited writer that owns the records without a header in a partition, or else 0. */
    public long claimant(String topic, int partition) {
        return order.awaitedWriters(topic).stream()
                .filter(vertex -> order.claims(vertex, topic) && partition < upstreamTasks.getOrDefault(vertex, 0))
                .mapToLong(vertex -> vertex.writer(partition, topic))
                .findFirst()
                .orElse(0);
    }

    /**
     * Creates the plan for {@link ExchangeMode#LOCAL}.
     *
     * @param partitionCount returns the number of partitions of a source topic, or -1 if it does not exist
     * @throws StartFailure if a topic does not exist, or joined topics have different numbers of partitions
     */
    public static TaskPlan of(ProcessorTopology topology, ToIntFunction<String> partitionCount) {
        return of(topology, partitionCount, ExchangeMode.LOCAL);
    }

    /** Creates the plan for an exchange. With repartition topics, every sub-topology is a group of its own. */
    public static TaskPlan of(ProcessorTopology topology, ToIntFunction<String> partitionCount, ExchangeMode exchange) {
        return of(topology, partitionCount, exchange, topic -> -1);
    }

    /**
     * Creates the plan of an application that may have run before. If an input has grown, a repartition topic without state
     * by key behind it keeps its partitions. More partitions would let the records of a key overtake its unread ones.
     */
    public static TaskPlan ofApplication(
            String applicationId,
            ProcessorTopology topology,
            ToIntFunction<String> partitionCount,
            ExchangeMode exchange) {
        return of(
                topology,
                partitionCount,
                exchange,
                topic -> exchange.hasTopics() && !Profile.isKafkaStreams() && hasStatelessReader(topology, topic)
                        ? partitionCount.applyAsInt(ExchangeMode.physical(applicationId, topic))
                        : -1);
    }

    private static boolean hasStatelessReader(ProcessorTopology topology, String topic) {
        return topology.subTopologies().stream()
                .filter(subTopology -> subTopology.sources().stream()
                        .anyMatch(source -> source.topics().contains(topic)))
                .allMatch(subTopology -> subTopology.storesByKey().isEmpty());
    }

    /** @param kept returns the number of partitions that a repartition topic keeps, or -1 */
    private static TaskPlan of(
            ProcessorTopology topology,
            ToIntFunction<String> partitionCount,
            ExchangeMode exchange,
            ToIntFunction<String> kept) {
        List<SubTopology> ordered = ordered(topology);
        Map<Integer, Integer> partitions = new HashMap<>();
        Map<String, Integer> repartitionPartitionCounts = new HashMap<>();
        Copartitioning copartitioning = new Copartitioning(topology, partitionCount);
        for (SubTopology subTopology : ordered) {
            // All writers of the topics that this sub-topology reads have been processed before.
            copartitioning.align(repartitionPartitionCounts);
            int tasks = subTopology.sources().stream()
                    .flatMap(source -> source.topics().stream()
                            .map(topic -> topology.isRepartition(topic)
                                    ? Objects.requireNonNullElse(
                                            copartitioning.required(topic),
                                            repartitionPartitionCounts.getOrDefault(topic, 0))
                                    : existing(topology.nodeLabel(source.name()), topic, partitionCount)))
                    .max(Integer::compare)
                    .orElse(0);
            partitions.put(subTopology.id(), tasks);
            for (SinkNode sink : subTopology.sinks()) {
                if (topology.isRepartition(sink.topic())) {
                    Integer required = copartitioning.required(sink.topic());
                    int wanted = required != null
                            ? required
                            : readBefore(topology, copartitioning.withPartners(sink.topic()), partitions, tasks);
                    int present = required != null ? -1 : kept.applyAsInt(sink.topic());
                    repartitionPartitionCounts.merge(
                            sink.topic(), present > 0 ? Math.min(present, wanted) : wanted, Math::max);
                }
            }
        }
        List<List<SubTopology>> groups = exchange == ExchangeMode.LOCAL
                ? groups(topology, ordered)
                : ordered.stream().map(List::of).toList();
        return new TaskPlan(groups, partitions, repartitionPartitionCounts, Set.of(), OrderPlan.ARRIVAL, Map.of());
    }

    /**
     * Returns the number of partitions of joined topics if an earlier sub-topology reads one: as many as that
     * sub-topology has tasks. Returns {@code otherwise} for all other topics.
     */
    private static int readBefore(
            ProcessorTopology topology, List<String> joined, Map<Integer, Integer> partitions, int otherwise) {
        return topology.subTopologies().stream()
                .filter(subTopology -> partitions.containsKey(subTopology.id())
                        && subTopology.sources().stream()
                                .anyMatch(source -> source.topics().stream().anyMatch(joined::contains)))
                .map(subTopology -> partitions.getOrDefault(subTopology.id(), otherwise))
                .findFirst()
                .orElse(otherwise);
    }

    /**
     * Refuses merged streams with different numbers of partitions before a store of the DSL. Two tasks would each have a part
     * of a key's records. Kafka Streams checks only joins. A new topic of a pattern can stop a running application.
     *
     * @throws StartFailure if there are any
     */
    public void expectKeysInOneTask(ProcessorTopology topology, ToIntFunction<String> partitionCount) {
        ToIntFunction<String> count = topic -> topology.isRepartition(topic)
                ? repartitionPartitionCounts.getOrDefault(topic, 0)
                : partitionCount.applyAsInt(topic);
        Upstream upstream = new Upstream(topology);
        for (SubTopology subTopology : topology.subTopologies()) {
            for (TopologyNode node : subTopology.nodes()) {
                if (node instanceof ProcessorNode user
                        && !user.operator().isCustom()
                        && !Collections.disjoint(user.stores(), subTopology.storesByKey())) {
                    Map<Integer, String> topics = new TreeMap<>();
                    upstream.inTask(List.of(node))
                            .flatMap(each ->
                                    each instanceof SourceNode source ? source.topics().stream() : Stream.empty())
                            .forEach(topic ->
                                    topics.put(count.applyAsInt(topic), topic + " with " + count.applyAsInt(topic)));
                    if (topics.size() > 1) {
                        throw new StartFailure(
                                StartFailure.Kind.INVALID_TOPOLOGY,
                                "Operator " + topology.nodeLabel(node.name()) + " gets the records of topic "
                                        + String.join(" and topic ", topics.values())
                                        + " partitions, so several tasks would have state for the same key. Put repartition() before"
                                        + " that operator, or set processing.order=arrival");
                    }
                }
            }
        }
    }

    /** Returns the total number of tasks. */
    public int taskCount() {
        return partitions.values().stream().mapToInt(Integer::intValue).sum();
    }

    private static int existing(String source, String topic, ToIntFunction<String> partitionCount) {
        int count = partitionCount.applyAsInt(topic);
        if (count < 0) {
            throw new StartFailure(
                    StartFailure.Kind.MISSING_SOURCE_TOPIC,
                    "Topic " + topic + ", which the operator " + source
                            + " reads, does not exist; create it before the application starts, or set create.missing.topics=true");
        }
        return count;
    }

    /**
     * Orders the sub-topologies so that the writers of a repartition topic come before its readers. The only exceptions
     * are topics that flow back upstream.
     */
    private static List<SubTopology> ordered(ProcessorTopology topology) {
        List<SubTopology> ordered = new ArrayList<>();
        List<SubTopology> waiting = new ArrayList<>(topology.subTopologies());
        while (!waiting.isEmpty()) {
            SubTopology next = waiting.stream()
                    .filter(subTopology -> waiting.stream()
                            .noneMatch(other -> other != subTopology && feeds(topology, other, subTopology)))
                    .findFirst()
                    .orElseGet(() -> firstInCycle(topology, waiting));
            waiting.remove(next);
            ordered.add(next);
        }
        return ordered;
    }

    /**
     * Returns the next sub-topology if the remaining ones form a cycle. The responses of foreign-key joins, which flow
     * back upstream, are the only allowed cycle.
     */
    private static SubTopology firstInCycle(ProcessorTopology topology, List<SubTopology> waiting) {
        if (FlushStages.hasCycle(topology)) {
            throw cycleFailure(topology, waiting);
        }
        BiPredicate<SubTopology, SubTopology> feeds = (from, into) -> feeds(topology, from, into);
        Set<String> unwritten = waiting.stream()
                .flatMap(subTopology -> subTopology.sinks().stream())
                .map(SinkNode::topic)
                .filter(topology::isRepartition)
                .collect(Collectors.toSet());
        // Only an input from outside of the cycle determines a number of tasks.
        List<SubTopology> entriesFirst = waiting.stream()
                .sorted(Comparator.comparing(subTopology ->
                        subTopology.sources().stream().allMatch(source -> unwritten.containsAll(source.topics()))))
                .toList();
        return WritersFirst.order(entriesFirst, feeds, feeds).get(0);
    }

    private static StartFailure cycleFailure(ProcessorTopology topology, List<SubTopology> waiting) {
        List<String> ways = waiting.stream()
                .flatMap(subTopology -> subTopology.sinks().stream())
                .filter(sink -> topology.isRepartition(sink.topic()))
                .map(sink -> topology.nodeLabel(sink.name()) + " to " + sink.topic())
                .toList();
        return new StartFailure("The repartition topics of the topology form a cycle (" + String.join(", ", ways)
                + "). Replace one of them by a topic of your own: write to it with to(), and read it with stream()");
    }

    private static boolean feeds(ProcessorTopology topology, SubTopology from, SubTopology into) {
        return from.sinks().stream()
                .map(SinkNode::topic)
                .filter(topology::isRepartition)
                .anyMatch(topic -> into.sources().stream()
                        .anyMatch(source -> source.topics().contains(topic)));
    }

    private static List<List<SubTopology>> groups(ProcessorTopology topology, List<SubTopology> ordered) {
        Map<Integer, List<SubTopology>> groupOf = new LinkedHashMap<>();
        for (SubTopology subTopology : ordered) {
            List<SubTopology> group = new ArrayList<>();
            for (SubTopology before : List.copyOf(ordered)) {
                List<SubTopology> other = groupOf.get(before.id());
                if (other != null && other != group && feeds(topology, before, subTopology)) {
                    group.addAll(other);
                    for (SubTopology member : other) {
                        groupOf.put(member.id(), group);
                    }
                }
            }
            group.add(subTopology);
            groupOf.put(subTopology.id(), group);
        }
        return List.copyOf(new LinkedHashSet<>(groupOf.values()));
    }
}
