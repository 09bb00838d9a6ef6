package io.splashdam.broker.coordinator.group.classic;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.config.GroupConfig;
import io.splashdam.broker.coordinator.CoordinatorRecord;
import io.splashdam.broker.coordinator.DecisionBuilder;
import io.splashdam.broker.coordinator.PendingRequest;
import io.splashdam.broker.limit.KeyedLedger;
import java.util.List;
import java.util.UUID;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Handles JoinGroup, with which a client becomes or remains a member.
 *
 * <p>New dynamic members first receive a member id and then join with it (KIP-394), so that a retry does not create a
 * second member. A static member (KIP-345) that rejoins replaces its old member id. If the group is stable, this needs
 * no rebalance.
 */
public final class ClassicJoin {
    /** How long the first JoinGroup request of a new member may wait. The same fixed value as in Kafka. */
    static final int NEW_MEMBER_TIMEOUT_MS = 5 * 60_000;

    private final GroupConfig config;
    private final int maxRecordBytes;
    private final ClassicRebalance classicRebalance;
    private final RandomGenerator random;
    private final KeyedLedger memory;

    /** Creates the handler for one shard. New member ids are generated from {@code random}. */
    public ClassicJoin(
            GroupConfig config,
            int maxRecordBytes,
            ClassicRebalance classicRebalance,
            RandomGenerator random,
            KeyedLedger memory) {
        this.memory = memory;
        this.config = config;
        this.maxRecordBytes = maxRecordBytes;
        this.classicRebalance = classicRebalance;
        this.random = random;
    }

    /** Checks the fields that do not depend on the group. Returns NONE if the request is valid. */
    public ErrorCode check(JoinRequest request) {
        return request.sessionTimeoutMs() < config.minSessionTimeoutMs()
                        || request.sessionTimeoutMs() > config.maxSessionTimeoutMs()
                ? ErrorCode.INVALID_SESSION_TIMEOUT
                : ErrorCode.NONE;
    }

    /** Handles a JoinGroup request. The response is sent immediately or when the join phase is complete. */
    public void join(
            ClassicGroup group,
            JoinRequest request,
            PendingRequest<JoinResponse> pendingRequest,
            DecisionBuilder decisionBuilder) {
        String memberId = request.memberId();
        @Nullable String former = formerId(group, request);
        String known = former == null ? memberId : former;
        if (!hasCapacityFor(group, known) || !hasMemoryFor(group.member(known), request)) {
            reject(ErrorCode.GROUP_MAX_SIZE_REACHED, "", pendingRequest, decisionBuilder);
            removeRejected(group, memberId, decisionBuilder);
        } else if (!group.supports(request.protocolType(), request.protocols())) {
            reject(ErrorCode.INCONSISTENT_GROUP_PROTOCOL, memberId, pendingRequest, decisionBuilder);
        } else if (!memberId.isEmpty()) {
            joinKnown(group, request, pendingRequest, decisionBuilder);
        } else if (former != null) {
            rejoinStatic(group, former, request, pendingRequest, decisionBuilder);
        } else if (request.groupInstanceId() == null && request.requireKnownMemberId()) {
            String newMemberId = newMemberId(request);
            group.addPendingJoin(newMemberId, decisionBuilder.nowMs() + request.sessionTimeoutMs());
            reject(ErrorCode.MEMBER_ID_REQUIRED, newMemberId, pendingRequest, decisionBuilder);
        } else {
            add(group, newMemberId(request), request, pendingRequest, decisionBuilder);
        }
    }

    private static void reject(
            ErrorCode error,
            String memberId,
            PendingRequest<JoinResponse> pendingRequest,
            DecisionBuilder decisionBuilder) {
        decisionBuilder.respond(pendingRequest, JoinResponse.failed(error, memberId));
    }

    /** Returns the current member id of a static member that joins without one. */
    private static @Nullable String formerId(ClassicGroup group, JoinRequest request) {
        return request.memberId().isEmpty() && request.groupInstanceId() != null
                ? group.staticMemberId(request.groupInstanceId())
                : null;
    }

    /**
     * Returns whether {@code group.max.size} allows the member to join. During a rebalance only waiting members count.
     * If the limit was lowered, the last members to rejoin are therefore rejected.
     */
    private boolean hasCapacityFor(ClassicGroup group, String memberId) {
        ClassicMember classicMember = group.member(memberId);
        return switch (group.state()) {
            case EMPTY, DEAD -> true;
            case PREPARING_REBALANCE ->
                classicMember != null && classicMember.isAwaitingJoin() || group.awaitingJoinCount() < config.maxSize();
            case COMPLETING_REBALANCE, STABLE -> classicMember != null || group.size() < config.maxSize();
        };
    }

    private boolean hasMemoryFor(@Nullable ClassicMember known, JoinRequest request) {
        long bytes = ClassicMember.sizeBytes(
                request.clientId(), request.clientHost(), request.groupInstanceId(), request.protocols());
        long more = bytes - (known == null ? 0 : known.sizeBytes());
        // The size counts twice, because the generation that is stored in the log contains the same data.
        return memory.admit(request.groupId(), 2 * more);
    }

    /** Removes a member that was rejected because the group is full. */
    private void removeRejected(ClassicGroup group, String memberId, DecisionBuilder decisionBuilder) {
        group.removePendingJoin(memberId);
        ClassicMember classicMember = group.member(memberId);
        if (classicMember != null) {
            group.remove(classicMember, ErrorCode.GROUP_MAX_SIZE_REACHED, decisionBuilder);
        }
        classicRebalance.completeJoinIfAllJoined(group, decisionBuilder);
    }

