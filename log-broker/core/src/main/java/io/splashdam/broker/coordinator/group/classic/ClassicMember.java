package io.splashdam.broker.coordinator.group.classic;

import io.splashdam.broker.coordinator.GroupMemory;
import io.splashdam.broker.coordinator.PendingRequest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Represents a member of a group with the classic protocol: the protocols that it supports, its assignment, and its
 * waiting requests.
 *
 * <p>Owned by its {@link ClassicGroup}.
 */
public final class ClassicMember {
    public static final byte[] NO_BYTES = {};
    /** The value of a deadline that is not set. */
    public static final long NEVER = Long.MAX_VALUE;

    private final String memberId;
    private final @Nullable String groupInstanceId;
    private final String clientId;
    private final String clientHost;
    private int rebalanceTimeoutMs;
    private int sessionTimeoutMs;
    private List<MemberProtocol> protocols;
    private byte[] assignment = NO_BYTES;
    private @Nullable PendingRequest<JoinResponse> awaitingJoin;
    private @Nullable PendingRequest<SyncResponse> awaitingSync;
    private boolean isNew;
    private long sessionDeadlineMs = NEVER;

    /** Creates a member without an assignment. The instance id is null for a dynamic member. */
    public ClassicMember(
            String memberId,
            @Nullable String groupInstanceId,
            String clientId,
            String clientHost,
            int rebalanceTimeoutMs,
            int sessionTimeoutMs,
            List<MemberProtocol> protocols) {
        this.memberId = memberId;
        this.groupInstanceId = groupInstanceId;
        this.clientId = clientId;
        this.clientHost = clientHost;
        this.rebalanceTimeoutMs = rebalanceTimeoutMs;
        this.sessionTimeoutMs = sessionTimeoutMs;
        this.protocols = protocols;
    }

    /** Returns a copy of this static member with a new member id and without waiting requests. */
    ClassicMember withMemberId(String newMemberId) {
        ClassicMember renamed = new ClassicMember(
                newMemberId, groupInstanceId, clientId, clientHost, rebalanceTimeoutMs, sessionTimeoutMs, protocols);
        renamed.assignment = assignment;
        return renamed;
    }

    /** Returns the memory in bytes that the member needs; see {@link GroupMemory}. */
    public long sizeBytes() {
        return sizeBytes(clientId, clientHost, groupInstanceId, protocols)
                + GroupMemory.bytesOf(memberId)
                + assignment.length;
    }

    /** Returns the estimated memory usage of a member with this metadata, without its assignment. */
    public static long sizeBytes(
            String clientId, String clientHost, @Nullable String groupInstanceId, List<MemberProtocol> protocols) {
        long bytes = GroupMemory.MEMBER_BYTES + GroupMemory.bytesOf(clientId) + GroupMemory.bytesOf(clientHost);
        bytes += GroupMemory.bytesOf(groupInstanceId);
        for (MemberProtocol protocol : protocols) {
            bytes += GroupMemory.ELEMENT_BYTES + GroupMemory.bytesOf(protocol.name()) + protocol.metadata().length;
        }
        return bytes;
    }

    /** Returns the member id that the coordinator has assigned. */
    public String memberId() {
        return memberId;
    }

    /** Returns the {@code group.instance.id} of a static member, or null for a dynamic member. */
    @Nullable
    public String groupInstanceId() {
        return groupInstanceId;
    }

    boolean isStatic() {
        return groupInstanceId != null;
    }

    /** Returns the {@code client.id} of the member. */
    public String clientId() {
        return clientId;
    }

    /** Returns the host from which the member has connected. */
    public String clientHost() {
        return clientHost;
    }

    /** Returns how long the member may take to rejoin during a rebalance. */
    public int rebalanceTimeoutMs() {
        return rebalanceTimeoutMs;
    }

    /** Returns how long the member stays in the group without a heartbeat. */
    public int sessionTimeoutMs() {
        return sessionTimeoutMs;
    }

