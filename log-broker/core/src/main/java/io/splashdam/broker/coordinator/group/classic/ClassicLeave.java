package io.splashdam.broker.coordinator.group.classic;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.coordinator.DecisionBuilder;
import io.splashdam.broker.coordinator.group.classic.LeaveRequest.LeavingMember;
import io.splashdam.broker.coordinator.group.classic.LeaveResponse.LeftMember;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Handles LeaveGroup: members leave, or an administrator removes static members by their instance ids. One request
 * causes at most one rebalance.
 */
public final class ClassicLeave {
    private final ClassicRebalance classicRebalance;

    /** Creates the handler for one shard. */
    public ClassicLeave(ClassicRebalance classicRebalance) {
        this.classicRebalance = classicRebalance;
    }

    /** Returns the response for a group that does not exist. */
    public static LeaveResponse unknownGroup(LeaveRequest request) {
        List<LeftMember> left = new ArrayList<>(request.members().size());
        for (LeavingMember each : request.members()) {
            left.add(new LeftMember(each.memberId(), each.groupInstanceId(), ErrorCode.UNKNOWN_MEMBER_ID));
        }
        return new LeaveResponse(ErrorCode.NONE, left);
    }

    /** Removes the requested members and starts a rebalance if any left. Returns an error code for each of them. */
    public LeaveResponse leave(ClassicGroup group, LeaveRequest request, DecisionBuilder decisionBuilder) {
        List<LeftMember> left = new ArrayList<>(request.members().size());
        int size = group.size();
        for (LeavingMember each : request.members()) {
            left.add(new LeftMember(each.memberId(), each.groupInstanceId(), leave(group, each, decisionBuilder)));
        }
        if (group.size() < size) {
            classicRebalance.startOrContinue(group, (size - group.size()) + " members left", decisionBuilder);
        } else {
            // One of them may have been about to join. The other members do not have to wait for it any more.
            classicRebalance.completeJoinIfAllJoined(group, decisionBuilder);
        }
        return new LeaveResponse(ErrorCode.NONE, left);
    }

    private static ErrorCode leave(ClassicGroup group, LeavingMember leaving, DecisionBuilder decisionBuilder) {
        if (group.isPendingJoin(leaving.memberId())) {
            group.removePendingJoin(leaving.memberId());
            return ErrorCode.NONE;
        }
        String memberId = leaving.memberId();
        if (memberId.isEmpty()) {
            @Nullable String instanceId = leaving.groupInstanceId();
            @Nullable String known = instanceId == null ? null : group.staticMemberId(instanceId);
            memberId = known == null ? "" : known;
        }
        ErrorCode error = group.check(memberId, leaving.groupInstanceId());
        ClassicMember classicMember = group.member(memberId);
        if (error.isNone() && classicMember != null) {
            group.remove(classicMember, ErrorCode.UNKNOWN_MEMBER_ID, decisionBuilder);
        }
        return error;
    }
}
