package io.splashdam.broker.coordinator.group.classic;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.config.GroupConfig;
import io.splashdam.broker.coordinator.DecisionBuilder;
import io.splashdam.broker.coordinator.GroupListener;
import io.splashdam.broker.coordinator.group.classic.JoinResponse.JoinedMember;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Decides which members a classic group waits for during a rebalance, and for how long.
 *
 * <pre>
 *  start ─► JoinGroups wait ─► all joined, or joinDeadline ─► completeJoin ─► SyncGroups wait ─► leader's assignment
 *                                (others are removed)                             └─ syncDeadline: members without SyncGroup are removed
 * </pre>
 *
 * <p>Pure: changes only the given {@link ClassicGroup}, and adds records and responses to the {@link DecisionBuilder}.
 */
public final class ClassicRebalance {
    private final GroupConfig config;
    private final GroupListener listener;

    /** Creates the rebalance logic for one shard, which reports rebalances to the listener. */
    public ClassicRebalance(GroupConfig config, GroupListener listener) {
        this.config = config;
        this.listener = listener;
    }

    /** Starts a rebalance. If one is in progress, completes its join phase if all members have joined. */
    void startOrContinue(ClassicGroup group, String reason, DecisionBuilder decisionBuilder) {
        if (group.isIn(ClassicGroupState.PREPARING_REBALANCE)) {
            completeJoinIfAllJoined(group, decisionBuilder);
        } else {
            start(group, reason, decisionBuilder);
        }
    }

    /** Starts a rebalance. Assignments of a rebalance that is still completing are discarded. */
    public void start(ClassicGroup group, String reason, DecisionBuilder decisionBuilder) {
        if (group.isIn(ClassicGroupState.COMPLETING_REBALANCE)) {
            resetAssignments(group, ErrorCode.REBALANCE_IN_PROGRESS, decisionBuilder);
        }
        group.pendingSyncs().clear();
        group.timers.syncDeadlineMs = ClassicMember.NEVER;
        boolean isInitial = group.isIn(ClassicGroupState.EMPTY);
        listener.onRebalanceStarted(group.groupId(), group.generation(), reason);
        group.moveTo(ClassicGroupState.PREPARING_REBALANCE);
        if (isInitial) {
            waitForMoreMembers(group, decisionBuilder);
        } else if (group.hasAllMembersJoined()) {
            completeJoin(group, decisionBuilder);
        } else {
            group.timers.joinDeadlineMs = decisionBuilder.nowMs() + group.maxRebalanceTimeoutMs();
        }
    }

    /** Gives other members time to join an empty group. The total delay is limited by the rebalance timeout. */
    private void waitForMoreMembers(ClassicGroup group, DecisionBuilder decisionBuilder) {
        ClassicTimers timers = group.timers;
        timers.isInitialDelay = true;
        timers.hasNewMember = false;
        timers.joinDeadlineMs = decisionBuilder.nowMs() + config.initialRebalanceDelayMs();
        timers.initialDelayLeftMs = Math.max(0, group.maxRebalanceTimeoutMs() - config.initialRebalanceDelayMs());
    }

    void completeJoinIfAllJoined(ClassicGroup group, DecisionBuilder decisionBuilder) {
        if (group.isIn(ClassicGroupState.PREPARING_REBALANCE)
                && !group.timers.isInitialDelay
                && group.hasAllMembersJoined()) {
            completeJoin(group, decisionBuilder);
        }
    }

    private void completeJoin(ClassicGroup group, DecisionBuilder decisionBuilder) {
        group.timers.joinDeadlineMs = ClassicMember.NEVER;
        group.timers.isInitialDelay = false;
        for (ClassicMember classicMember : List.copyOf(group.members())) {
            if (!classicMember.isAwaitingJoin() && !classicMember.isStatic()) {
                group.remove(classicMember, ErrorCode.UNKNOWN_MEMBER_ID, decisionBuilder);
            }
        }
        if (!group.electWaitingLeader() && group.size() > 0) {
            // Only static members are left, and none of them has rejoined. They remain members until their sessions
            // expire.
            group.timers.joinDeadlineMs = decisionBuilder.nowMs() + group.maxRebalanceTimeoutMs();
            return;
        }
        group.nextGeneration();
        listener.onGeneration(group.groupId(), group.generation(), group.size());
        if (group.isIn(ClassicGroupState.EMPTY)) {
            decisionBuilder.append(GroupMetadataRecords.metadata(
                    group.groupId(), group.toStored(decisionBuilder.now().wallMs())));
            return;
        }
        group.timers.syncDeadlineMs = decisionBuilder.nowMs() + group.maxRebalanceTimeoutMs();
        for (ClassicMember classicMember : group.members()) {
            group.completeJoinRequest(classicMember, joined(group, classicMember), decisionBuilder);
            classicMember.isNew(false);
            renewSession(classicMember, decisionBuilder);
        }
    }

