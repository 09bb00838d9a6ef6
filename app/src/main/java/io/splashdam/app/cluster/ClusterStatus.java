package io.splashdam.app.cluster;

import io.splashdam.console.replicas.PartitionState;
import io.splashdam.console.replicas.Reassignment;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state of a cluster. {@code -o json} prints exactly these fields.
 *
 * @param underReplicated partitions with a leader, of which some replicas are not in sync
 * @param underMinInSync partitions with a leader and fewer in-sync replicas than {@code min.insync.replicas}
 * @param offline partitions without a leader, or whose leader does not respond
 * @param problems one phrase for each problem; empty if the cluster is healthy
 * @param advice what to do about the problems, and about risks that do not affect the exit code
 */
record ClusterStatus(
        String clusterId,
        List<BrokerRow> brokers,
        QuorumStatus quorum,
        int partitionCount,
        List<PartitionState> underReplicated,
        List<PartitionState> underMinInSync,
        List<PartitionState> offline,
        List<Reassignment> reassignments,
        Skew skew,
        List<String> problems,
        List<Advisor.Advice> advice) {
    /** The broker responds and is not fenced. */
    static final String ONLINE = "online";

    /** The controller considers the broker to be offline. */
    static final String FENCED = "fenced";

    /** The broker does not respond, but is not fenced. Without a controller, brokers are never fenced. */
    static final String UNREACHABLE = "unreachable";

    /** A broker, with the numbers of partitions that it leads and stores. {@code bytes} is null if it is not known. */
    record BrokerRow(
            int id,
            String address,
            @Nullable String rack,
            String state,
            long leaders,
            long replicas,
            @Nullable Long bytes) {
        boolean online() {
            return state.equals(ONLINE);
        }
    }

    static ClusterStatus of(Observation cluster) {
        List<String> problems = new ArrayList<>(cluster.quorum().problems());
        cluster.brokers().stream()
                .filter(broker -> !broker.online())
                .forEach(broker -> problems.add("broker " + broker.id() + " is " + broker.state()));
        List<PartitionState> offline = cluster.offline();
        List<PartitionState> underReplicated = cluster.underReplicated();
        List<PartitionState> underMinInSync = cluster.underMinInSync();
        addCount(problems, offline.size(), "offline");
        addCount(problems, cluster.damaged().size(), "damaged");
        addCount(problems, underReplicated.size(), "under-replicated");
        addCount(problems, underMinInSync.size(), "below min.insync.replicas");
        return new ClusterStatus(
                cluster.clusterId(),
                cluster.brokers(),
                cluster.quorum(),
                cluster.partitions().size(),
                underReplicated,
                underMinInSync,
                offline,
                List.copyOf(cluster.reassignments().values()),
                Skew.of(cluster.brokers()),
                problems,
                Advisor.of(cluster));
    }

    private static void addCount(List<String> problems, int count, String state) {
        if (count > 0) {
            problems.add(count + (count == 1 ? " partition is " : " partitions are ") + state);
        }
    }
}
