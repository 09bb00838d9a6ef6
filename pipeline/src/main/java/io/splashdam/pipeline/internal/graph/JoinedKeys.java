package io.splashdam.pipeline.internal.graph;

import io.splashdam.pipeline.internal.row.KeyTypes;
import io.splashdam.streams.engine.pipeline.TopologyOutline;
import java.util.List;
import java.util.stream.Stream;

/**
 * Lets an application join the keys of another application with those of a source
 * (docs/internals/design/serialization.md). An enum is {@code "PAID"} in an output topic, but {@code PAID} in the topic
 * of a file. An input of such a join that reads strings therefore gets them without the quotes. All other inputs keep
 * their keys, because their stores may contain keys with quotes.
 */
final class JoinedKeys {
    private JoinedKeys() {}

    /** Replaces the key serdes of these inputs. A second call for the same topologies changes nothing. */
    static void unquote(PartGraph graph) {
        for (PipelineApplication application : graph.applications()) {
            TopologyOutline outline = application.outline();
            for (String topic : application.inputs()) {
                if (joinedWith(topic, outline)
                        .anyMatch(other -> !graph.textSourcesOf(other).isEmpty())) {
                    KeyTypes keys = graph.formatsOf(topic).keyTypes(null);
                    if (keys.mayHaveQuotes()) {
                        outline.convertStringKeys(topic, keys::unquote);
                    }
                }
            }
        }
    }

    /** Returns the topics in which a join can look up the keys of a topic. */
    private static Stream<String> joinedWith(String topic, TopologyOutline outline) {
        Stream<String> copartitioned = outline.copartitionedTopics().stream()
                .filter(join -> join.contains(topic))
                .flatMap(List::stream);
        return Stream.concat(copartitioned, outline.globalInputs().stream());
    }
}
