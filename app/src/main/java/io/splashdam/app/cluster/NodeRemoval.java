package io.splashdam.app.cluster;

import io.splashdam.app.layout.ClusterReader;
import io.splashdam.console.replicas.PartitionState;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ExitCode;
import io.splashdam.shell.Polling;
import io.splashdam.shell.Words;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.admin.QuorumInfo.ReplicaState;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;

/** Removes the roles that a node no longer has from the cluster. It can be repeated if it fails halfway. */
record NodeRemoval(ClusterReader cluster, Polling polling, int id) {
    /** A running voter fetches at least twice a second. */
    private static final long OBSERVATION_MS = 2_000;

    /** Returns the removed roles, such as "voter 3" and "broker 3". A controller that is running remains a voter. */
    List<String> run() {
        requireNoReplicas();
        Node broker = cluster.brokers().get(id);
        List<ReplicaState> voters = votersIn(quorum());
        if (broker == null && voters.isEmpty()) {
            throw CommandFailure.notFound("there is no node " + id, "`splashdam cluster` shows all nodes");
        }
        List<ReplicaState> stopped = stoppedOf(voters);
        if (broker == null ? stopped.isEmpty() : !broker.isFenced()) {
            throw new CommandFailure(
                    ExitCode.CONFLICT,
                    "node " + id + " is running",
                    "stop it, and wait until `splashdam cluster` shows that");
        }
        List<String> removed = new ArrayList<>();
        for (ReplicaState voter : stopped) {
            cluster.await(
                    cluster.admin()
                            .removeRaftVoter(id, voter.replicaDirectoryId())
                            .all(),
                    "removing voter " + id);
            removed.add("voter " + id);
        }
        if (broker != null) {
            cluster.await(cluster.admin().unregisterBroker(id).all(), "unregistering broker " + id);
            removed.add("broker " + id);
        }
        return removed;
    }

    private void requireNoReplicas() {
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

    /** The state of a voter contains the time of its last fetch, so it only stays the same if the voter has stopped. */
    private List<ReplicaState> stoppedOf(List<ReplicaState> voters) {
        if (!voters.isEmpty() && !polling.pause(OBSERVATION_MS)) {
            throw new CommandFailure(ExitCode.FAILED, "stopped before node " + id + " was removed", "");
        }
        QuorumInfo later = quorum();
        return later.leaderId() == id
                ? List.of()
                : votersIn(later).stream().filter(voters::contains).toList();
    }

    private List<ReplicaState> votersIn(QuorumInfo quorum) {
        return quorum.voters().stream().filter(voter -> voter.replicaId() == id).toList();
    }

    private QuorumInfo quorum() {
        return cluster.await(cluster.admin().describeMetadataQuorum().quorumInfo(), "describing the quorum");
    }
}
