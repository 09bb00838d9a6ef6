package io.splashdam.streams.engine.app;

import io.splashdam.broker.console.InstanceReport.Kind;
import io.splashdam.broker.console.InstanceReport.Node;
import io.splashdam.streams.engine.plan.Conversions;
import io.splashdam.streams.engine.plan.order.OrderPlan;
import io.splashdam.streams.engine.topology.CallSite;
import io.splashdam.streams.engine.topology.ProcessorNode;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.SinkNode;
import io.splashdam.streams.engine.topology.SourceNode;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.engine.topology.TopologyNode;
import java.util.List;
import java.util.stream.Stream;

/** Holds the nodes of a topology in the form of reports. */
record ReportedNodes(ProcessorTopology topology, OrderPlan order, List<Node> nodes) {
    private static final List<String> SINGLE_STEPS = List.of("deduplicate", "top", "topPerWindow");

    static ReportedNodes of(ProcessorTopology topology, OrderPlan order, InstanceContext context) {
        var conversions = new Conversions(
                topology, context.exchange(), context.settings().serdes().value());
        return new ReportedNodes(
                topology,
                order,
                Stream.concat(topology.subTopologies().stream(), topology.globals().stream())
                        .flatMap(subTopology -> subTopology.nodes().stream()
                                .map(node -> node(
                                        topology,
                                        context.applicationId(),
                                        subTopology,
                                        node,
                                        conversions.of(node),
                                        order.describeUpdates(subTopology, node))))
                        .toList());
    }

    private static Node node(
            ProcessorTopology topology,
            String applicationId,
            SubTopology subTopology,
            TopologyNode node,
            String conversion,
            String updates) {
        CallSite call = topology.nodeCallSite(node.name()).orElse(new CallSite("", "", 0));
        return new Node(
                node.name(),
                switch (node) {
                    case SourceNode _ -> Kind.SOURCE;
                    case ProcessorNode _ -> Kind.PROCESSOR;
                    case SinkNode _ -> Kind.SINK;
                },
                subTopology.id(),
                node.parents(),
                topics(node).stream()
                        .map(topic -> topology.logTopic(applicationId, topic))
                        .toList(),
                node instanceof ProcessorNode processor ? processor.stores() : List.of(),
                call.method(),
                call.place(),
                topics(node).stream().allMatch(topic -> isInner(topology, topic, call)) ? call.number() : 0,
                conversion,
                updates);
    }

    /** Returns true for the topics of the planner, of foreign-key joins, and inside the calls of {@link #SINGLE_STEPS}. */
    private static boolean isInner(ProcessorTopology topology, String topic, CallSite call) {
        boolean isHidden = !topic.endsWith("-repartition") || SINGLE_STEPS.contains(call.method());
        return topology.isInserted(topic) || (topology.isRepartition(topic) && isHidden);
    }

    private static List<String> topics(TopologyNode node) {
        return switch (node) {
            case SourceNode source -> source.topicsOrPattern();
            case ProcessorNode _ -> List.of();
            case SinkNode sink -> sink.topicExtractor() == null ? List.of(sink.topic()) : List.of();
        };
    }
}
