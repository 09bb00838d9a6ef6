package io.splashdam.pipeline.internal.reset;

import io.splashdam.pipeline.internal.graph.Part;
import io.splashdam.pipeline.internal.graph.PartGraph;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Holds what a reset affects. Pure.
 *
 * @param parts the parts that start again, in the order of the pipeline
 * @param emptied the topics that are deleted and created again
 */
record Scope(List<Part> parts, Set<String> emptied) {
    /** Returns the scope of the selected parts, and of those that have an emptied topic as an input or an output. */
    static Scope of(PartGraph graph, Collection<Part> selected, Set<String> emptied) {
        return new Scope(
                graph.parts(part -> selected.contains(part)
                        || Stream.concat(part.inputs().stream(), part.outputs().stream())
                                .anyMatch(emptied::contains)),
                emptied);
    }

    List<Part> applications() {
        return parts.stream().filter(Part::isApplication).toList();
    }

    /** Returns true if a topic keeps its records, and receives them again. */
    boolean isWrittenAgain(String topic) {
        return !emptied.contains(topic)
                && parts.stream().anyMatch(part -> part.writtenTopics().contains(topic));
    }
}
