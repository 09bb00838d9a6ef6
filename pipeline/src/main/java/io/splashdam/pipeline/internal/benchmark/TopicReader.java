package io.splashdam.pipeline.internal.benchmark;

import io.splashdam.pipeline.internal.graph.ConnectorDefinition;
import io.splashdam.pipeline.internal.graph.PartGraph;
import io.splashdam.pipeline.internal.runtime.PipelineInstance;
import io.splashdam.streams.engine.pipeline.SubTopologyOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Describes a sub-topology or a sink by the offsets that it commits.
 *
 * @param part {@code app.NAME} or {@code sink.NAME}
 * @param topics the names of its inputs in the log. A repartitioning in memory has no such topic
 * @param merged the repartition topics among them whose records it takes in the order of their logical times
 * @param writers the indexes of the earlier readers that may write these inputs
 */
record TopicReader(String part, String group, List<String> topics, Set<String> merged, List<Integer> writers) {
    /** Returns the readers of a started pipeline. Writers come first, except within a cycle. */
    static List<TopicReader> allOf(PipelineInstance instance) {
        PartGraph parts = instance.definition().graph();
        var order = new SubTopologyOrder(instance.apps());
        List<TopicReader> readers = new ArrayList<>();
        for (SubTopologyOrder.Reader each : order.readers()) {
            String part = parts.applications().get(parts.indexOf(each.group())).toString();
            readers.add(new TopicReader(part, each.group(), each.topics(), each.merged(), each.writers()));
        }
        for (ConnectorDefinition each : parts.connectors()) {
            if (each.isSink()) {
                readers.add(new TopicReader(
                        each.toString(),
                        each.group(parts.id()),
                        each.topics(),
                        Set.of(),
                        order.writersOf(each.topics())));
            }
        }
        return readers;
    }
}
