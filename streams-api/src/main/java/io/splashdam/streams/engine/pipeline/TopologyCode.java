package io.splashdam.streams.engine.pipeline;

import io.splashdam.state.StoreSpec;
import io.splashdam.streams.Topology;
import io.splashdam.streams.engine.dsl.Graph;
import io.splashdam.streams.engine.topology.Callers;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.SinkNode;
import io.splashdam.streams.engine.topology.SourceNode;
import io.splashdam.streams.engine.topology.TopologyBuilder;
import io.splashdam.streams.engine.topology.TopologyGraph;
import io.splashdam.streams.engine.topology.TopologyNode;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Describes a topology and the code that has built it, so that a pipeline can notice edits
 * (docs/internals/design/recalculation.md). Used by one thread.
 */
public final class TopologyCode {
    private final ProcessorTopology topology;
    private final TopologyBuilder builder;

    /**
     * Describes a method that has called the DSL, or has passed a builder or a stream to such a method.
     *
     * @param descriptor its types in the format of class files
     * @param lines of the calls; negative if the class was compiled without line numbers
     */
    public record Caller(Class<?> type, String method, String descriptor, Set<Integer> lines) {}

    public TopologyCode(Topology topology) {
        this.topology = topology.unwrap(ProcessorTopology.class);
        this.builder = topology.unwrap(Graph.class).builder();
    }

    /** Returns true for the descriptor of a method with a parameter such as a builder or a stream. */
    public static boolean takesPartOfTopology(String descriptor) {
        return Callers.takesPartOfTopology(descriptor);
    }

    /** Returns the callers in the order of their first calls. */
    public List<Caller> callers() {
        return builder.callers().all().stream()
                .map(each -> new Caller(each.type(), each.method(), each.descriptor(), each.lines()))
                .toList();
    }

    /** Records the function that was given the builder. The values that it has captured may choose among its operators. */
    public void setDefinition(Object function) {
        builder.callers().setDefinition(function);
    }

    /** Returns the function of {@link #setDefinition}, or null. */
    public @Nullable Object definition() {
        return builder.callers().definition();
    }

    /**
     * Returns a text for the nodes and the stores. They are numbered, because their names change no result.
     *
     * @param values returns a text for the functions and values that an object of the engine contains
     */
    public String describe(Function<@Nullable Object, String> values) {
        ProcessorTopology processors = topology.immutableCopy();
        TopologyGraph graph = builder.graph();
        List<String> names = List.copyOf(graph.nodes().keySet());
        StringBuilder text = new StringBuilder();
        for (TopologyNode node : graph.nodes().values()) {
            text.append("\nnode ");
            processors.nodeCallSite(node.name()).ifPresent(call -> text.append(call.method()));
            node.parents().forEach(parent -> text.append(' ').append(names.indexOf(parent)));
            text.append(topics(node, processors)).append(values.apply(node));
        }
        for (StoreSpec store : graph.stores().values()) {
            text.append("\nstore ").append(values.apply(store.shape()));
            text.append(values.apply(graph.storeSerdes().get(store.name())));
        }
        return text.toString();
    }

    private static Set<String> topics(TopologyNode node, ProcessorTopology topology) {
        Set<String> topics = new TreeSet<>();
        if (node instanceof SourceNode source) {
            topics.addAll(source.topics());
        } else if (node instanceof SinkNode sink) {
            topics.add(sink.topic());
        }
        topics.removeIf(topology::isRepartition);
        return topics;
    }
}
