package io.splashdam.server.api.record;

import io.splashdam.broker.cluster.PartitionImage;
import io.splashdam.broker.config.ClusterConfig;
import io.splashdam.broker.partition.Leadership;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.peer.ControlPlane;
import io.splashdam.server.wire.FetchRequest;
import org.jspecify.annotations.Nullable;

/**
 * Decides which replica serves a consumer that names its rack (KIP-392). Immutable.
 *
 * <p>A follower that cannot serve the consumer names the leader as the preferred replica. After an error, some clients
 * would stay with the follower for minutes, and others would reset their position.
 */
final class ReplicaSelector {
    /** The result if this broker answers the request itself. */
    static final int THIS_BROKER = -1;

    private final FetchSources sources;
    private final ControlPlane controlPlane;
    private final String rack;
    private final boolean isInRack;
    private final boolean isRackAware;

    private ReplicaSelector(FetchSources sources, ControlPlane controlPlane, String rack) {
        this.sources = sources;
        this.controlPlane = controlPlane;
        this.rack = rack;
        ClusterConfig cluster = sources.config().current().cluster();
        isInRack = rack.equals(sources.config().current().rack());
        isRackAware = cluster != null && cluster.isRackAware();
    }

    /** Returns null unless the request is that of a consumer with a rack, and this broker belongs to a cluster. */
    static @Nullable ReplicaSelector of(FetchSources sources, FetchRequest request) {
        ControlPlane controlPlane = sources.controlPlane();
        return controlPlane == null
                        || request.replicaId() != FetchRequest.CONSUMER
                        || request.rackId().isEmpty()
                ? null
                : new ReplicaSelector(sources, controlPlane, request.rackId());
    }

    /**
     * Returns whether a follower on this broker serves the consumer. Without a session, the broker would not learn that it
     * has left the ISR. Only the leader decides that an offset is out of range.
     */
    boolean mayRead(Partition follower, long offset) {
        return isInRack
                && follower.isInSync()
                && offset >= follower.startOffset()
                && offset <= follower.endOffset()
                && controlPlane.hasSession();
    }

    /** Returns the follower to which a leader sends the consumer, or {@link #THIS_BROKER}. */
    int preferredFollower(Partition replica, long offset) {
        Leadership leadership = replica.leadership();
        // While the controllers are down, the followers would send the consumer back.
        if (leadership == null || !isRackAware || !controlPlane.hasSession()) {
            return THIS_BROKER;
        }
        return ifReachable(leadership.nearestReplica(rack, offset));
    }

    /**
     * Returns the leader of a partition that this broker does not serve. Returns {@link #THIS_BROKER} if the consumer needs
     * an error instead, because its metadata is outdated.
     */
    int preferredLeader(FetchRequest.FetchPartition wanted) {
        PartitionImage state = sources.lookup().stateOf(wanted.topic(), wanted.partition());
        int epoch = wanted.currentLeaderEpoch();
        return isInRack && state != null && (epoch < 0 || epoch == state.leaderEpoch())
                ? ifReachable(state.leader())
                : THIS_BROKER;
    }

    private int ifReachable(int brokerId) {
        return brokerId == sources.config().current().nodeId()
                        || sources.listener().endpointOf(brokerId) == null
                ? THIS_BROKER
                : brokerId;
    }
}