    /** Returns the protocols that the member supports, in its order of preference. */
    public List<MemberProtocol> protocols() {
        return protocols;
    }

    void update(List<MemberProtocol> newProtocols, int newRebalanceTimeoutMs, int newSessionTimeoutMs) {
        protocols = newProtocols;
        rebalanceTimeoutMs = newRebalanceTimeoutMs;
        sessionTimeoutMs = newSessionTimeoutMs;
    }

    /** Returns the serialized assignment, which the caller must not change. */
    public byte[] assignment() {
        return assignment;
    }

    void assign(byte[] newAssignment) {
        assignment = newAssignment;
    }

    /** Returns the member's subscription for a protocol, or null if the member does not support the protocol. */
    public byte @Nullable [] metadata(@Nullable String protocol) {
        for (MemberProtocol each : protocols) {
            if (each.name().equals(protocol)) {
                return each.metadata();
            }
        }
        return null;
    }

    /** Returns the first protocol of this member that is one of the candidates. */
    String vote(Set<String> candidates) {
        for (MemberProtocol each : protocols) {
            if (candidates.contains(each.name())) {
                return each.name();
            }
        }
        throw new IllegalStateException(
                "Expected member " + memberId + " to support one of the protocols " + candidates + ", but it does not");
    }

    /** Returns whether the protocols and their metadata are the same as before. */
    boolean hasSameProtocols(List<MemberProtocol> others) {
        if (protocols.size() != others.size()) {
            return false;
        }
        for (int i = 0; i < others.size(); i++) {
            MemberProtocol mine = protocols.get(i);
            MemberProtocol other = others.get(i);
            if (!mine.name().equals(other.name()) || !Arrays.equals(mine.metadata(), other.metadata())) {
                return false;
            }
        }
        return true;
    }

    /** Removes protocols with a repeated name, like Kafka. */
    public static List<MemberProtocol> distinct(List<MemberProtocol> protocols) {
        Set<String> names = new HashSet<>();
        List<MemberProtocol> distinct = new ArrayList<>();
        for (MemberProtocol each : protocols) {
            if (names.add(each.name())) {
                distinct.add(each);
            }
        }
        return distinct;
    }

    /** Returns whether the member waits for a JoinGroup response. */
    public boolean isAwaitingJoin() {
        return awaitingJoin != null;
    }

    /** Returns whether the member waits for a SyncGroup response. */
    public boolean isAwaitingSync() {
        return awaitingSync != null;
    }

    /** Returns the waiting JoinGroup request and removes it, so that it is completed only once. */
    @Nullable
    PendingRequest<JoinResponse> takeJoin() {
        PendingRequest<JoinResponse> pendingRequest = awaitingJoin;
        awaitingJoin = null;
        return pendingRequest;
    }

    void awaitJoin(PendingRequest<JoinResponse> pendingRequest) {
        awaitingJoin = pendingRequest;
    }

    /** Returns the waiting SyncGroup request and removes it, so that it is completed only once. */
    @Nullable
    PendingRequest<SyncResponse> takeSync() {
        PendingRequest<SyncResponse> pendingRequest = awaitingSync;
        awaitingSync = null;
        return pendingRequest;
    }

    void awaitSync(PendingRequest<SyncResponse> pendingRequest) {
        awaitingSync = pendingRequest;
    }

    void isNew(boolean isNewNow) {
        isNew = isNewNow;
    }

    /** Returns whether the member needs no heartbeats, because one of its requests is waiting. */
    public boolean hasSatisfiedHeartbeat() {
        return !isNew && (isAwaitingJoin() || isAwaitingSync());
    }

    /** Returns the time at which the session expires unless the member renews it. */
    public long sessionDeadlineMs() {
        return sessionDeadlineMs;
    }

    void sessionDeadlineMs(long deadlineMs) {
        sessionDeadlineMs = deadlineMs;
    }
}
