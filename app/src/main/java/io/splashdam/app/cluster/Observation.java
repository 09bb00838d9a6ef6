package io.splashdam.app.cluster;

import io.splashdam.app.cluster.ClusterStatus.BrokerRow;
import io.splashdam.app.layout.PartitionState;
import io.splashdam.app.layout.Reassignment;
import io.splashdam.app.layout.ThrottledReplicas;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/** What was read from a cluster. Reassignments and throttles are empty if they could not be read. */
record Observation(
        String clusterId,
        List<BrokerRow> brokers,
        QuorumStatus quorum,
        List<PartitionState> partitions,
        Map<TopicPartition, Reassignment> reassignments,
        List<ThrottledReplicas> throttles) {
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

    private int factorOf(PartitionState partition) {
        Reassignment running = reassignments.get(partition.id());
        return (running == null ? partition.replicas() : running.original()).size();
    }
}
