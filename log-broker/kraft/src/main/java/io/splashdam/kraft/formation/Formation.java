package io.splashdam.kraft.formation;

import io.splashdam.broker.config.setting.Endpoint;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * Decides the next step of a controller that starts, from the status of the other voters. Pure.
 *
 * <p>A cluster is only founded when all voters answer and none has a cluster id. Each stores its directory id before it
 * shows it, so every voter of the first set still exists after any crash.
 */
public final class Formation {
    /** Clocks that differ by more than this are misconfigured. Retention and timeouts would depend on the leader. */
    static final long MAX_CLOCK_DIFFERENCE_MS = 10 * 60_000;

    private Formation() {}

    /** Says what the node does next. */
    public sealed interface Step {}

    /** The node asks the other voters again. */
    public record Wait(String reason) implements Step {}

    /** The node does not start. */
    public record Refuse(String reason) implements Step {}

    /** The node stores this identity. It starts its Raft client if it is a member then, and continues otherwise. */
    public record Store(NodeIdentity identity) implements Step {}

    /** The cluster was founded without this directory. The node joins as an observer, and is added as a voter later. */
    public record Join() implements Step {}

    /**
     * Returns the next step.
     *
     * @param self the status of this node before it has asked the others
     * @param peers the status of the other voters that have answered, by their ids in this node's list
     */
    public static Step next(NodeStatus self, Map<Integer, NodeStatus> peers, Supplier<Uuid> newId) {
        if (self.identity().isMember()) {
            return restart(self, peers.values());
        }
        for (Map.Entry<Integer, NodeStatus> entry : peers.entrySet()) {
            NodeStatus peer = entry.getValue();
            String conflict = conflict(self, entry.getKey(), peer);
            if (conflict != null) {
                // Of two new nodes only the later one gives up, so a mistyped command does not stop a correct node.
                boolean isLater = peer.identity().isMember() || self.uptimeMs() <= peer.uptimeMs();
                return isLater ? new Refuse(conflict) : new Wait(conflict);
            }
        }
        List<NodeIdentity> others =
                peers.values().stream().map(NodeStatus::identity).toList();
        return others.stream().anyMatch(NodeIdentity::isMember)
                ? adopt(self.identity(), others)
                : found(self.identity(), others, newId);
    }

    /**
     * A member never waits here, because the quorum may need its vote. It gives up if all members that answer contradict it, and
     * either it was started later or the remaining voters are no majority.
     */
    private static Step restart(NodeStatus self, Collection<NodeStatus> peers) {
        List<NodeStatus> members =
                peers.stream().filter(peer -> peer.identity().isMember()).toList();
        boolean isOutvoted = 2 * members.size() >= self.identity().controllers().size();
        Step step = new Store(self.identity());
        for (NodeStatus peer : members) {
            NodeIdentity other = peer.identity();
            String conflict = memberConflict(self, other.nodeId(), other.requiredClusterId(), peer.clockMs());
            if (conflict == null) {
                return new Store(self.identity());
            }
            if (isOutvoted || self.uptimeMs() <= peer.uptimeMs()) {
                step = new Refuse(conflict);
            }
        }
        return step;
    }

    private static Step adopt(NodeIdentity self, List<NodeIdentity> others) {
        for (NodeIdentity other : others) {
            Uuid founder = other.founders().get(self.nodeId());
            if (founder != null && founder.equals(self.directoryId())) {
                return new Store(self.inCluster(other.requiredClusterId(), other.founders()));
            }
        }
        return new Join();
    }

    private static Step found(NodeIdentity self, List<NodeIdentity> others, Supplier<Uuid> newId) {
        Map<Integer, Endpoint> missing = new TreeMap<>(self.controllers());
        missing.remove(self.nodeId());
        others.forEach(other -> missing.remove(other.nodeId()));
        if (!missing.isEmpty()) {
            return new Wait("a new cluster needs all voters, and there is no answer from " + text(missing));
        }
        if (self.directoryId() == null) {
            return new Store(self.withDirectoryId(newId));
        }
        Map<Integer, Uuid> founders = new TreeMap<>(Map.of(self.nodeId(), self.requiredDirectoryId()));
        for (NodeIdentity other : others) {
            if (other.directoryId() == null) {
                return new Wait("node " + other.nodeId() + " has not reached all voters yet");
            }
            founders.put(other.nodeId(), other.requiredDirectoryId());
        }
        int lowestId = Collections.min(founders.keySet());
        return lowestId == self.nodeId()
                ? new Store(self.inCluster(newId.get().toString(), founders))
                : new Wait("node " + lowestId + " has not founded the cluster yet");
    }

    private static @Nullable String conflict(NodeStatus self, int expectedId, NodeStatus peer) {
        NodeIdentity other = peer.identity();
        if (other.nodeId() != expectedId || !listsAgree(self.identity(), other)) {
            return "controller.quorum.voters=" + text(self.identity().controllers()) + " differs from the list of node "
                    + other.nodeId() + ", which is " + text(other.controllers()) + ": give all nodes the same --quorum";
        }
        return clockConflict(self, other.nodeId(), peer.clockMs());
    }

    /** The list of a node that joins an existing cluster may have more voters, and another address for the node itself. */
    private static boolean listsAgree(NodeIdentity self, NodeIdentity other) {
        if (!other.isMember()) {
            return self.controllers().equals(other.controllers());
        }
        return other.controllers().entrySet().stream()
                .allMatch(voter -> voter.getKey() == self.nodeId()
                        || voter.getValue().equals(self.controllers().get(voter.getKey())));
    }

    /** Returns why this node does not fit to a member of a cluster, or null if it does. */
    static @Nullable String memberConflict(NodeStatus self, int memberId, String clusterId, long clockMs) {
        String own = self.identity().clusterId();
        if (own != null && !own.equals(clusterId)) {
            return "the data directory belongs to cluster.id=" + own + ", but node " + memberId
                    + " belongs to cluster.id=" + clusterId
                    + ": choose another directory, or the addresses of the directory's cluster";
        }
        return clockConflict(self, memberId, clockMs);
    }

    private static @Nullable String clockConflict(NodeStatus self, int otherId, long clockMs) {
        long aheadMs = self.clockMs() - clockMs;
        if (Math.abs(aheadMs) <= MAX_CLOCK_DIFFERENCE_MS) {
            return null;
        }
        return "the clock of this machine is " + Math.round(Math.abs(aheadMs) / 60_000.0) + " minutes "
                + (aheadMs > 0 ? "ahead of" : "behind") + " the clock of node " + otherId
                + ": synchronize the clocks, for example with NTP";
    }

    /** Returns voters in the notation of {@code --quorum}. */
    public static String text(Map<Integer, Endpoint> voters) {
        return voters.entrySet().stream()
                .map(voter -> voter.getKey() + "@" + voter.getValue().address())
                .collect(Collectors.joining(","));
    }
}
