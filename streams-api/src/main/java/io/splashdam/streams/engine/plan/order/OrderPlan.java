package io.splashdam.streams.engine.plan.order;

import io.splashdam.state.StoreShape;
import io.splashdam.streams.engine.plan.order.PipelineGraph.Vertex;
import io.splashdam.streams.engine.topology.ProcessorNode;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.SourceNode;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.engine.topology.TopologyNode;
import io.splashdam.streams.engine.watermark.WriterTime;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Says where one application has to keep the order of its pipeline (docs/internals/order.md#the-order). Topics have their names
 * in its topology. Immutable.
 */
public final class OrderPlan {
    /** The plan of {@code processing.order=arrival}: each task takes its records by timestamp, as in Kafka Streams. */
    public static final OrderPlan ARRIVAL = new OrderPlan("", false, List.of());

    private final String applicationId;
    private final List<OrderedApplication> pipeline;
    private final Chain chain;
    private final PipelineGraph graph;
    private final Observers observers;
    private final OrderedTopics topics;
    private final HoldGraph holds;
    private final InputHoldPlan inputHolds;
    private final int applicationNumber;
    private final Map<Integer, Vertex> vertices = new HashMap<>();
    private final Map<Integer, CallStages> stages = new HashMap<>();
    private final Set<Integer> ordered = new HashSet<>();
    private final Set<Integer> sequenced = new HashSet<>();
    private final Set<Integer> timed = new HashSet<>();
    private final Set<Integer> behindHolders = new HashSet<>();
    private final Set<String> withPositions = new HashSet<>();
    private final Map<Integer, ExchangeOrder> exchangeOrders = new HashMap<>();
    private final SortedSet<String> warnings = new TreeSet<>();

    /**
     * Creates the plan of one application.
     *
     * @param isLocal true if it has {@code exchange=local}
     * @param pipeline all applications that keep the order, including this one
     */
    public OrderPlan(String applicationId, boolean isLocal, List<OrderedApplication> pipeline) {
        this(applicationId, isLocal, pipeline, Chain.NONE);
    }

    public OrderPlan(String applicationId, boolean isLocal, List<OrderedApplication> pipeline, Chain chain) {
        this.applicationId = applicationId;
        this.pipeline = pipeline;
        this.chain = chain;
        this.graph = new PipelineGraph(
                Stream.concat(pipeline.stream(), chain.writers().stream()).toList());
        this.observers = new Observers(graph, chain);
        this.inputHolds = new InputHoldPlan(graph, observers);
        this.applicationNumber = applicationId.hashCode() & 0xff_ffff;
        graph.verticesOf(applicationId)
                .forEach(vertex -> vertices.put(vertex.subTopology().id(), vertex));
        this.topics = new OrderedTopics(graph, observers, chain, vertices.values(), isLocal);
        warnings.addAll(topics.warnings());
        vertices.values().forEach(this::findPositionedOutputs);
        vertices.values().forEach(vertex -> warnings.addAll(observers.joinsOutOfOrder(vertex)));
        for (Vertex vertex : vertices.values()) {
            if (!stages.containsKey(vertex.subTopology().id())) {
                planTogether(isLocal ? graph.connected(vertex) : List.of(vertex), isLocal);
            }
        }
        this.holds = new HoldGraph(graph, timed.isEmpty() ? List.of() : vertices.values());
    }

    /** Returns the plan of an application that is not part of a pipeline. */
    public static OrderPlan alone(String applicationId, boolean isLocal, ProcessorTopology topology) {
        return new OrderPlan(applicationId, isLocal, List.of(new OrderedApplication(applicationId, topology, isLocal)));
    }

    /** Returns the plan with which a thread that has all tasks bypasses the repartition topics. */
    public OrderPlan inMemory() {
        List<OrderedApplication> members = pipeline.stream()
                .map(each -> each.id().equals(applicationId) ? each.inMemory() : each)
                .toList();
        return new OrderPlan(applicationId, true, members, chain);
    }

    private void findPositionedOutputs(Vertex writer) {
        writer.subTopology().sinks().forEach(sink -> {
            String topic = sink.topic();
            if (isOrderedForOthers(writer.application(), writer.application().logTopic(topic))
                    || topics.isMerged(topic)) {
                withPositions.add(topic);
            }
        });
    }

    /** Returns true if another application than its writer needs the order of a topic, which has its name in the log. */
    public boolean isOrderedForOthers(OrderedApplication writer, String topic) {
        return topics.isOrderedForOthers(writer, topic);
    }

    /** Plans sub-topologies that take their records in one order. */
    private void planTogether(Collection<Vertex> together, boolean isLocal) {
        ProcessorTopology topology = together.iterator().next().application().topology();
        List<SubTopology> all = together.stream().map(Vertex::subTopology).toList();
        Set<String> orderedNodes = all.stream()
                .flatMap(subTopology -> subTopology.nodes().stream()
                        .map(node -> node.name())
                        .filter(node -> needsOrder(subTopology, node)))
                .collect(Collectors.toSet());
        Map<Boolean, Set<String>> written = all.stream()
                .flatMap(subTopology -> subTopology.sinks().stream())
                .map(sink -> sink.topic())
                .collect(Collectors.partitioningBy(
                        topic -> isLocal && topology.isRepartition(topic), Collectors.toSet()));
        Set<String> exchanges = written.getOrDefault(true, Set.of());
        CallStages calls = new CallStages(all, orderedNodes::contains, exchanges::contains);
        calls.blocking()
                .forEach(
                        call -> warnings.add(
                                topology.nodeLabel(call)
                                        + " makes one call at a time, because operators before and behind"
                                        + " it share a store. Move these operators to one side of the call, or set processing.order=arrival"));
        boolean isSequenced = !calls.calls().isEmpty()
                || written.getOrDefault(false, Set.of()).stream().anyMatch(withPositions::contains);
        withPositions.removeAll(exchanges);
        boolean isTimed = together.stream().anyMatch(this::commitsTimes) && !orderedNodes.isEmpty();
        boolean isBehindHolders = together.stream().anyMatch(this::isBehindHolders) && isTimed;
        // A single exchange keeps the order in batches too, which read their keys ahead.
        // However, the rest of a batch cannot wait for postponed deletions.
        boolean allowsBatches = !isSequenced
                && !isBehindHolders
                && exchanges.size() <= 1
                && all.stream().noneMatch(SubTopology::hasExpiry);
        ExchangeOrder exchangeOrder = new ExchangeOrder(together, exchanges, observers, topics, allowsBatches);
        for (SubTopology subTopology : all) {
            stages.put(subTopology.id(), calls);
            exchangeOrders.put(subTopology.id(), exchangeOrder);
            if (!orderedNodes.isEmpty()) {
                ordered.add(subTopology.id());
            }
            if (isSequenced) {
                sequenced.add(subTopology.id());
            }
            if (isTimed) {
                timed.add(subTopology.id());
            }
            if (isBehindHolders) {
                behindHolders.add(subTopology.id());
            }
        }
    }

    /** Returns true if a sub-topology of any application commits a {@link WriterTime} for each topic that it writes with positions. */
    public boolean commitsTimes(Vertex vertex) {
        return isBehindHolders(vertex)
                || inputHolds.reaches(vertex)
                || vertex.subTopology().hasTimers();
    }

    /** Returns true if a sub-topology of any application has watermarks or held records before it, and not only the holds of inputs. */
    public boolean isBehindHolders(Vertex vertex) {
        // A separately started application need not know all applications before it.
        return vertex.application().isSummary()
                ? limitsTime(vertex)
                : graph.upstream(vertex).stream().anyMatch(this::limitsTime);
    }

    /** Returns the hash that the tasks commit, or {@link Lineage#NONE} if none of them has times to commit. */
    public long lineage() {
        return timed.isEmpty()
                ? Lineage.NONE
                : vertex(timed.iterator().next()).application().lineage();
    }

    /** Returns true if a sub-topology has watermarks, or a node whose records later operators wait for. */
    private boolean limitsTime(Vertex vertex) {
        return vertex.subTopology().sources().stream().anyMatch(source -> source.watermarks() != null)
                || vertex.subTopology().nodes().stream().anyMatch(node -> observers.holdsStreamTime(vertex, node));
    }

    /** Returns true if a node advances to its postponed stream time as soon as the holds before it end (docs/internals/order.md#holds). */
    public boolean catchesUp(int subTopology, TopologyNode node) {
        return isTimed(subTopology)
                && watermarkBoundMs(subTopology) < 0
                && new Upstream(vertex(subTopology).application().topology()).hasWindows(node);
    }

    /** Requires a sub-topology that {@link #isTimed}. */
    public HoldGraph holds() {
        return holds;
    }

    public InputHoldPlan inputHolds() {
        return inputHolds;
    }

    public Observers observers() {
        return observers;
    }

    public PipelineGraph graph() {
        return graph;
    }

    /** Returns the places at which an operator needs the order but cannot get it, each with a remedy. */
    public SortedSet<String> conflicts() {
        return topics.conflicts();
    }

    /** Returns what the user should know about a plan that can run. */
    public SortedSet<String> warnings() {
        return Collections.unmodifiableSortedSet(warnings);
    }

    /**
     * Returns the repartition topics that need order in the cycle of a sub-topology, such as those of a foreign-key join.
     */
    public Set<String> returningTopics(int subTopology) {
        return topics.returning(subTopology);
    }

    /** See {@link Upstream#sourcesThatMeetBehindHolders}. */
    public List<Set<SourceNode>> sourcesThatMeetBehindHolders() {
        return vertices.values().stream()
                .findAny()
                .map(vertex -> new Upstream(vertex.application().topology())
                        .sourcesThatMeetBehindHolders(
                                chain.hasWindowsBehind() ? this::namesWriters : this::hasPositions))
                .orElse(List.of());
    }

    /** Returns true for an operator of the DSL with windows, with a history, or with records that event time releases. */
    public static boolean closesByTime(ProcessorTopology topology, ProcessorNode node) {
        return new Upstream(topology).hasWindows(node)
                || (!node.operator().isCustom()
                        && node.stores().stream()
                                .flatMap(store -> topology.storeSpec(store).stream())
                                .anyMatch(store -> store.shape().kind() == StoreShape.Kind.VERSIONED));
    }

    /** Returns how the partitions of a topic hold time for a source, or null if they do not. */
    public @Nullable InputWait inputWait(int subTopology, SourceNode source, String topic) {
        return isTimed(subTopology)
                        && !vertex(subTopology).application().topology().isRepartition(topic)
                ? inputHolds.of(vertex(subTopology), source, awaitedWriters(topic))
                : null;
    }

    /** Returns the {@linkplain OrderedApplication#waitMs wait} of the application that has a sub-topology. */
    public long waitMs(int subTopology) {
        return vertices.containsKey(subTopology)
                ? vertex(subTopology).application().waitMs()
                : 0;
    }

    /** Returns true if the holds of inputs can reach the windows of a sub-topology. */
    public boolean hasInputHolds(int subTopology) {
        return isTimed(subTopology) && inputHolds.reaches(vertex(subTopology));
    }

    /** Returns true if a join has to report the records that are older than its table, because no window finds them late. */
    public boolean reportsOlderRecords(int subTopology, String join) {
        Vertex vertex = vertices.get(subTopology);
        return vertex != null && vertex.application().waitMs() != 0 && observers.joinsEventTimes(vertex, join);
    }

    /** Returns true if the wait of an input of the pipeline delays output, such as final results. */
    public boolean waitDelaysOutput() {
        return inputHolds.delaysOutput();
    }

    private boolean merges(Vertex vertex) {
        return vertex.subTopology().sources().stream()
                .flatMap(source -> source.topics().stream())
                .anyMatch(topics::isMerged);
    }

    /** Returns the topics whose readers wait for their writers. */
    public Set<String> mergedTopics() {
        return topics.merged();
    }

    /** Returns the number that orders applications when they read the same record. They need not know each other. */
    public int applicationNumber() {
        return applicationNumber;
    }

    /** Returns true if any task takes its records by position. */
    public boolean isOrdered() {
        return !ordered.isEmpty();
    }

    /** Returns true if the tasks of a sub-topology take their records by position. */
    public boolean isOrdered(int subTopology) {
        return ordered.contains(subTopology);
    }

    /** Returns true if these tasks need a {@code Sequencer}. */
    public boolean isSequenced(int subTopology) {
        return sequenced.contains(subTopology);
    }

    /** Returns true if other tasks can observe in which order the tasks of a node release their records at the end of the input. */
    public boolean endsTaskByTask(int subTopology, String node) {
        return isSequenced(subTopology) && observers.releasesToObservers(vertex(subTopology), node);
    }

    /** Returns true if windows or joins wait for records that event time releases in this application. */
    public boolean hasHoldsBeforeWindows() {
        return vertices.values().stream()
                .anyMatch(vertex -> vertex.subTopology().nodes().stream()
                        .anyMatch(node -> observers.releasesToWindows(vertex, node.name())));
    }

    /** Returns true if any task has watermarks, held records or an input that holds time before it. */
    public boolean isTimed() {
        return !timed.isEmpty();
    }

    /** Returns true if the time of these tasks depends on watermarks or on holds. */
    public boolean isTimed(int subTopology) {
        return timed.contains(subTopology);
    }

    /** Returns true if that time depends on more than the holds of inputs. It may then change with each record. */
    public boolean isBehindHolders(int subTopology) {
        return behindHolders.contains(subTopology);
    }

    /** See {@link PipelineGraph#watermarkBoundMs}. */
    public long watermarkBoundMs(int subTopology) {
        return vertices.containsKey(subTopology) ? graph.watermarkBoundMs(vertex(subTopology)) : -1;
    }

    /** Returns true if the reader of a topic gets watermarks from its writers. */
    public boolean passesWatermarks(String topic) {
        return awaitedWriters(topic).stream()
                .anyMatch(writer ->
                        writer.application().topology().isRepartition(topic) && graph.watermarkBoundMs(writer) >= 0);
    }

    /** Returns true if a sub-topology of this application gets watermarks through the log, and commits them for later sub-topologies. */
    public boolean relaysWatermarks(Vertex vertex) {
        return vertices.containsValue(vertex)
                && !graph.isInCycle(vertex)
                && vertex.subTopology().sources().stream()
                        .flatMap(source -> source.topics().stream())
                        .anyMatch(this::passesWatermarks)
                && vertex.subTopology().sinks().stream()
                        .anyMatch(sink -> hasPositions(sink.topic()) && passesWatermarks(sink.topic()));
    }

    /** Returns the sub-topologies whose records reach a repartition topic without another topic in between. */
    public Set<Integer> before(String repartition) {
        return vertices.values().stream()
                .filter(vertex -> vertex.subTopology().sinks().stream()
                        .anyMatch(sink -> sink.topic().equals(repartition)))
                .flatMap(vertex -> graph.repartitionedInto(vertex).stream())
                .map(vertex -> vertex.subTopology().id())
                .collect(Collectors.toSet());
    }

    /** Returns what happens to the updates of a sub-topology's tables, or nothing for the order of arrival. */
    public Optional<TableUpdates> updates(int subTopology) {
        return Optional.ofNullable(vertices.get(subTopology)).map(vertex -> new TableUpdates(this, vertex));
    }

    /** See {@link TableUpdates#describe}. */
    public String describeUpdates(SubTopology subTopology, TopologyNode node) {
        return updates(subTopology.id()).map(updates -> updates.describe(node)).orElse("");
    }

    /** Returns true if a node, or one behind it, can observe the order and the number of its records. */
    public boolean needsOrder(SubTopology subTopology, String node) {
        Vertex own = vertices.get(subTopology.id());
        return own != null && observers.needsOrder(own, node);
    }

    /** Returns false if the pipeline and its known readers have no windows, joins of streams or other operators with time. */
    public boolean usesTime() {
        return vertices.isEmpty() || chain.hasWindowsBehind() || observers.usesTime();
    }

    public CallStages stages(int subTopology) {
        return stages.getOrDefault(subTopology, CallStages.NONE);
    }

    /** Returns the writers whose records the reader of a topic merges. Without any, it is read like a source. */
    public List<Vertex> awaitedWriters(String topic) {
        return topics.awaitedWriters(topic);
    }

    /** Returns the sub-topologies of all applications for whose progress records may wait. */
    public Set<Vertex> upstream() {
        return topics.upstream();
    }

    /** Returns the sub-topologies whose records are merged with those of other tasks, here or later. */
    public Set<Vertex> merged() {
        return vertices.values().stream()
                .filter(this::merges)
                .flatMap(vertex -> graph.upstream(vertex).stream())
                .filter(vertex -> !isFound(vertex))
                .collect(Collectors.toSet());
    }

    /** Returns true if the records for a topic carry their writer and position. */
    public boolean hasPositions(String topic) {
        return withPositions.contains(topic);
    }

    /** Returns true if the records for a topic have positions, or else a {@code WriterHeader}. */
    public boolean namesWriters(String topic) {
        return hasPositions(topic) || chain.outputs().contains(topic);
    }

    /** Returns true if a writer of a topic has claimed it; see {@code WriterHeader}. */
    public boolean claims(Vertex writer, String topic) {
        Set<String> claimed = vertices.containsValue(writer) && !hasPositions(topic)
                ? chain.claimed()
                : writer.application().claimed();
        return claimed.contains(topic) && writer.isFirstWriter(topic);
    }

    /** See {@link Chain#hasWindowsBehind}. */
    public boolean hasWindowsBehind() {
        return chain.hasWindowsBehind();
    }

    public boolean isFound(Vertex vertex) {
        return isFound(vertex.application().id());
    }

    /** Returns true if an application is known only from its announcement, so that waits for it are limited. */
    public boolean isFound(String applicationId) {
        return chain.hasWriter(applicationId);
    }

    /** Returns when the records of an exchange in memory pass the operators behind it. */
    public Delivery delivery(String topic) {
        return exchangeOrders.values().stream()
                .flatMap(each -> each.delivery(topic).stream())
                .findAny()
                .orElse(Delivery.IN_BATCHES);
    }

    /** Returns true if the records of an exchange in memory wait for those of a lower depth. */
    public boolean isQueued(String topic) {
        return exchangeOrders.values().stream().anyMatch(each -> each.isQueued(topic));
    }

    /**
     * Returns the steps in memory before a sub-topology that the {@code Sequencer} does not count. Its sources subtract
     * them from the depth, and its sinks add them. Only differences matter, so the number can be negative.
     */
    public int level(int subTopology) {
        ExchangeOrder found = exchangeOrders.get(subTopology);
        return found == null ? 0 : found.level(subTopology);
    }

    /** Returns what a sink adds to the depth of the positions that it writes. */
    public int addedDepth(int subTopology, String topic) {
        return level(subTopology)
                + Depths.steps(vertex(subTopology).application().topology(), topic);
    }

    /** Returns true if these tasks, or those that they are merged with, can read several results of one source record. */
    public boolean readsResults(int subTopology) {
        ExchangeOrder found = exchangeOrders.get(subTopology);
        return found != null && found.readsResults();
    }

    /**
     * Returns true if the plan has no conflicts, and orders all results by depth. Queued records cannot wait for further
     * results of their source record that are still in the log, because a commit cannot store them.
     */
    public boolean isExact() {
        return conflicts().isEmpty() && exchangeOrders.values().stream().allMatch(ExchangeOrder::isExact);
    }

    /** Returns true if an operator may observe in which order different paths deliver the results of one record. */
    public boolean observesPaths() {
        return ordered.stream().map(this::vertex).anyMatch(graph::hasSeveralPaths);
    }

    public Vertex vertex(int subTopology) {
        return Objects.requireNonNull(vertices.get(subTopology));
    }
}
