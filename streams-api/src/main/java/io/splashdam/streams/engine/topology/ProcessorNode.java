package io.splashdam.streams.engine.topology;

import java.util.List;

/**
 * Describes a node that transforms records.
 *
 * @param operator what the node does
 * @param stores names of the state stores that it uses
 */
public record ProcessorNode(String name, List<String> parents, OperatorSpec operator, List<String> stores)
        implements TopologyNode {
    /** Copies the lists of parents and stores. */
    public ProcessorNode {
        parents = List.copyOf(parents);
        stores = List.copyOf(stores);
    }

    /** Returns true if the node may look up the records of one input in a store that another input fills. */
    public boolean mayJoinWithTable() {
        return operator.joinsWithTable() || (operator.isCustom() && !stores.isEmpty());
    }
}
