package io.splashdam.broker.coordinator.group.classic;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.coordinator.CoordinatorRecord;
import io.splashdam.broker.coordinator.DecisionBuilder;
import io.splashdam.broker.coordinator.PendingRequest;
import io.splashdam.broker.coordinator.group.classic.SyncRequest.MemberAssignment;
import io.splashdam.broker.limit.KeyedLedger;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Handles SyncGroup: the leader sends the assignments of all members, and the other members wait for theirs. */
public final class ClassicSync {
    private final int maxRecordBytes;
    private final ClassicRebalance classicRebalance;
    private final KeyedLedger memory;

    /** Creates the handler for one shard. */
    public ClassicSync(int maxRecordBytes, ClassicRebalance classicRebalance, KeyedLedger memory) {
        this.memory = memory;
        this.maxRecordBytes = maxRecordBytes;
        this.classicRebalance = classicRebalance;
    }

    /** Handles a SyncGroup request. During a rebalance, the response waits for the leader's assignments. */
    public void sync(
            ClassicGroup group,
            SyncRequest request,
            PendingRequest<SyncResponse> pendingRequest,
            DecisionBuilder decisionBuilder) {
        ErrorCode error = check(group, request);
        ClassicMember classicMember = group.member(request.memberId());
        if (!error.isNone() || classicMember == null) {
            decisionBuilder.respond(
                    pendingRequest, SyncResponse.failed(error.isNone() ? ErrorCode.UNKNOWN_MEMBER_ID : error));
            return;
        }
        switch (group.state()) {
            case EMPTY, DEAD ->
                decisionBuilder.respond(pendingRequest, SyncResponse.failed(ErrorCode.UNKNOWN_MEMBER_ID));
            case PREPARING_REBALANCE ->
                decisionBuilder.respond(pendingRequest, SyncResponse.failed(ErrorCode.REBALANCE_IN_PROGRESS));
            case COMPLETING_REBALANCE -> {
                group.awaitSync(classicMember, pendingRequest, decisionBuilder);
                endWaitWhenAllSynced(group);
                if (group.isLeader(classicMember.memberId())) {
                    assign(group, request, decisionBuilder);
                }
            }
            case STABLE -> {
                group.pendingSyncs().remove(classicMember.memberId());
                endWaitWhenAllSynced(group);
                decisionBuilder.respond(pendingRequest, assigned(group, classicMember));
            }
        }
    }

    private static ErrorCode check(ClassicGroup group, SyncRequest request) {
        ErrorCode error = group.check(request.memberId(), request.groupInstanceId());
        if (!error.isNone()) {
            return error;
        }
        if (request.generation() != group.generation()) {
            return ErrorCode.ILLEGAL_GENERATION;
        }
        return differs(request.protocolType(), group.protocolType())
                        || differs(request.protocolName(), group.protocolName())
                ? ErrorCode.INCONSISTENT_GROUP_PROTOCOL
                : ErrorCode.NONE;
    }

    private static boolean differs(@Nullable String requested, @Nullable String own) {
        return requested != null && own != null && !requested.equals(own);
    }

    private static void endWaitWhenAllSynced(ClassicGroup group) {
        if (group.pendingSyncs().isEmpty()) {
            group.timers.syncDeadlineMs = ClassicMember.NEVER;
        }
    }

    /** Stores the assignments and completes the rebalance. Members without an assignment get an empty one. */
    private void assign(ClassicGroup group, SyncRequest request, DecisionBuilder decisionBuilder) {
        Map<String, byte[]> assignments = new HashMap<>();
        for (MemberAssignment each : request.assignments()) {
            assignments.put(each.memberId(), each.assignment());
        }
        if (!hasCapacityFor(group, assignments)) {
            classicRebalance.resetAssignments(group, ErrorCode.GROUP_MAX_SIZE_REACHED, decisionBuilder);
            classicRebalance.start(
                    group,
                    "the assignment exceeds the memory limit group.coordinator.members.max.bytes",
                    decisionBuilder);
            return;
        }
        for (ClassicMember classicMember : group.members()) {
            group.assign(classicMember, assignments.getOrDefault(classicMember.memberId(), ClassicMember.NO_BYTES));
        }
        CoordinatorRecord record = GroupMetadataRecords.metadata(
                group.groupId(), group.toStored(decisionBuilder.now().wallMs()));
        if (record.sizeBytes() > maxRecordBytes) {
            classicRebalance.resetAssignments(group, ErrorCode.UNKNOWN_SERVER_ERROR, decisionBuilder);
            classicRebalance.start(
                    group,
                    "the assignment of " + record.sizeBytes() + " bytes is too large to be stored",
                    decisionBuilder);
            return;
        }
        decisionBuilder.append(record);
        group.moveTo(ClassicGroupState.STABLE);
        for (ClassicMember classicMember : group.members()) {
            if (group.completeSyncRequest(classicMember, assigned(group, classicMember), decisionBuilder)) {
                classicRebalance.renewSession(classicMember, decisionBuilder);
            }
        }
    }

    private boolean hasCapacityFor(ClassicGroup group, Map<String, byte[]> assignments) {
        long more = 0;
        for (ClassicMember classicMember : group.members()) {
            more += assignments.getOrDefault(classicMember.memberId(), ClassicMember.NO_BYTES).length
                    - classicMember.assignment().length;
        }
        // The size counts twice, because the generation that is stored in the log contains the same data.
        return memory.admit(group.groupId(), 2 * more);
    }

    private static SyncResponse assigned(ClassicGroup group, ClassicMember classicMember) {
        return new SyncResponse(ErrorCode.NONE, group.protocolType(), group.protocolName(), classicMember.assignment());
    }
}
