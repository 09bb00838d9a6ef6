package io.splashdam.broker.cluster;

import java.util.List;

/**
 * Holds the replicas and the leader of a partition, as the controller has committed them.
 *
 * @param replicas the ids of the assigned brokers; the first is the preferred leader
 * @param isr the in-sync replicas
 * @param leader the id of the leader, or {@link #NO_LEADER}
 * @param leaderEpoch increases with each election (KIP-101)
 * @param partitionEpoch increases with each change of this object (KIP-497)
 * @param eligibleLeaders replicas outside the ISR that have all committed records (KIP-966)
 * @param lastKnownEligibleLeaders replicas that were eligible until they shut down uncleanly
 * @param asideReplicas replicas that have stepped aside, and that the controller does not elect
 *     (docs/internals/design/damage.md)
 * @param adding the replicas that a running reassignment adds
 * @param isRecovering whether the last election was unclean, and no leader has confirmed it yet (KIP-704)
 */
public record PartitionImage(
        List<Integer> replicas,
        List<Integer> isr,
        int leader,
        int leaderEpoch,
        int partitionEpoch,
        List<Integer> eligibleLeaders,
        List<Integer> lastKnownEligibleLeaders,
        List<Integer> asideReplicas,
        List<Integer> adding,
        boolean isRecovering) {
    /** The leader of a partition that is offline. */
    public static final int NO_LEADER = -1;

    /** Creates a partition without eligible leader replicas. */
    public PartitionImage(List<Integer> replicas, List<Integer> isr, int leader, int leaderEpoch, int partitionEpoch) {
        this(replicas, isr, leader, leaderEpoch, partitionEpoch, List.of(), List.of(), List.of(), List.of(), false);
    }

    /** Returns whether there is a leader, and it has compared its log with the others if that was necessary. */
    public boolean isOnline() {
        return leader != NO_LEADER && !isRecovering;
    }

    /** Returns whether the partition is offline, and the controller would elect this replica if it were available. */
    public boolean awaits(int replica) {
        List<Integer> outsideIsr = eligibleLeaders.isEmpty() ? lastKnownEligibleLeaders : eligibleLeaders;
        return leader == NO_LEADER && (isr.isEmpty() ? outsideIsr : isr).contains(replica);
    }

    /**
     * Returns how many replicas must be in sync to commit records. At most all replicas are required, as in Kafka. A
     * new replica counts only once the controller can elect it, so a single replica accepts writes while it is copied.
     */
    public int requiredInSync(int minInSyncReplicas) {
        int established = replicas.size();
        for (Integer id : adding) {
            established -= isr.contains(id) || eligibleLeaders.contains(id) ? 0 : 1;
        }
        return Math.min(minInSyncReplicas, established);
    }
}
