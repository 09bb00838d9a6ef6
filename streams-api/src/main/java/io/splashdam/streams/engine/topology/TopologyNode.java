package io.splashdam.streams.engine.topology;

import java.util.List;

/** Represents a node of the processing graph. Its name is unique within the topology. */
public sealed interface TopologyNode permits SourceNode, ProcessorNode, SinkNode {
    /** Returns the name of the node. */
    String name();

    /**
     * Returns the names of the nodes from which this node receives records, in the order in which they were connected.
     */
    List<String> parents();
}
