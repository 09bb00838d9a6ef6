package io.splashdam.streams.engine.time;

import io.splashdam.state.StoreShape;
import io.splashdam.streams.engine.time.OrderPlan.Application;
import io.splashdam.streams.engine.time.PipelineGraph.Part;
import io.splashdam.streams.engine.topology.OperatorSpec.OrderUse;
import io.splashdam.streams.engine.topology.ProcessorNode;
import io.splashdam.streams.engine.topology.SinkNode;
import io.splashdam.streams.engine.topology.SourceNode;
import io.splashdam.streams.engine.topology.TopologyNode;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the nodes that need their records in order, because they or nodes behind them can observe it. Immutable. */
final class Observers {
    private final PipelineGraph graph;
    private final Map<Node, TopologyNode> nodes = new HashMap<>();
    private final Set<Node> ordered;

    private record Node(Part part, String name) {}

    Observers(PipelineGraph graph) {
        this.graph = graph;
        graph.parts()
                .forEach(part ->
                        part.subTopology().nodes().forEach(node -> nodes.put(new Node(part, node.name()), node)));
        this.ordered = PipelineGraph.reach(
                nodes.keySet().stream().filter(this::observes).toList(),
                node -> Stream.of(before(node), sharingStores(node), clockSources(node))
                        .flatMap(each -> each));
    }

    boolean needsOrder(Part part, String node) {
        return ordered.contains(new Node(part, node));
    }

    private boolean observes(Node node) {
        if (endsRepartitionedStream(node)) {
            return true;
        }
        if (!(nodes.get(node) instanceof ProcessorNode processor)) {
            return false;
        }
        if (processor.stores().isEmpty() && !processor.operator().isTableSource()) {
            return processor.operator().isCustom();
        }
        boolean hasTime = node.part.subTopology().stores().stream()
                .filter(store -> processor.stores().contains(store.name()))
                .anyMatch(store -> store.shape().kind() != StoreShape.Kind.KEY_VALUE
                        || store.shape().isExpiring());
        return hasTime
                || switch (processor.operator().orderUse()) {
                    case DELAYS, CONVERGES -> false;
                    case COUNTS -> receivesUpdates(node);
                    case OBSERVES -> !(processor.operator().isTableSource() && hasOneSequence(node));
                };
    }

    /** Behind a repartitioning, one task has all records of a key, so a consumer or {@code foreach} can see their order. */
    private boolean endsRepartitionedStream(Node node) {
        Application application = node.part.application();
        boolean isLast = nodes.get(node) instanceof SinkNode sink
                ? !application.topology().isRepartition(sink.topic())
                : node.part.subTopology().childrenOf(node.name).isEmpty();
        return isLast
                && !receivesUpdates(node)
                && !(nodes.get(node) instanceof ProcessorNode processor
                        && !processor.stores().isEmpty())
                && node.part.inputs().stream().anyMatch(application::isRepartition);
    }

    /** How many updates a table has depends on caches and on order. */
    private boolean receivesUpdates(Node node) {
        return PipelineGraph.reach(before(node).toList(), this::before).stream()
                .anyMatch(each -> nodes.get(each) instanceof ProcessorNode processor
                        && !processor.stores().isEmpty()
                        && processor.operator().orderUse() != OrderUse.DELAYS);
    }

    /** Returns true if the rows of a table come from one partition of the input, or end with the same values in any order. */
    private boolean hasOneSequence(Node table) {
        List<Node> parents = before(table).toList();
        TopologyNode parent = parents.size() == 1 ? nodes.get(parents.get(0)) : null;
        return parent instanceof SourceNode source
                ? source.topics().size() == 1
                        && before(parents.get(0)).findAny().isEmpty()
                : parent instanceof ProcessorNode processor
                        && processor.operator().orderUse() == OrderUse.CONVERGES;
    }

    /** Returns the parents of a node, or the sinks that write the topics of a source. */
    private Stream<Node> before(Node node) {
        TopologyNode found = nodes.get(node);
        if (found instanceof SourceNode source) {
            return source.topics().stream()
                    .map(node.part.application()::logTopic)
                    .flatMap(this::sinks);
        }
        return Stream.ofNullable(found).flatMap(each -> each.parents().stream()).map(name -> new Node(node.part, name));
    }

    private Stream<Node> sinks(String topic) {
        return graph.writers(topic).stream()
                .flatMap(part -> part.subTopology().sinks().stream()
                        .filter(sink ->
                                part.application().logTopic(sink.topic()).equals(topic))
                        .map(SinkNode::name)
                        .map(name -> new Node(part, name)));
    }

    /** All sources of a task advance its watermark, and the stream time of its processors. */
    private Stream<Node> clockSources(Node node) {
        boolean seesTaskTime = nodes.get(node) instanceof ProcessorNode processor
                && (processor.operator().isCustom() || graph.watermarkBoundMs(node.part) >= 0);
        return seesTaskTime
                ? node.part.subTopology().sources().stream().map(source -> new Node(node.part, source.name()))
                : Stream.empty();
    }

    private Stream<Node> sharingStores(Node node) {
        List<String> stores = nodes.get(node) instanceof ProcessorNode processor ? processor.stores() : List.of();
        return stores.isEmpty()
                ? Stream.empty()
                : node.part.subTopology().nodes().stream()
                        .filter(other ->
                                other instanceof ProcessorNode user && !Collections.disjoint(stores, user.stores()))
                        .map(other -> new Node(node.part, other.name()));
    }
}
