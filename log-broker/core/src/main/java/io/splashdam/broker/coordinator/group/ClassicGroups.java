package io.splashdam.broker.coordinator.group;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.config.GroupConfig;
import io.splashdam.broker.coordinator.ClockReading;
import io.splashdam.broker.coordinator.Decision;
import io.splashdam.broker.coordinator.DecisionBuilder;
import io.splashdam.broker.coordinator.PendingRequest;
import io.splashdam.broker.coordinator.WakeUps;
import io.splashdam.broker.coordinator.group.classic.ClassicGroup;
import io.splashdam.broker.coordinator.group.classic.ClassicGroupState;
import io.splashdam.broker.coordinator.group.classic.ClassicJoin;
import io.splashdam.broker.coordinator.group.classic.ClassicLeave;
import io.splashdam.broker.coordinator.group.classic.ClassicMember;
import io.splashdam.broker.coordinator.group.classic.ClassicRebalance;
import io.splashdam.broker.coordinator.group.classic.ClassicSync;
import io.splashdam.broker.coordinator.group.classic.HeartbeatRequest;
import io.splashdam.broker.coordinator.group.classic.JoinRequest;
import io.splashdam.broker.coordinator.group.classic.JoinResponse;
import io.splashdam.broker.coordinator.group.classic.LeaveRequest;
import io.splashdam.broker.coordinator.group.classic.LeaveResponse;
import io.splashdam.broker.coordinator.group.classic.SyncRequest;
import io.splashdam.broker.coordinator.group.classic.SyncResponse;
import io.splashdam.broker.coordinator.group.offset.GroupStore;
import io.splashdam.broker.limit.KeyedLedger;
import java.util.HashMap;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Runs the groups of one shard that use the classic protocol. Pure, and owned by its {@link GroupShard}. */
final class ClassicGroups {
    private final GroupConfig config;
    private final GroupStore store;
    private final KeyedLedger memory;
    private final ClassicRebalance classicRebalance;
    private final ClassicJoin classicJoin;
    private final ClassicSync classicSync;
    private final ClassicLeave classicLeave;
    private final Map<String, ClassicGroup> groups = new HashMap<>();
    private final WakeUps wakeUps = new WakeUps();

    ClassicGroups(
            GroupConfig config,
            int maxDecisionBytes,
            GroupStore store,
            ClassicRebalance classicRebalance,
            RandomGenerator random,
            KeyedLedger memory) {
        this.config = config;
        this.store = store;
        this.memory = memory;
        this.classicRebalance = classicRebalance;
        this.classicJoin = new ClassicJoin(config, maxDecisionBytes, classicRebalance, random, memory);
        this.classicSync = new ClassicSync(maxDecisionBytes, classicRebalance, memory);
        this.classicLeave = new ClassicLeave(classicRebalance);
    }

    /** Returns the groups themselves, not a copy: a group that changes its protocol is added or removed there. */
    Map<String, ClassicGroup> byId() {
        return groups;
    }

    @Nullable
    ClassicGroup get(String groupId) {
        return groups.get(groupId);
    }

    ClassicGroup getOrCreate(String groupId) {
        return groups.computeIfAbsent(groupId, id -> new ClassicGroup(id, memory));
    }

    void removeIfUnused(String groupId) {
        ClassicGroup group = groups.get(groupId);
        boolean isOther = store.epochGroup(groupId) != null;
        if (group != null && group.isUnused() && (isOther || !store.contains(groupId))) {
            groups.remove(groupId);
        }
        if (!groups.containsKey(groupId)) {
            wakeUps.remove(groupId);
        }
    }

    /** Continues each group with the generation that is stored in the log. */
    void onLoaded(DecisionBuilder decisionBuilder) {
        for (ClassicGroup group : groups.values()) {
            GroupStore.Stored stored = store.group(group.groupId());
            if (stored != null) {
                group.restore(stored.group());
            }
            for (ClassicMember classicMember : group.members()) {
                classicRebalance.renewSession(classicMember, decisionBuilder);
            }
            if (group.size() > config.maxSize()) {
                classicRebalance.start(group, "the group is larger than group.max.size", decisionBuilder);
            }
            schedule(group);
        }
    }

    // ---- members

