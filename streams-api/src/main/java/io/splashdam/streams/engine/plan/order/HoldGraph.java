package io.splashdam.streams.engine.plan.order;

import io.splashdam.state.StoreShape;
import io.splashdam.state.StoreSpec;
import io.splashdam.streams.engine.graph.Reachable;
import io.splashdam.streams.engine.plan.order.PipelineGraph.Vertex;
import io.splashdam.streams.engine.topology.ProcessorNode;
import io.splashdam.streams.engine.topology.SourceNode;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.engine.topology.TopologyNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Says for whose held records the time of each node of an application waits (docs/internals/order.md#holds). A node waits for its
 * parents, and a source for the sinks that write its topics. The users of a store also wait for each other's parents:
 *
 * <pre>
 *   waits ▼  for ►   a writer   a reader
 *   a writer         yes        if the time of the store causes results, as with windows or a time to live
 *   a reader         yes        no
 * </pre>
 *
 * <p>The join of a stream with a plain table {@linkplain #ignoresTime does not wait} for that table.
 *
 * <p>A hold that runs in a circle would never end. If the wait for a node would close a circle, the waits for the parents
 * of that node replace it. Immutable.
 */
public final class HoldGraph {
    /** A circle is cut at the wait that is added last. */
    private static final Comparator<Users> BY_IMPORTANCE = Comparator.comparing(
                    (Users pair) -> !hasResultsByTime(pair.store))
            .thenComparing(pair -> !pair.writes(pair.other))
            .thenComparing(pair -> !pair.writes(pair.waiting));

    private final Map<Node, Set<Node>> awaited = new HashMap<>();

    private record Node(Vertex vertex, String name) {}

    /** One user of a store and another one, or the same one twice. */
    private record Users(Vertex vertex, StoreSpec store, ProcessorNode waiting, ProcessorNode other) {
        boolean isWait() {
            return !ignoresTime(waiting, store) && (writes(other) || (writes(waiting) && hasResultsByTime(store)));
        }

        boolean writes(ProcessorNode user) {
            return user.mayWrite(List.of(store.name()));
        }
    }

    /** @param vertices those of one application. No circle leads through another one */
    HoldGraph(PipelineGraph graph, Collection<Vertex> vertices) {
        List<Users> pairs = new ArrayList<>();
        for (Vertex vertex : vertices) {
            SubTopology sub = vertex.subTopology();
            for (TopologyNode each : sub.nodes()) {
                Node node = new Node(vertex, each.name());
                (each instanceof SourceNode source ? sinks(graph, vertex, source) : parentsOf(node))
                        .forEach(before -> add(node, before));
            }
            for (StoreSpec store : sub.stores()) {
                List<ProcessorNode> users = usersOf(sub, store).toList();
                users.forEach(waiting -> users.forEach(other -> pairs.add(new Users(vertex, store, waiting, other))));
            }
        }
        List<Users> waits =
                pairs.stream().filter(Users::isWait).sorted(BY_IMPORTANCE).toList();
        waits.forEach(pair -> addUnlessCircular(pair, false));
        // Replacements come last, so that they take the place of no other wait.
        waits.forEach(pair -> addUnlessCircular(pair, true));
    }

    /** Returns the nodes that a processor or sink waits for. All of them belong to its sub-topology. */
    public Stream<String> awaitedBy(Vertex vertex, String node) {
        return awaitedBy(new Node(vertex, node)).map(Node::name);
    }

    /** Returns true if a node only looks up the present rows of a store, whose timestamps do not affect its results. */
    static boolean ignoresTime(ProcessorNode user, StoreSpec store) {
        return user.operator().joinsWithTable()
                && !user.mayWrite(List.of(store.name()))
                && store.shape().kind() == StoreShape.Kind.KEY_VALUE
                && !hasResultsByTime(store);
    }

    public static Stream<ProcessorNode> usersOf(SubTopology subTopology, StoreSpec store) {
        return subTopology.nodes().stream()
                .flatMap(node -> node instanceof ProcessorNode processor ? Stream.of(processor) : Stream.empty())
                .filter(node -> node.stores().contains(store.name()));
    }

    private Stream<Node> awaitedBy(Node node) {
        return awaited.getOrDefault(node, Set.of()).stream();
    }

    private void add(Node waiting, Node other) {
        awaited.computeIfAbsent(waiting, any -> new LinkedHashSet<>()).add(other);
    }

    private void addUnlessCircular(Users pair, boolean isReplacing) {
        Node waiting = new Node(pair.vertex, pair.waiting.name());
        Node other = new Node(pair.vertex, pair.other.name());
        Predicate<Node> isCircular =
                node -> Reachable.from(List.of(node), this::awaitedBy).contains(waiting);
        Reachable.from(
                        parentsOf(other).toList(),
                        node -> isReplacing && isCircular.test(node) ? parentsOf(node) : Stream.empty())
                .stream()
                .filter(isCircular.negate())
                .forEach(node -> add(waiting, node));
    }

    private static Stream<Node> parentsOf(Node child) {
        return child.vertex.subTopology().parentsOf(child.name).map(name -> new Node(child.vertex, name));
    }

    /** A topic that closes a loop passes on no holds. */
    private static Stream<Node> sinks(PipelineGraph graph, Vertex reader, SourceNode source) {
        OrderedApplication application = reader.application();
        return source.topics().stream()
                .map(application::logTopic)
                .flatMap(topic -> (application.isRepartition(topic)
                                ? graph.writers(topic)
                                : graph.writersBefore(topic, reader))
                        .stream().flatMap(writer -> writer.sinksOf(topic).map(sink -> new Node(writer, sink))));
    }

    private static boolean hasResultsByTime(StoreSpec store) {
        StoreShape shape = store.shape();
        return shape.kind() == StoreShape.Kind.KEY_VALUE
                ? shape.isExpiring()
                : shape.kind() != StoreShape.Kind.VERSIONED;
    }
}
