package io.splashdam.broker.coordinator.group.consumer;

/**
 * Holds the current assignment of a member, as stored in {@code ConsumerGroupCurrentMemberAssignment}. Immutable.
 *
 * @param epoch the epoch that was sent to the member; {@link #LEAVE_GROUP_STATIC_MEMBER_EPOCH} for a static member that
 *     may return
 * @param previousEpoch the epoch that the member may still use if it did not receive the last response
 * @param assigned the partitions that the member may read
 * @param pendingRevocation the partitions that the member must revoke and has not revoked yet
 */
public record CurrentAssignment(
        int epoch, int previousEpoch, MemberState state, OwnedPartitions assigned, OwnedPartitions pendingRevocation) {
    /** The epoch that a static member sends if it leaves temporarily. */
    public static final int LEAVE_GROUP_STATIC_MEMBER_EPOCH = -2;

    /** The epoch that a member sends if it leaves permanently. */
    static final int LEAVE_GROUP_MEMBER_EPOCH = -1;

    static final CurrentAssignment JOINING =
            new CurrentAssignment(0, -1, MemberState.STABLE, OwnedPartitions.NONE, OwnedPartitions.NONE);

    boolean isReconciledTo(int targetEpoch) {
        return state == MemberState.STABLE && epoch == targetEpoch;
    }

    /** Returns the next state of the member. The current epoch becomes the previous one. */
    CurrentAssignment next(
            int newEpoch, MemberState newState, OwnedPartitions newAssigned, OwnedPartitions newPendingRevocation) {
        return new CurrentAssignment(newEpoch, epoch, newState, newAssigned, newPendingRevocation);
    }
}