    /** Returns the error of a request that no group could accept, or NONE. */
    ErrorCode check(JoinRequest request) {
        return classicJoin.check(request);
    }

    Decision join(JoinRequest request, PendingRequest<JoinResponse> pendingRequest, DecisionBuilder decisionBuilder) {
        ClassicGroup group = getOrCreate(request.groupId());
        classicJoin.join(group, request, pendingRequest, decisionBuilder);
        return decided(group, decisionBuilder);
    }

    Decision sync(SyncRequest request, PendingRequest<SyncResponse> pendingRequest, ClockReading now) {
        ClassicGroup group = groups.get(request.groupId());
        if (group == null) {
            return Decision.respond(pendingRequest, SyncResponse.failed(ErrorCode.UNKNOWN_MEMBER_ID));
        }
        DecisionBuilder decisionBuilder = new DecisionBuilder(now);
        classicSync.sync(group, request, pendingRequest, decisionBuilder);
        return decided(group, decisionBuilder);
    }

    Decision heartbeat(HeartbeatRequest request, PendingRequest<ErrorCode> pendingRequest, ClockReading now) {
        ClassicGroup group = groups.get(request.groupId());
        ClassicMember classicMember = group == null ? null : group.member(request.memberId());
        if (group == null) {
            return Decision.respond(pendingRequest, ErrorCode.UNKNOWN_MEMBER_ID);
        }
        ErrorCode error = group.check(request.memberId(), request.groupInstanceId());
        if (error.isNone() && request.generation() != group.generation()) {
            error = ErrorCode.ILLEGAL_GENERATION;
        }
        if (!error.isNone() || classicMember == null) {
            return Decision.respond(pendingRequest, error);
        }
        DecisionBuilder decisionBuilder = new DecisionBuilder(now);
        classicRebalance.renewSession(classicMember, decisionBuilder);
        wakeUpBy(group, classicMember.sessionDeadlineMs());
        boolean isRejoining = group.isIn(ClassicGroupState.PREPARING_REBALANCE);
        return Decision.respond(pendingRequest, isRejoining ? ErrorCode.REBALANCE_IN_PROGRESS : ErrorCode.NONE);
    }

    Decision leave(LeaveRequest request, PendingRequest<LeaveResponse> pendingRequest, ClockReading now) {
        ClassicGroup group = groups.get(request.groupId());
        if (group == null) {
            return Decision.respond(pendingRequest, ClassicLeave.unknownGroup(request));
        }
        DecisionBuilder decisionBuilder = new DecisionBuilder(now);
        decisionBuilder.respond(pendingRequest, classicLeave.leave(group, request, decisionBuilder));
        return decided(group, decisionBuilder);
    }

    private Decision decided(ClassicGroup group, DecisionBuilder decisionBuilder) {
        schedule(group);
        if (decisionBuilder.recordCount() == 0) {
            removeIfUnused(group.groupId());
        }
        return decisionBuilder.decision();
    }

    // ---- timers

    /** Makes the group's timer fire by the end of a member's session, which a commit may have renewed. */
    void watchSession(@Nullable ClassicGroup group, String memberId) {
        ClassicMember classicMember = group == null ? null : group.member(memberId);
        if (group != null && classicMember != null) {
            wakeUpBy(group, classicMember.sessionDeadlineMs());
        }
    }

    /** Sets the group's timer to its earliest deadline. */
    private void schedule(ClassicGroup group) {
        wakeUpBy(group, ClassicRebalance.nextDeadlineMs(group));
    }

    private void wakeUpBy(ClassicGroup group, long deadlineMs) {
        wakeUps.scheduleBy(group.groupId(), deadlineMs);
    }

    WakeUps wakeUps() {
        return wakeUps;
    }

    /** Handles up to {@code maxGroups} timers that are due. */
    void onTime(int maxGroups, DecisionBuilder decisionBuilder) {
        for (int i = 0; i < maxGroups; i++) {
            String groupId = wakeUps.takeDue(decisionBuilder.nowMs());
            if (groupId == null) {
                break;
            }
            ClassicGroup group = groups.get(groupId);
            if (group != null) {
                classicRebalance.onTime(group, decisionBuilder);
                schedule(group);
                removeIfUnused(groupId);
            }
        }
    }
}
