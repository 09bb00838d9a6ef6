package io.splashdam.broker.monitoring;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.PartitionImage;
import io.splashdam.broker.log.TopicIdPartition;
import io.splashdam.broker.replica.Replicas;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tracks the replicas that have not been in sync since the start of a broker, so that a rolling restart waits for them. Replicas
 * that are added or fall behind later do not count: a broker that is only slow must stay reachable. Thread-safe.
 */
final class CatchUp {
    private final Set<TopicIdPartition> pending = ConcurrentHashMap.newKeySet();

    CatchUp(Collection<TopicIdPartition> recovered) {
        pending.addAll(recovered);
    }

    /**
     * Returns the replicas that are still catching up. Offline partitions are left out, because they may be waiting for a
     * broker that is only started when this one is ready.
     */
    List<TopicIdPartition> remaining(ClusterImage image) {
        List<TopicIdPartition> remaining = new ArrayList<>();
        for (TopicIdPartition id : pending) {
            PartitionImage state = Replicas.assignmentOf(id, image);
            if (state == null || !state.replicas().contains(image.nodeId())) {
                pending.remove(id);
            } else if (state.isOnline()) {
                if (state.isr().contains(image.nodeId())) {
                    pending.remove(id);
                } else {
                    remaining.add(id);
                }
            }
        }
        return remaining;
    }
}
