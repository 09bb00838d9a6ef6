package io.splashdam.cli.cluster;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The state of a cluster. {@code -o json} prints exactly these fields.
 *
 * @param underReplicated partitions with a leader, of which some replicas are not in sync
 * @param offline partitions without a leader, or whose leader does not respond
 * @param problems one phrase for each problem; empty if the cluster is healthy
 */
record ClusterStatus(
        String clusterId,
        List<BrokerRow> brokers,
        QuorumStatus quorum,
        int partitionCount,
        List<PartitionRow> underReplicated,
        List<PartitionRow> offline,
        List<String> problems) {
    /** The broker responds and is not fenced. */
    static final String ONLINE = "online";

    /** The controller considers the broker to be offline. */
    static final String FENCED = "fenced";

    /** The broker does not respond, but is not fenced. Without a controller, brokers are never fenced. */
    static final String UNREACHABLE = "unreachable";

    /** A broker, with the numbers of partitions that it leads and stores. */
    record BrokerRow(int id, String address, @Nullable String rack, String state, long leaders, long replicas) {}

    /** A partition. {@code leader} is -1 if it has none; {@code elr} are the eligible leader replicas (KIP-966). */
    record PartitionRow(
            String topic, int partition, int leader, List<Integer> replicas, List<Integer> isr, List<Integer> elr) {}

    static ClusterStatus of(
            String clusterId, List<BrokerRow> brokers, QuorumStatus quorum, List<PartitionRow> partitions) {
        List<String> problems = new ArrayList<>(quorum.problems());
        Set<Integer> online = new HashSet<>();
        for (BrokerRow broker : brokers) {
            if (broker.state().equals(ONLINE)) {
                online.add(broker.id());
            } else {
                problems.add("broker " + broker.id() + " is " + broker.state());
            }
        }
        List<PartitionRow> offline =
                partitions.stream().filter(p -> !online.contains(p.leader())).toList();
        List<PartitionRow> underReplicated = partitions.stream()
                .filter(p -> online.contains(p.leader()))
                .filter(p -> p.isr().size() < p.replicas().size() || !online.containsAll(p.isr()))
                .toList();
        addCount(problems, offline.size(), "offline");
        addCount(problems, underReplicated.size(), "under-replicated");
        return new ClusterStatus(clusterId, brokers, quorum, partitions.size(), underReplicated, offline, problems);
    }

    private static void addCount(List<String> problems, int count, String state) {
        if (count > 0) {
            problems.add(count + (count == 1 ? " partition is " : " partitions are ") + state);
        }
    }
}
