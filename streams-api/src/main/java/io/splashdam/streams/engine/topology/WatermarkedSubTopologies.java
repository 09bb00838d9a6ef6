package io.splashdam.streams.engine.topology;

import java.util.HashSet;
import java.util.Set;

/**
 * Determines which sub-topologies use watermarks: those whose sources emit them, and all sub-topologies after these.
 */
public final class WatermarkedSubTopologies {
    private WatermarkedSubTopologies() {}

    /** Returns the ids of the sub-topologies that use watermarks. */
    public static Set<Integer> of(ProcessorTopology topology) {
        Set<Integer> found = new HashSet<>();
        for (SubTopology part : topology.subTopologies()) {
            if (part.sources().stream().anyMatch(source -> source.watermarks() != null)) {
                found.add(part.id());
            }
        }
        boolean isMore = !found.isEmpty();
        while (isMore) {
            isMore = false;
            for (SubTopology part : topology.subTopologies()) {
                if (!found.contains(part.id())
                        && topology.subTopologies().stream()
                                .anyMatch(before -> found.contains(before.id()) && feeds(topology, before, part))) {
                    isMore |= found.add(part.id());
                }
            }
        }
        return found;
    }

    /** Returns true if a repartition topic leads from one sub-topology to the other. */
    private static boolean feeds(ProcessorTopology topology, SubTopology from, SubTopology into) {
        return from.sinks().stream()
                .map(SinkNode::topic)
                .filter(topology::isRepartition)
                .anyMatch(topic -> into.sources().stream()
                        .anyMatch(source -> source.topics().contains(topic)));
    }
}
