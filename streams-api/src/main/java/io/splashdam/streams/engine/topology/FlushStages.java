package io.splashdam.streams.engine.topology;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Computes the order in which operators flush their buffered records at a commit. The stage of a node is the largest
 * number of repartition topics on a path to it.
 *
 * <p>Nodes are flushed stage by stage, so an operator has received all of its input before it flushes its own records.
 * Sub-topologies may form a cycle, because a foreign-key join sends its responses back. The nodes themselves form none.
 */
public final class FlushStages {
    private static final int IN_PROGRESS = -1;

    private final Map<String, Integer> stages = new HashMap<>();
    private final Map<String, List<SinkNode>> sinks = new HashMap<>();
    private final Map<String, TopologyNode> nodes = new HashMap<>();

    private boolean isCyclic;

    private FlushStages(ProcessorTopology topology) {
        for (SubTopology subTopology : topology.subTopologies()) {
            subTopology.nodes().forEach(topologyNode -> nodes.put(topologyNode.name(), topologyNode));
            for (SinkNode sink : subTopology.sinks()) {
                if (topology.isRepartition(sink.topic())) {
                    sinks.computeIfAbsent(sink.topic(), any -> new ArrayList<>())
                            .add(sink);
                }
            }
        }
    }

    /**
     * Returns true if a record could come back to a node that it has passed. The nodes of such a topology have no
     * stages.
     */
    public static boolean hasCycle(ProcessorTopology topology) {
        FlushStages order = new FlushStages(topology);
        order.nodes.values().forEach(order::stage);
        return order.isCyclic;
    }

    /** Returns the stage of each node by name. Stages begin at 0. */
    public static Map<String, Integer> of(ProcessorTopology topology) {
        FlushStages order = new FlushStages(topology);
        order.nodes.values().forEach(order::stage);
        return order.stages;
    }

    private int stage(TopologyNode topologyNode) {
        Integer known = stages.get(topologyNode.name());
        if (known != null) {
            isCyclic |= known == IN_PROGRESS;
            return known;
        }
        stages.put(topologyNode.name(), IN_PROGRESS);
        int stage = 0;
        if (topologyNode instanceof SourceNode source) {
            for (String topic : source.topics()) {
                for (SinkNode sink : sinks.getOrDefault(topic, List.of())) {
                    stage = Math.max(stage, stage(sink) + 1);
                }
            }
        }
        for (String parent : topologyNode.parents()) {
            TopologyNode above = nodes.get(parent);
            stage = above == null ? stage : Math.max(stage, stage(above));
        }
        stages.put(topologyNode.name(), stage);
        return stage;
    }
}