    private String newMemberId(JoinRequest request) {
        long high = random.nextLong() & ~0xf000L | 0x4000L;
        long low = random.nextLong() & 0x3fffffffffffffffL | 0x8000000000000000L;
        String prefix = request.groupInstanceId() == null ? request.clientId() : request.groupInstanceId();
        return prefix + "-" + new UUID(high, low);
    }

    private void add(
            ClassicGroup group,
            String memberId,
            JoinRequest request,
            PendingRequest<JoinResponse> pendingRequest,
            DecisionBuilder decisionBuilder) {
        ClassicMember classicMember = new ClassicMember(
                memberId,
                request.groupInstanceId(),
                request.clientId(),
                request.clientHost(),
                request.rebalanceTimeoutMs(),
                request.sessionTimeoutMs(),
                ClassicMember.distinct(request.protocols()));
        if (group.size() == 0) {
            group.protocolType(request.protocolType());
        }
        classicMember.isNew(true);
        group.timers.hasNewMember = group.timers.isInitialDelay;
        group.add(classicMember);
        group.awaitJoin(classicMember, pendingRequest, decisionBuilder);
        // The client does not know its member id yet and cannot send heartbeats. This timeout removes it if the client
        // gives up.
        classicMember.sessionDeadlineMs(decisionBuilder.nowMs() + NEW_MEMBER_TIMEOUT_MS);
        classicRebalance.startOrContinue(group, "member " + memberId + " joins: " + request.reason(), decisionBuilder);
    }

    private void joinKnown(
            ClassicGroup group,
            JoinRequest request,
            PendingRequest<JoinResponse> pendingRequest,
            DecisionBuilder decisionBuilder) {
        String memberId = request.memberId();
        if (group.isPendingJoin(memberId)) {
            if (request.groupInstanceId() != null) {
                reject(ErrorCode.UNKNOWN_MEMBER_ID, memberId, pendingRequest, decisionBuilder);
            } else {
                add(group, memberId, request, pendingRequest, decisionBuilder);
            }
            return;
        }
        ErrorCode error = group.check(memberId, request.groupInstanceId());
        ClassicMember classicMember = group.member(memberId);
        if (!error.isNone() || classicMember == null) {
            reject(error, memberId, pendingRequest, decisionBuilder);
        } else if (isUnchanged(group, classicMember, request)) {
            // The client may not have received the first response. The generation does not change.
            decisionBuilder.respond(pendingRequest, ClassicRebalance.joined(group, classicMember));
        } else {
            group.update(
                    classicMember,
                    ClassicMember.distinct(request.protocols()),
                    request.rebalanceTimeoutMs(),
                    request.sessionTimeoutMs());
            group.awaitJoin(classicMember, pendingRequest, decisionBuilder);
            classicRebalance.startOrContinue(
                    group, "member " + memberId + " rejoins: " + request.reason(), decisionBuilder);
        }
    }

    /**
     * Returns whether the request changes nothing. A request of a stable group's leader always counts as a change,
     * because the leader rejoins when the subscribed topics have changed.
     */
    private static boolean isUnchanged(ClassicGroup group, ClassicMember classicMember, JoinRequest request) {
        boolean isSame = classicMember.hasSameProtocols(ClassicMember.distinct(request.protocols()));
        return isSame
                && (group.isIn(ClassicGroupState.COMPLETING_REBALANCE)
                        || group.isIn(ClassicGroupState.STABLE) && !group.isLeader(classicMember.memberId()));
    }

    private void rejoinStatic(
            ClassicGroup group,
            String formerId,
            JoinRequest request,
            PendingRequest<JoinResponse> pendingRequest,
            DecisionBuilder decisionBuilder) {
        ClassicMember former = group.member(formerId);
        if (former == null) {
            throw new IllegalStateException("Expected static member " + formerId + " in group " + group.groupId()
                    + ", but there is no such member");
        }
        String formerLeader = group.leaderOrEmpty();
        ClassicMember classicMember = group.replaceStatic(former, newMemberId(request), decisionBuilder);
        group.update(
                classicMember,
                ClassicMember.distinct(request.protocols()),
                request.rebalanceTimeoutMs(),
                request.sessionTimeoutMs());
        classicRebalance.renewSession(classicMember, decisionBuilder);
        if (group.isIn(ClassicGroupState.STABLE) && group.chooseProtocol().equals(group.protocolName())) {
            CoordinatorRecord record = GroupMetadataRecords.metadata(
                    group.groupId(), group.toStored(decisionBuilder.now().wallMs()));
            if (record.sizeBytes() <= maxRecordBytes) {
                decisionBuilder.append(record);
                decisionBuilder.respond(pendingRequest, rejoined(group, classicMember, formerLeader, request));
                return;
            }
        }
        group.awaitJoin(classicMember, pendingRequest, decisionBuilder);
        classicRebalance.startOrContinue(
                group,
                "static member " + classicMember.memberId() + " has rejoined: " + request.reason(),
                decisionBuilder);
    }

    /**
     * Returns the response to a static member that has rejoined a stable group. If it is the leader, it must not
     * compute a new assignment.
     *
     * <p>Clients since version 9 receive a flag for this, and the list of members (KIP-814). Older clients receive the
     * old member id of the leader, so that the returning leader considers itself a follower.
     */
    private static JoinResponse rejoined(
            ClassicGroup group, ClassicMember classicMember, String formerLeader, JoinRequest request) {
        if (!request.supportsSkippingAssignment()) {
            return ClassicRebalance.joined(group, classicMember, formerLeader, false, List.of());
        }
        boolean isLeader = group.isLeader(classicMember.memberId());
        return ClassicRebalance.joined(
                group, classicMember, group.leaderOrEmpty(), isLeader, isLeader ? group.joinedMembers() : List.of());
    }
}
