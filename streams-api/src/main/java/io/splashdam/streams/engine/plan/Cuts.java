package io.splashdam.streams.engine.plan;

import io.splashdam.streams.engine.graph.Reachable;
import io.splashdam.streams.engine.operator.RowPartitioner;
import io.splashdam.streams.engine.plan.order.Upstream;
import io.splashdam.streams.engine.task.IdPartitioner;
import io.splashdam.streams.engine.topology.KeyRoute;
import io.splashdam.streams.engine.topology.ProcessorNode;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.Repartition;
import io.splashdam.streams.engine.topology.SinkNode;
import io.splashdam.streams.engine.topology.SourceNode;
import io.splashdam.streams.engine.topology.TopologyNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Splits the sub-topologies whose records come back to them, so that results always go to later tasks
 * (docs/internals/order.md#the-planner).
 *
 * <pre>
 *   orders ─┬─► groupBy ══► count ─┐              orders ─┬─► groupBy ══► count ─┐
 *           └──────────────────────┴─► join               ╘══════════════════════╧─► join
 * </pre>
 *
 * <p>It begins with all possible cuts, and undoes each one that no topic needs. Used once, by one thread.
 */
final class Cuts {
    private static final String ENTRY = "cuts";

    private final Draft draft;
    private final ProcessorTopology topology;
    private final Upstream graph;
    private final StreamSerdes serdes;
    private final List<TopologyNode> nodes;

    /** Leads from each sink to the source that reads its topic. */
    private final List<Edge> topics = new ArrayList<>();

    /** For each node, those that must be in the same or in a later sub-topology. */
    private final Map<String, List<String>> notBefore = new HashMap<>();

    private record Edge(TopologyNode from, TopologyNode to) {}

    private Cuts(Draft draft) {
        this.draft = draft;
        this.topology = draft.topology();
        this.graph = new Upstream(topology);
        this.serdes = new StreamSerdes(topology);
        this.nodes = topology.subTopologies().stream()
                .flatMap(subTopology -> subTopology.nodes().stream())
                .toList();
        for (TopologyNode from : nodes) {
            for (TopologyNode to : nodes) {
                if (from instanceof SinkNode sink
                        && to instanceof SourceNode source
                        && source.topics().contains(sink.topic())) {
                    topics.add(new Edge(from, to));
                    successors(from.name()).add(to.name());
                }
            }
        }
    }

    static void apply(Draft draft) {
        Cuts cuts = new Cuts(draft);
        if (!cuts.topics.isEmpty() && (!draft.layout().get(ENTRY).isEmpty() || cuts.mayBegin())) {
            cuts.cut();
        }
    }

    /** A cut hashes keys, which would undo the placement that a program has chosen. Inherited layouts stay if they can run. */
    private boolean mayBegin() {
        return draft.mayRewrite()
                && nodes.stream()
                        .noneMatch(
                                node -> node instanceof SourceNode source && source.route() == KeyRoute.Direct.DECLARED)
                && topics.stream()
                        .map(edge -> (SinkNode) edge.from)
                        .filter(sink -> !(sink.partitioner() instanceof IdPartitioner))
                        .noneMatch(sink -> sink.partitioner() instanceof RowPartitioner && !ForwardJoins.isOwn(sink))
                && (!draft.isInherited()
                        || !Planner.order(draft, draft.likelyExchange(), List.of())
                                .conflicts()
                                .isEmpty());
    }

    private void cut() {
        List<Edge> copies = new ArrayList<>();
        List<Edge> streams = new ArrayList<>();
        for (Edge edge : edgesWithinTasks()) {
            successors(edge.from.name()).add(edge.to.name());
            if (TableCopies.canCopy(topology, edge.from)) {
                copies.add(edge);
            } else if (canExchange(edge)) {
                streams.add(edge);
            } else {
                successors(edge.to.name()).add(edge.from.name());
            }
        }
        // A copy costs more than an exchange, and an exchange costs less behind the filters.
        long unavoidable = returningTopics();
        copies.removeIf(edge -> undo(edge, unavoidable));
        streams.removeIf(edge -> undo(edge, unavoidable));
        byTargetTasks(streams).forEach(this::insertExchange);
        byTargetTasks(copies)
                .forEach(edges -> TableCopies.insert(draft, (ProcessorNode) edges.get(0).from, targets(edges)));
        if (!copies.isEmpty() || !streams.isEmpty()) {
            draft.record(ENTRY, "true");
        }
    }

    /** Returns the edges from parents to children, and from the first user of each store to its other users. */
    private List<Edge> edgesWithinTasks() {
        List<Edge> edges = new ArrayList<>();
        Map<String, TopologyNode> firstUsers = new HashMap<>();
        for (TopologyNode node : nodes) {
            node.parents().forEach(parent -> edges.add(new Edge(graph.node(parent), node)));
            for (String store : node instanceof ProcessorNode user ? user.stores() : List.<String>of()) {
                TopologyNode first = firstUsers.putIfAbsent(store, node);
                if (first != null) {
                    edges.add(new Edge(first, node));
                }
            }
        }
        return edges;
    }

    private boolean canExchange(Edge edge) {
        return edge.to.parents().contains(edge.from.name())
                && serdes.isStream(edge.from)
                && serdes.keys(edge.from).isPresent()
                && serdes.values(edge.from).isPresent()
                && nodes.stream().noneMatch(node -> needsPlacementOfProducers(node, edge.to));
    }

    /** A processor with a store may rely on its input having related keys in one partition. */
    private boolean needsPlacementOfProducers(TopologyNode node, TopologyNode moved) {
        if (!(node instanceof ProcessorNode own)
                || !own.operator().isCustom()
                || own.stores().isEmpty()) {
            return false;
        }
        List<String> before =
                graph.inTask(List.of(node)).map(TopologyNode::name).toList();
        return before.contains(moved.name()) && topics.stream().noneMatch(topic -> before.contains(topic.to.name()));
    }

    /** Puts both ends of an edge into one sub-topology, unless more topics would then lead back. */
    private boolean undo(Edge cut, long unavoidable) {
        List<String> ofTarget = successors(cut.to.name());
        ofTarget.add(cut.from.name());
        if (returningTopics() == unavoidable) {
            return true;
        }
        ofTarget.remove(cut.from.name());
        return false;
    }

    private long returningTopics() {
        return topics.stream()
                .filter(topic -> reachedFrom(topic.to).contains(topic.from.name()))
                .count();
    }

    private Set<String> reachedFrom(TopologyNode node) {
        return Reachable.from(List.of(node.name()), each -> successors(each).stream());
    }

    private List<String> successors(String node) {
        return notBefore.computeIfAbsent(node, any -> new ArrayList<>());
    }

    /** Groups the cuts that can share an exchange. The nodes of one sub-topology all reach the same nodes. */
    private Collection<List<Edge>> byTargetTasks(List<Edge> cuts) {
        return cuts.stream()
                .collect(Collectors.groupingBy(
                        edge -> List.of(edge.from.name(), reachedFrom(edge.to)),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .values();
    }

    private static List<String> targets(List<Edge> edges) {
        return edges.stream().map(edge -> edge.to.name()).distinct().toList();
    }

    private void insertExchange(List<Edge> edges) {
        TopologyNode from = edges.get(0).from;
        String reason = "the records of " + topology.nodeLabel(from.name()) + " meet their own results";
        draft.edit(builder -> builder.insertExchange(
                new Repartition(topicName(from), 0, false, reason),
                from.name(),
                targets(edges),
                serdes.keys(from).orElseThrow().serde(),
                serdes.values(from).orElseThrow().serde()));
    }

    /** Names an exchange after an input, because the names of nodes change when operators are added. */
    private String topicName(TopologyNode from) {
        String input = graph.of(List.of(from))
                .flatMap(node -> node instanceof SourceNode source && source.pattern() == null
                        ? source.topics().stream()
                        : Stream.empty())
                .filter(topic -> !topology.isRepartition(topic))
                .min(Comparator.naturalOrder())
                .orElse("pattern");
        return draft.unusedName(input + "-forward-") + "-repartition";
    }
}
