package io.splashdam.streams.engine.plan;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Describes the topics of a sub-topology to the group coordinator (KIP-1071). All names are those in the log.
 *
 * @param copartitioned the groups of topics that must have the same number of partitions
 */
public record SubTopologyTopics(
        int id,
        Set<String> sources,
        Set<String> repartitionSinks,
        List<Internal> repartitionSources,
        List<Internal> changelogs,
        Set<Set<String>> copartitioned) {
    /**
     * Describes a topic that the coordinator creates if it is missing.
     *
     * @param partitions the number that the application has chosen, or 0
     */
    public record Internal(String name, int partitions, Map<String, String> config) {}
}
