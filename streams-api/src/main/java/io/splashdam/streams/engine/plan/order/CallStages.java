package io.splashdam.streams.engine.plan.order;

import io.splashdam.streams.engine.topology.ProcessorNode;
import io.splashdam.streams.engine.topology.SinkNode;
import io.splashdam.streams.engine.topology.SourceNode;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.engine.topology.TopologyNode;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Numbers the nodes that share a {@code Sequencer} by the asynchronous calls that they have to wait for. Nodes that use
 * the same store or write the same topic have the same stage. Nodes that need no order have stage 0. Immutable.
 */
public final class CallStages {
    static final CallStages NONE = new CallStages(List.of(), node -> false, topic -> false);

    private final Map<String, Integer> stages = new HashMap<>();
    private final List<TopologyNode> nodes;
    private final Collection<SubTopology> subTopologies;
    private final Predicate<String> isInMemory;
    private final Set<String> calls = new HashSet<>();
    private final Set<String> blocking = new HashSet<>();

    /** @param isInMemory returns true for a topic through which these sub-topologies exchange records in memory */
    CallStages(Collection<SubTopology> subTopologies, Predicate<String> needsOrder, Predicate<String> isInMemory) {
        this.subTopologies = subTopologies;
        this.isInMemory = isInMemory;
        this.nodes = subTopologies.stream()
                .flatMap(subTopology -> subTopology.nodes().stream())
                .filter(node -> needsOrder.test(node.name()))
                .toList();
        for (TopologyNode node : nodes) {
            if (node instanceof ProcessorNode processor && processor.operator().isAsynchronous()) {
                calls.add(node.name());
                if (!settle()) {
                    calls.remove(node.name());
                    blocking.add(node.name());
                    settle();
                }
            }
        }
    }

    /** Raises stages until all rules hold. Returns false if they never do, as with a store before and behind a call. */
    private boolean settle() {
        stages.clear();
        for (boolean hasChanged = true; hasChanged; ) {
            hasChanged = false;
            for (TopologyNode node : nodes) {
                int stage = Stream.concat(
                                node.parents().stream().map(this::behind),
                                awaited(node).map(other -> of(other.name())))
                        .reduce(0, Math::max);
                if (stage > calls.size()) {
                    return false;
                }
                if (stage > of(node.name())) {
                    stages.put(node.name(), stage);
                    hasChanged = true;
                }
            }
        }
        return true;
    }

    /** Returns the nodes that must not have a later stage than a node, besides its parents. */
    private Stream<? extends TopologyNode> awaited(TopologyNode node) {
        return switch (node) {
            case SinkNode sink -> sinks(sink.topic()::equals);
            case SourceNode source -> sinks(topic -> source.topics().contains(topic) && isInMemory.test(topic));
            case ProcessorNode processor -> awaitedBy(processor);
        };
    }

    private Stream<TopologyNode> awaitedBy(ProcessorNode processor) {
        // A processor sees the stream time, which all sources of its task advance.
        Stream<SourceNode> sources = subTopologies.stream()
                .filter(subTopology ->
                        processor.operator().isCustom() && subTopology.nodes().contains(processor))
                .flatMap(subTopology -> subTopology.sources().stream());
        return Stream.concat(
                sources,
                nodes.stream()
                        .filter(other -> other instanceof ProcessorNode user
                                && !Collections.disjoint(user.stores(), processor.stores())));
    }

    private Stream<TopologyNode> sinks(Predicate<String> isTopic) {
        return nodes.stream().filter(node -> node instanceof SinkNode sink && isTopic.test(sink.topic()));
    }

    /** Returns the stage in which a node receives records. */
    public int of(String node) {
        return stages.getOrDefault(node, 0);
    }

    /** Returns the stage in which a node forwards records. */
    public int behind(String node) {
        return of(node) + (calls.contains(node) ? 1 : 0);
    }

    /** Returns the names of the calls whose results need order. */
    public Set<String> calls() {
        return calls;
    }

    /** Returns the calls that fit into no stage. The task waits for each of their results, as for a plain function. */
    public Set<String> blocking() {
        return blocking;
    }
}
