package io.splashdam.app.cluster;

import io.splashdam.app.cluster.ClusterStatus.BrokerRow;
import io.splashdam.console.replicas.PartitionState;
import io.splashdam.console.replicas.Reassignment;
import io.splashdam.console.replicas.ThrottledReplicas;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/**
 * What was read from a cluster. Reassignments, throttles and minimums are empty if they could not be read.
 *
 * @param minInSync {@code min.insync.replicas} of the topics that lack replicas
 * @param stalled the running brokers that are behind, and made no progress while they were watched
 * @param damaged the partitions whose logs a running broker knows to be damaged
 */
record Observation(
        String clusterId,
        List<BrokerRow> brokers,
        QuorumStatus quorum,
        List<PartitionState> partitions,
        Map<TopicPartition, Reassignment> reassignments,
        List<ThrottledReplicas> throttles,
        Map<String, Integer> minInSync,
        Set<Integer> stalled,
        List<TopicPartition> damaged) {
    Set<Integer> online() {
        return brokers.stream().filter(BrokerRow::online).map(BrokerRow::id).collect(Collectors.toSet());
    }

    List<PartitionState> offline() {
        Set<Integer> online = online();
        return partitions.stream().filter(p -> !online.contains(p.leader())).toList();
    }

    /** As in Kafka, replicas that a reassignment is adding do not count (KIP-352). */
    List<PartitionState> underReplicated() {
        Set<Integer> online = online();
        return partitions.stream()
                .filter(p -> online.contains(p.leader()))
                .filter(p -> p.isr().size() < factorOf(p) || !online.containsAll(p.isr()))
                .toList();
    }

    /** Returns the partitions that refuse writes with {@code acks=all}, and commit nothing. */
    List<PartitionState> underMinInSync() {
        Set<Integer> online = online();
        return partitions.stream()
                .filter(p -> online.contains(p.leader()))
                .filter(p -> p.isr().stream().filter(online::contains).count()
                        < Math.min(minInSync.getOrDefault(p.topic(), 1), factorOf(p)))
                .toList();
    }

    /** Returns the under-replicated partitions in which a running broker is not in sync. */
    List<PartitionState> laggingOn(int broker) {
        return online().contains(broker)
                ? underReplicated().stream()
                        .filter(p -> p.replicas().contains(broker) && !p.isr().contains(broker))
                        .toList()
                : List.of();
    }

    private int factorOf(PartitionState partition) {
        Reassignment running = reassignments.get(partition.id());
        return (running == null ? partition.replicas() : running.original()).size();
    }
}
