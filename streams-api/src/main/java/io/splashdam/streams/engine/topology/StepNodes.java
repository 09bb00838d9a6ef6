package io.splashdam.streams.engine.topology;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Holds the nodes that one call of the DSL has added. The core nodes do its work. The others only carry records to or from the core,
 * possibly in another process, so only their losses count.
 *
 * <pre>
 *   count:   drop null keys ─► sink ══► source ─► count
 *            └───── others ───────┘     └─── core ────┘
 * </pre>
 */
public record StepNodes(CallSite call, TopologyNode main, List<TopologyNode> core, List<TopologyNode> others) {
    private static final CallSite UNKNOWN = new CallSite("", "", 0);
    private static final Pattern SUFFIX = Pattern.compile("(-cogroup)?-(merge|result)$");

    /** Returns the steps in the order of their calls. */
    public static List<StepNodes> of(ProcessorTopology topology) {
        Map<Object, List<TopologyNode>> byCall = new LinkedHashMap<>();
        Stream.concat(topology.subTopologies().stream(), topology.globals().stream())
                .flatMap(subTopology -> subTopology.nodes().stream())
                .forEach(node -> {
                    int number = callOf(topology, node).number();
                    byCall.computeIfAbsent(number > 0 ? number : node.name(), any -> new ArrayList<>())
                            .add(node);
                });
        return byCall.values().stream()
                .map(nodes -> of(topology, nodes))
                .sorted(Comparator.comparingInt(step -> step.call.number()))
                .toList();
    }

    private static CallSite callOf(ProcessorTopology topology, TopologyNode node) {
        return topology.nodeCallSite(node.name()).orElse(UNKNOWN);
    }

    private static StepNodes of(ProcessorTopology topology, List<TopologyNode> nodes) {
        TopologyNode main = Collections.max(nodes, Comparator.comparingInt(node -> rank(topology, node)));
        List<TopologyNode> core = coreOf(main, nodes);
        return new StepNodes(
                callOf(topology, main),
                main,
                core,
                nodes.stream().filter(node -> !core.contains(node)).toList());
    }

    /** The messages inside a foreign-key join are not its records, so its core spans its topics. */
    private static List<TopologyNode> coreOf(TopologyNode main, List<TopologyNode> nodes) {
        if (nodes.stream().anyMatch(OperatorKind.FOREIGN_KEY_JOIN::is)) {
            return nodes;
        }
        List<TopologyNode> core = new ArrayList<>(List.of(main));
        for (int i = 0; i < core.size(); i++) {
            TopologyNode known = core.get(i);
            nodes.stream()
                    .filter(node -> !(node instanceof SinkNode) && areNeighbors(node, known) && !core.contains(node))
                    .forEach(core::add);
        }
        return core;
    }

    private static boolean areNeighbors(TopologyNode one, TopologyNode other) {
        return one.parents().contains(other.name()) || other.parents().contains(one.name());
    }

    /** Prefers, in this order: a node with a store, another operator, one that only passes records on, a source, and a sink. */
    private static int rank(ProcessorTopology topology, TopologyNode node) {
        return switch (node) {
            case ProcessorNode processor -> !processor.stores().isEmpty() ? 5 : OperatorKind.PASS.is(node) ? 3 : 4;
            case SourceNode source -> {
                // A sender only passes its input on to the source that deserializes it.
                boolean isInner = source.route() instanceof KeyRoute.Sent
                        || source.asDeclared().topics().stream().anyMatch(topology::isRepartition);
                yield isInner ? 1 : 2;
            }
            case SinkNode _ -> 0;
        };
    }

    /** Returns the step that has a node. */
    public static Optional<StepNodes> containing(ProcessorTopology topology, String node) {
        return of(topology).stream()
                .filter(step -> step.nodes().anyMatch(each -> each.name().equals(node)))
                .findFirst();
    }

    public Stream<TopologyNode> nodes() {
        return Stream.concat(core.stream(), others.stream());
    }

    /** Returns the nodes that receive the input of the step. */
    public Stream<TopologyNode> entries() {
        return core.stream().filter(node -> core.stream().noneMatch(other -> feeds(other, node)));
    }

    /** Returns the nodes that forward its output. */
    public Stream<TopologyNode> exits() {
        return core.stream().filter(node -> core.stream().noneMatch(other -> feeds(node, other)));
    }

    private static boolean feeds(TopologyNode from, TopologyNode to) {
        return to.parents().contains(from.name())
                || (from instanceof SinkNode sink
                        && to instanceof SourceNode source
                        && source.topics().contains(sink.topic()));
    }

    /** Returns the method, followed by the topic or by a name that the application has chosen. */
    public String name(ProcessorTopology topology) {
        Stream<String> topics =
                core.stream().flatMap(StepNodes::topicsOf).filter(topic -> !topology.isRepartition(topic));
        Stream<String> nodes = core.stream()
                .filter(node -> node instanceof ProcessorNode || call.method().isEmpty())
                .map(node -> SUFFIX.matcher(node.name()).replaceFirst(""))
                .sorted(Comparator.comparingInt(String::length))
                .limit(1);
        Stream<String> stores =
                main instanceof ProcessorNode node && node.operator().kind().isAggregation()
                        ? node.stores().stream()
                        : Stream.empty();
        String given = Stream.of(topics, nodes, stores)
                .flatMap(names -> names)
                .filter(name -> !name.isEmpty() && (call.method().isEmpty() || !CallSite.isGenerated(name)))
                .findFirst()
                .orElse("");
        return (call.method() + " " + given).strip();
    }

    /** Returns how messages name the step: {@code count visits (Pages.java:30)}. */
    public String label(ProcessorTopology topology) {
        return call.place().isEmpty() ? name(topology) : name(topology) + " (" + call.place() + ")";
    }

    private static Stream<String> topicsOf(TopologyNode node) {
        return switch (node) {
            case SourceNode source ->
                Stream.of(String.join(", ", source.asDeclared().topicsOrPattern()));
            case ProcessorNode _ -> Stream.empty();
            case SinkNode sink -> Stream.of(sink.topic());
        };
    }
}
