package io.splashdam.cli.cluster;

import io.splashdam.cli.layout.ClusterReader;
import io.splashdam.cli.layout.PartitionState;
import io.splashdam.cli.shell.CommandFailure;
import io.splashdam.cli.shell.ExitCode;
import io.splashdam.cli.shell.Words;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;

/** Removes a stopped node without replicas from the voters and the brokers. It can be repeated if it fails halfway. */
final class NodeRemoval {
    private NodeRemoval() {}

    /** Returns the roles that the node had, such as "voter 3" and "broker 3". */
    static List<String> run(ClusterReader cluster, int id) {
        requireNoReplicas(cluster, id);
        Node broker = cluster.brokers().get(id);
        QuorumInfo quorum =
                cluster.await(cluster.admin().describeMetadataQuorum().quorumInfo(), "describing the quorum");
        // A running node would register or add itself again.
        if (broker == null ? QuorumStatus.of(quorum).isCurrentVoter(id) : !broker.isFenced()) {
            throw new CommandFailure(
                    ExitCode.CONFLICT,
                    "node " + id + " is running",
                    "stop it, and wait until `splashdam cluster` shows that");
        }
        List<String> removed = new ArrayList<>();
        for (QuorumInfo.ReplicaState voter : quorum.voters()) {
            if (voter.replicaId() == id) {
                cluster.await(
                        cluster.admin()
                                .removeRaftVoter(id, voter.replicaDirectoryId())
                                .all(),
                        "removing voter " + id);
                removed.add("voter " + id);
            }
        }
        if (broker != null) {
            cluster.await(cluster.admin().unregisterBroker(id).all(), "unregistering broker " + id);
            removed.add("broker " + id);
        }
        if (removed.isEmpty()) {
            throw CommandFailure.notFound("there is no node " + id, "`splashdam cluster` shows all nodes");
        }
        return removed;
    }

    private static void requireNoReplicas(ClusterReader cluster, int id) {
        List<TopicPartition> stored = cluster.partitions(cluster.topics()).values().stream()
                .filter(p -> p.replicas().contains(id))
                .map(PartitionState::id)
                .toList();
        if (!stored.isEmpty()) {
            throw new CommandFailure(
                    ExitCode.CONFLICT,
                    "broker " + id + " has replicas of " + Words.examples(stored),
                    "move them with `splashdam reassign --away-from " + id + "`");
        }
    }
}
