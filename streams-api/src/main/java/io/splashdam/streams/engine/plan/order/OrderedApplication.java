package io.splashdam.streams.engine.plan.order;

import io.splashdam.streams.engine.topology.ProcessorTopology;
import java.util.Map;
import java.util.Set;

/**
 * Describes an application of the pipeline. Its sources have the topics of their patterns, and the default extractor.
 *
 * @param isLocal true if it has {@code exchange=local}
 * @param waitMs see {@link InputWait}; with 0, its inputs hold no time
 * @param lineage see {@link Lineage}
 * @param taskCounts by sub-topology; empty if they follow from the topology
 * @param marked the outputs of a summary that have a {@code WriterHeader} instead of positions
 * @param claimed those of them that it has claimed
 */
public record OrderedApplication(
        String id,
        ProcessorTopology topology,
        boolean isLocal,
        long waitMs,
        long lineage,
        Map<Integer, Integer> taskCounts,
        Set<String> marked,
        Set<String> claimed) {
    public OrderedApplication(String id, ProcessorTopology topology, boolean isLocal) {
        this(id, topology, isLocal, 0);
    }

    public OrderedApplication(String id, ProcessorTopology topology, boolean isLocal, long waitMs) {
        this(id, topology, isLocal, waitMs, Lineage.hash(topology, isLocal), Map.of(), Set.of(), Set.of());
    }

    /**
     * Returns the application as its own tasks see it during a bypass. It keeps its lineage, because its commits must be those
     * that readers expect.
     */
    OrderedApplication inMemory() {
        return new OrderedApplication(id, topology, true, waitMs, lineage, taskCounts, marked, claimed);
    }

    /** Returns true if the application is started separately, so that its operators are unknown. */
    boolean isSummary() {
        return !taskCounts.isEmpty();
    }

    /** Returns false for an exchange in memory. An earlier run may have left a topic with its name. */
    public boolean readsFromLog(String logTopic) {
        return !isLocal || !isRepartition(logTopic);
    }

    public String logTopic(String topic) {
        return topology.logTopic(id, topic);
    }

    public boolean isRepartition(String logTopic) {
        return logTopic.startsWith(id + "-") && topology.isRepartition(logTopic.substring(id.length() + 1));
    }
}
