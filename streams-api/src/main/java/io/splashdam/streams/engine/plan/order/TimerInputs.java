package io.splashdam.streams.engine.plan.order;

import io.splashdam.streams.engine.topology.ProcessorNode;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.SourceNode;
import io.splashdam.streams.engine.topology.TopologyNode;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Lists the inputs of an operator with timers that can be at different times (docs/internals/design/timers.md). An
 * input is the list of the topics of one source. Tables do not count, because their rows say nothing about how far they
 * are complete. Immutable.
 *
 * @param refuting the inputs whose records can prevent a timer
 * @param origins all topics from which such records come, also those of a single input and those before a processor
 */
public record TimerInputs(List<List<String>> refuting, List<List<String>> others, List<String> origins) {
    public static final TimerInputs NONE = new TimerInputs(List.of(), List.of(), List.of());

    /** @param refutingNode the operator, or the node through which it gets the records that can prevent a timer */
    public static TimerInputs of(ProcessorTopology topology, String operator, String refutingNode) {
        List<String> origins = before(topology, refutingNode, node -> false).stream()
                .flatMap(List::stream)
                .toList();
        // Each record of a single input shows how far that input has been read.
        if (before(topology, operator, node -> false).size() <= 1) {
            return new TimerInputs(List.of(), List.of(), origins);
        }
        // A processor may set any timestamp.
        Predicate<TopologyNode> isCustom = node ->
                node instanceof ProcessorNode processor && processor.operator().isCustom();
        List<List<String>> refuting = before(topology, refutingNode, isCustom);
        return new TimerInputs(
                refuting,
                before(topology, operator, isCustom).stream()
                        .filter(input -> !refuting.contains(input))
                        .toList(),
                origins);
    }

    /** Returns a copy in which no input waits for another one. */
    public TimerInputs withOnlyOrigins() {
        return new TimerInputs(List.of(), List.of(), origins);
    }

    private static List<List<String>> before(
            ProcessorTopology topology, String node, Predicate<TopologyNode> isBoundary) {
        Upstream upstream = new Upstream(topology);
        return upstream.upTo(List.of(upstream.node(node)), isBoundary)
                .flatMap(each -> each instanceof SourceNode source ? Stream.of(source) : Stream.empty())
                .filter(source -> source.topics().stream().noneMatch(topology::isRepartition))
                .filter(source -> topology.subTopologies().stream()
                        .noneMatch(each -> each.sources().contains(source) && topology.isReadAsTable(each, source)))
                .map(source -> List.copyOf(source.topics()))
                .filter(topics -> !topics.isEmpty())
                .toList();
    }
}