    /** Returns the response to JoinGroup for the current generation. Only the leader receives the list of members. */
    static JoinResponse joined(ClassicGroup group, ClassicMember classicMember) {
        List<JoinedMember> members = group.isLeader(classicMember.memberId()) ? group.joinedMembers() : List.of();
        return joined(group, classicMember, group.leaderOrEmpty(), false, members);
    }

    static JoinResponse joined(
            ClassicGroup group,
            ClassicMember classicMember,
            String leader,
            boolean skipAssignment,
            List<JoinedMember> members) {
        return new JoinResponse(
                ErrorCode.NONE,
                group.generation(),
                group.protocolType(),
                group.protocolName(),
                leader,
                skipAssignment,
                classicMember.memberId(),
                members);
    }

    /** Clears the assignments of this generation and fails waiting SyncGroup requests with {@code error}. */
    void resetAssignments(ClassicGroup group, ErrorCode error, DecisionBuilder decisionBuilder) {
        for (ClassicMember classicMember : group.members()) {
            group.assign(classicMember, ClassicMember.NO_BYTES);
            if (group.completeSyncRequest(classicMember, SyncResponse.failed(error), decisionBuilder)) {
                renewSession(classicMember, decisionBuilder);
            }
        }
    }

    /** Restarts the member's session timeout, because the member has sent a request. */
    public void renewSession(ClassicMember classicMember, DecisionBuilder decisionBuilder) {
        classicMember.sessionDeadlineMs(decisionBuilder.nowMs() + classicMember.sessionTimeoutMs());
    }

    // ---- timers

    /** Handles the expired timers of this group. */
    public void onTime(ClassicGroup group, DecisionBuilder decisionBuilder) {
        expirePendingJoins(group, decisionBuilder);
        expireSessions(group, decisionBuilder);
        if (group.timers.joinDeadlineMs <= decisionBuilder.nowMs()) {
            onJoinDeadline(group, decisionBuilder);
        }
        if (group.timers.syncDeadlineMs <= decisionBuilder.nowMs()) {
            onSyncDeadline(group, decisionBuilder);
        }
    }

    private void expirePendingJoins(ClassicGroup group, DecisionBuilder decisionBuilder) {
        if (group.expirePendingJoins(decisionBuilder.nowMs())) {
            completeJoinIfAllJoined(group, decisionBuilder);
        }
    }

    private void expireSessions(ClassicGroup group, DecisionBuilder decisionBuilder) {
        List<ClassicMember> expired = new ArrayList<>();
        for (ClassicMember classicMember : group.members()) {
            if (classicMember.sessionDeadlineMs() <= decisionBuilder.nowMs()) {
                if (classicMember.hasSatisfiedHeartbeat()) {
                    classicMember.sessionDeadlineMs(ClassicMember.NEVER);
                } else {
                    expired.add(classicMember);
                }
            }
        }
        for (ClassicMember classicMember : expired) {
            if (group.member(classicMember.memberId()) == classicMember) {
                listener.onMemberExpired(group.groupId(), classicMember.memberId());
                group.remove(classicMember, ErrorCode.UNKNOWN_MEMBER_ID, decisionBuilder);
                startOrContinue(
                        group,
                        "member " + classicMember.memberId() + " did not send a heartbeat in time",
                        decisionBuilder);
            }
        }
    }

    private void onJoinDeadline(ClassicGroup group, DecisionBuilder decisionBuilder) {
        ClassicTimers timers = group.timers;
        int delayMs = config.initialRebalanceDelayMs();
        if (timers.isInitialDelay && timers.hasNewMember && timers.initialDelayLeftMs > 0 && delayMs > 0) {
            timers.hasNewMember = false;
            timers.joinDeadlineMs = decisionBuilder.nowMs() + Math.min(delayMs, timers.initialDelayLeftMs);
            timers.initialDelayLeftMs = Math.max(0, timers.initialDelayLeftMs - delayMs);
        } else {
            completeJoin(group, decisionBuilder);
        }
    }

    private void onSyncDeadline(ClassicGroup group, DecisionBuilder decisionBuilder) {
        group.timers.syncDeadlineMs = ClassicMember.NEVER;
        List<String> missing = List.copyOf(group.pendingSyncs());
        if (missing.isEmpty()) {
            return;
        }
        for (String memberId : missing) {
            ClassicMember classicMember = group.member(memberId);
            if (classicMember != null) {
                listener.onMemberExpired(group.groupId(), memberId);
                group.remove(classicMember, ErrorCode.UNKNOWN_MEMBER_ID, decisionBuilder);
            }
        }
        start(group, "members " + missing + " did not send SyncGroup in time", decisionBuilder);
    }

    /** Returns the earliest deadline of the group. */
    public static long nextDeadlineMs(ClassicGroup group) {
        long next = Math.min(group.timers.joinDeadlineMs, group.timers.syncDeadlineMs);
        for (ClassicMember classicMember : group.members()) {
            next = Math.min(next, classicMember.sessionDeadlineMs());
        }
        for (Map.Entry<String, Long> pending : group.pendingJoinDeadlinesMs().entrySet()) {
            next = Math.min(next, pending.getValue());
        }
        return next;
    }
}
