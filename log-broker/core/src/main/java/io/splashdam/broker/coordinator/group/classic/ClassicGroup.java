package io.splashdam.broker.coordinator.group.classic;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.coordinator.DecisionBuilder;
import io.splashdam.broker.coordinator.GroupMemory;
import io.splashdam.broker.coordinator.PendingRequest;
import io.splashdam.broker.coordinator.group.classic.JoinResponse.JoinedMember;
import io.splashdam.broker.coordinator.group.classic.StoredGroup.StoredMember;
import io.splashdam.broker.limit.KeyedLedger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Holds the state of a group with the classic protocol: its members and the progress of its rebalance.
 * {@link ClassicRebalance} contains the rules that change it.
 *
 * <p>Owned by its {@code GroupShard}. The log contains only the last generation whose assignment is complete. After a
 * load, {@link #restore} continues from there.
 */
public final class ClassicGroup {
    public static final String CONSUMER_PROTOCOL_TYPE = "consumer";

    private final String groupId;
    private final Map<String, ClassicMember> members = new LinkedHashMap<>();
    private final Map<String, String> staticMemberIds = new HashMap<>();
    /**
     * Member ids that were returned with MEMBER_ID_REQUIRED and have not joined yet, with the time at which they
     * expire.
     */
    private final Map<String, Long> pendingJoinDeadlinesMs = new LinkedHashMap<>();

    private final Set<String> pendingSyncs = new LinkedHashSet<>();
    private final ProtocolSupport protocolSupport = new ProtocolSupport();

    private ClassicGroupState state = ClassicGroupState.EMPTY;
    private int generation;
    private @Nullable String protocolType;
    private @Nullable String protocolName;
    private @Nullable String leader;
    private int awaitingJoinCount;

    /** The timers of this group; see {@link ClassicRebalance}. */
    public final ClassicTimers timers = new ClassicTimers();

    private final KeyedLedger memory;
    private long bytes;

    /**
     * Creates an empty group.
     *
     * @param memory counts the memory that the members need
     */
    public ClassicGroup(String groupId, KeyedLedger memory) {
        this.groupId = groupId;
        this.memory = memory;
    }

    /** Returns the memory in bytes that the subscriptions and assignments of the members need. */
    public long sizeBytes() {
        return bytes;
    }

    private void count(long more) {
        bytes += more;
        memory.add(groupId, more);
    }

    /** Releases the counted memory. Called when the group is removed. */
    public void release() {
        count(-bytes);
    }

    /** Restores the generation that is stored in the log. No request is waiting. */
    public void restore(StoredGroup stored) {
        generation = stored.generation();
        protocolType = stored.protocolType().isEmpty() ? null : stored.protocolType();
        protocolName = stored.protocol();
        for (StoredMember each : stored.members()) {
            List<MemberProtocol> protocols = List.of(
                    new MemberProtocol(stored.protocol() == null ? "" : stored.protocol(), each.subscription()));
            ClassicMember classicMember = new ClassicMember(
                    each.memberId(),
                    each.groupInstanceId(),
                    each.clientId(),
                    each.clientHost(),
                    each.rebalanceTimeoutMs(),
                    each.sessionTimeoutMs(),
                    protocols);
            classicMember.assign(each.assignment());
            add(classicMember);
        }
        leader = stored.leader();
        state = members.isEmpty() ? ClassicGroupState.EMPTY : ClassicGroupState.STABLE;
    }

    /** Takes over the members of a group that has used the consumer protocol until now. The new group is stable. */
    public void takeOver(int newGeneration, List<ClassicMember> newMembers) {
        generation = newGeneration;
        protocolType = CONSUMER_PROTOCOL_TYPE;
        newMembers.forEach(this::add);
        protocolName = chooseProtocol();
        state = ClassicGroupState.STABLE;
    }

    /**
     * Fails all waiting JoinGroup and SyncGroup requests. The clients retry and find the group that replaces this one.
     */
    public void failWaitingRequests(ErrorCode error, DecisionBuilder decisionBuilder) {
        for (ClassicMember classicMember : members.values()) {
            completeJoinRequest(classicMember, JoinResponse.failed(error, classicMember.memberId()), decisionBuilder);
            completeSyncRequest(classicMember, SyncResponse.failed(error), decisionBuilder);
        }
    }

    /** Returns the group id. */
    public String groupId() {
        return groupId;
    }

    /** Returns the current state of the group. */
    public ClassicGroupState state() {
        return state;
    }

    /** Returns whether the group is in the given state. */
    public boolean isIn(ClassicGroupState other) {
        return state == other;
    }

    void moveTo(ClassicGroupState next) {
        state = next;
    }

    /** Returns the current generation of the group. */
    public int generation() {
        return generation;
    }

    /** Returns the protocol type, such as {@code consumer}, or null if the group has none. */
    @Nullable
    public String protocolType() {
        return protocolType;
    }

    /** Returns the protocol that was selected for this generation, or null if there is none. */
    @Nullable
    public String protocolName() {
        return protocolName;
    }

    /** Returns the member id of the leader, or an empty string if there is no leader. */
    public String leaderOrEmpty() {
        return leader == null ? "" : leader;
    }

    boolean isLeader(String memberId) {
        return memberId.equals(leader);
    }

    /** Returns a live view of the members. */
    public Collection<ClassicMember> members() {
        return members.values();
    }

    /** Returns the number of members. */
    public int size() {
        return members.size();
    }

    /** Returns the member with this id, or null if there is none. */
    @Nullable
    public ClassicMember member(String memberId) {
        return members.get(memberId);
    }

    @Nullable
    String staticMemberId(String groupInstanceId) {
        return staticMemberIds.get(groupInstanceId);
    }

    /** Returns the number of members that wait for a JoinGroup response. */
    public int awaitingJoinCount() {
        return awaitingJoinCount;
    }

    /** Returns whether the protocol type is {@code consumer}. */
    public boolean isConsumerGroup() {
        return CONSUMER_PROTOCOL_TYPE.equals(protocolType);
    }

    // ---- members

    void add(ClassicMember classicMember) {
        if (members.putIfAbsent(classicMember.memberId(), classicMember) != null) {
            throw new IllegalStateException(
                    "Expected " + classicMember.memberId() + " to be new to group " + groupId + ", but it is a member");
        }
        if (classicMember.groupInstanceId() != null) {
            staticMemberIds.put(classicMember.groupInstanceId(), classicMember.memberId());
        }
        if (leader == null) {
            leader = classicMember.memberId();
        }
        protocolSupport.count(classicMember, 1);
        count(classicMember.sizeBytes() + (members.size() == 1 ? GroupMemory.bytesOf(protocolType) : 0));
        removePendingJoin(classicMember.memberId());
    }

    void protocolType(String type) {
        protocolType = type;
    }

    /** Removes the member and fails its waiting requests with {@code error}. */
    void remove(ClassicMember classicMember, ErrorCode error, DecisionBuilder decisionBuilder) {
        completeJoinRequest(classicMember, JoinResponse.failed(error, ""), decisionBuilder);
        completeSyncRequest(classicMember, SyncResponse.failed(error), decisionBuilder);
        members.remove(classicMember.memberId());
        protocolSupport.count(classicMember, -1);
        count(-classicMember.sizeBytes() - (members.isEmpty() ? GroupMemory.bytesOf(protocolType) : 0));
        if (classicMember.groupInstanceId() != null) {
            staticMemberIds.remove(classicMember.groupInstanceId(), classicMember.memberId());
        }
        pendingSyncs.remove(classicMember.memberId());
        if (isLeader(classicMember.memberId())) {
            leader = members.isEmpty() ? null : members.keySet().iterator().next();
        }
    }

    /**
     * Replaces a static member that has rejoined with a new member id. The old id is fenced. If it was the leader, it
     * remains the leader.
     */
    ClassicMember replaceStatic(ClassicMember former, String newMemberId, DecisionBuilder decisionBuilder) {
        boolean wasLeader = isLeader(former.memberId());
        remove(former, ErrorCode.FENCED_INSTANCE_ID, decisionBuilder);
        ClassicMember renamed = former.withMemberId(newMemberId);
        add(renamed);
        if (wasLeader) {
            leader = newMemberId;
        }
        return renamed;
    }

    void update(
            ClassicMember classicMember, List<MemberProtocol> protocols, int rebalanceTimeoutMs, int sessionTimeoutMs) {
        protocolSupport.count(classicMember, -1);
        count(-classicMember.sizeBytes());
        classicMember.update(protocols, rebalanceTimeoutMs, sessionTimeoutMs);
        count(classicMember.sizeBytes());
        protocolSupport.count(classicMember, 1);
    }

    /** Sets the assignment of a member and updates the memory usage of the group. */
    public void assign(ClassicMember classicMember, byte[] assignment) {
        count(assignment.length - classicMember.assignment().length);
        classicMember.assign(assignment);
    }

    void addPendingJoin(String memberId, long deadlineMs) {
        if (pendingJoinDeadlinesMs.put(memberId, deadlineMs) == null) {
            count(pendingBytes(memberId));
        }
    }

    /** Returns the memory in bytes that a member id needs until the member joins. */
    private static long pendingBytes(String memberId) {
        return GroupMemory.ELEMENT_BYTES + GroupMemory.bytesOf(memberId);
    }

    /** Returns whether this member id was given to a client that has not yet joined with it. */
    public boolean isPendingJoin(String memberId) {
        return pendingJoinDeadlinesMs.containsKey(memberId);
    }

    void removePendingJoin(String memberId) {
        if (pendingJoinDeadlinesMs.remove(memberId) != null) {
            count(-pendingBytes(memberId));
        }
    }

    /** Removes member ids that did not join in time. Returns whether there were any. */
    boolean expirePendingJoins(long nowMs) {
        List<String> expired = new ArrayList<>();
        pendingJoinDeadlinesMs.forEach((memberId, deadlineMs) -> {
            if (deadlineMs <= nowMs) {
                expired.add(memberId);
            }
        });
        expired.forEach(this::removePendingJoin);
        return !expired.isEmpty();
    }

    /** Returns the deadlines of the pending joins by member id, as an unmodifiable view. */
    public Map<String, Long> pendingJoinDeadlinesMs() {
        return Collections.unmodifiableMap(pendingJoinDeadlinesMs);
    }

    /**
     * Returns NONE if the member belongs to the group, otherwise the error for its request. A static member is fenced
     * if its instance id belongs to another member id now.
     */
    public ErrorCode check(String memberId, @Nullable String groupInstanceId) {
        if (groupInstanceId != null) {
            String current = staticMemberIds.get(groupInstanceId);
            if (current == null) {
                return ErrorCode.UNKNOWN_MEMBER_ID;
            }
            if (!current.equals(memberId)) {
                return ErrorCode.FENCED_INSTANCE_ID;
            }
        }
        return members.containsKey(memberId) ? ErrorCode.NONE : ErrorCode.UNKNOWN_MEMBER_ID;
    }

    // ---- waiting requests

    /**
     * Lets a JoinGroup request wait. If the member has an earlier waiting request, that one fails with
     * REBALANCE_IN_PROGRESS.
     */
    void awaitJoin(
            ClassicMember classicMember, PendingRequest<JoinResponse> pendingRequest, DecisionBuilder decisionBuilder) {
        completeJoinRequest(
                classicMember,
                JoinResponse.failed(ErrorCode.REBALANCE_IN_PROGRESS, classicMember.memberId()),
                decisionBuilder);
        classicMember.awaitJoin(pendingRequest);
        awaitingJoinCount++;
    }

    /** Completes the member's waiting JoinGroup request, if there is one. */
    void completeJoinRequest(ClassicMember classicMember, JoinResponse response, DecisionBuilder decisionBuilder) {
        PendingRequest<JoinResponse> pendingRequest = classicMember.takeJoin();
        if (pendingRequest != null) {
            awaitingJoinCount--;
            decisionBuilder.respond(pendingRequest, response);
        }
    }

    void awaitSync(
            ClassicMember classicMember, PendingRequest<SyncResponse> pendingRequest, DecisionBuilder decisionBuilder) {
        completeSyncRequest(classicMember, SyncResponse.failed(ErrorCode.REBALANCE_IN_PROGRESS), decisionBuilder);
        classicMember.awaitSync(pendingRequest);
        pendingSyncs.remove(classicMember.memberId());
    }

    /** Completes the member's waiting SyncGroup request. Returns false if there is none. */
    boolean completeSyncRequest(ClassicMember classicMember, SyncResponse response, DecisionBuilder decisionBuilder) {
        PendingRequest<SyncResponse> pendingRequest = classicMember.takeSync();
        if (pendingRequest != null) {
            decisionBuilder.respond(pendingRequest, response);
        }
        return pendingRequest != null;
    }

    boolean hasAllMembersJoined() {
        return awaitingJoinCount == members.size() && pendingJoinDeadlinesMs.isEmpty();
    }

    Set<String> pendingSyncs() {
        return pendingSyncs;
    }

    // ---- generations

    /**
     * Elects another leader if the current one has no waiting JoinGroup request. Returns false if no member has one.
     */
    boolean electWaitingLeader() {
        ClassicMember current = leader == null ? null : members.get(leader);
        if (current != null && current.isAwaitingJoin()) {
            return true;
        }
        for (ClassicMember classicMember : members.values()) {
            if (classicMember.isAwaitingJoin()) {
                leader = classicMember.memberId();
                return true;
            }
        }
        return false;
    }

    /** Starts the next generation with the current members. Without members the group becomes empty. */
    void nextGeneration() {
        generation++;
        pendingSyncs.clear();
        if (members.isEmpty()) {
            protocolName = null;
            leader = null;
            moveTo(ClassicGroupState.EMPTY);
        } else {
            protocolName = chooseProtocol();
            pendingSyncs.addAll(members.keySet());
            moveTo(ClassicGroupState.COMPLETING_REBALANCE);
        }
    }

    /** Returns the protocol that the members prefer. See {@link ProtocolSupport#choose}. */
    public String chooseProtocol() {
        String chosen = protocolSupport.choose(members.values());
        if (chosen == null) {
            throw new IllegalStateException("Expected group " + groupId + " to have members, but it has none");
        }
        return chosen;
    }

    /** Returns whether a member with these protocols can join the current members. */
    boolean supports(String type, List<MemberProtocol> protocols) {
        if (members.isEmpty()) {
            return !type.isEmpty() && !protocols.isEmpty();
        }
        return type.equals(protocolType) && protocolSupport.isAnyShared(protocols, members.size());
    }

    int maxRebalanceTimeoutMs() {
        int max = 0;
        for (ClassicMember classicMember : members.values()) {
            max = Math.max(max, classicMember.rebalanceTimeoutMs());
        }
        return max;
    }

    List<JoinedMember> joinedMembers() {
        List<JoinedMember> joined = new ArrayList<>(members.size());
        for (ClassicMember classicMember : members.values()) {
            joined.add(new JoinedMember(
                    classicMember.memberId(), classicMember.groupInstanceId(), subscription(classicMember)));
        }
        return joined;
    }

    private byte[] subscription(ClassicMember classicMember) {
        byte[] metadata = classicMember.metadata(protocolName);
        if (metadata == null) {
            throw new IllegalStateException("Expected member " + classicMember.memberId() + " to support the protocol "
                    + protocolName + ", but it does not");
        }
        return metadata;
    }

    /** Returns the current generation and the members' assignments in the form that is stored in the log. */
    public StoredGroup toStored(long wallMs) {
        List<StoredMember> stored = new ArrayList<>(members.size());
        for (ClassicMember classicMember : members.values()) {
            stored.add(new StoredMember(
                    classicMember.memberId(),
                    classicMember.groupInstanceId(),
                    classicMember.clientId(),
                    classicMember.clientHost(),
                    classicMember.rebalanceTimeoutMs(),
                    classicMember.sessionTimeoutMs(),
                    subscription(classicMember),
                    classicMember.assignment()));
        }
        String type = protocolType == null ? "" : protocolType;
        return new StoredGroup(type, generation, protocolName, leader, wallMs, stored);
    }

    /** Returns whether the group has no members and no client is about to join, so that it can be removed. */
    public boolean isUnused() {
        return members.isEmpty() && pendingJoinDeadlinesMs.isEmpty() && state == ClassicGroupState.EMPTY;
    }
}
