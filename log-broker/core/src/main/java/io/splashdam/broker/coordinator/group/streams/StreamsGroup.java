package io.splashdam.broker.coordinator.group.streams;

import io.splashdam.broker.coordinator.CoordinatorRecord;
import io.splashdam.broker.coordinator.group.consumer.EpochGroup;
import io.splashdam.broker.coordinator.group.streams.GroupTopology.Subtopology;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Holds the state of a group with the streams protocol (KIP-1071) that is stored in the log. Only {@link
 * StreamsGroupRecords#replay} changes it; requests are evaluated on a {@link StreamsDraft}. After compaction, the records
 * can have any order, so replay accepts incomplete state.
 *
 * <p>Owned by the thread that drives the runtime.
 */
public final class StreamsGroup implements EpochGroup {
    private final String groupId;
    private final SortedMap<String, StreamsMember> members = new TreeMap<>();
    private final Map<String, String> memberIdsByInstance = new HashMap<>();
    private final SortedMap<String, Tasks> targets = new TreeMap<>();
    private GroupMetadata metadata = GroupMetadata.FIRST;
    private @Nullable GroupTopology topology;
    private Map<String, String> subtopologyIdsByInput = Map.of();
    private int assignmentEpoch = FIRST_EPOCH;
    private long assignmentTimestampMs;
    private long bytes;

    /** Creates a group without members and topology. */
    public StreamsGroup(String groupId) {
        this.groupId = groupId;
    }

    StreamsGroup copy() {
        StreamsGroup copy = new StreamsGroup(groupId);
        copy.members.putAll(members);
        copy.memberIdsByInstance.putAll(memberIdsByInstance);
        copy.targets.putAll(targets);
        copy.metadata = metadata;
        copy.topology = topology;
        copy.subtopologyIdsByInput = subtopologyIdsByInput;
        copy.assignmentEpoch = assignmentEpoch;
        copy.assignmentTimestampMs = assignmentTimestampMs;
        copy.bytes = bytes;
        return copy;
    }

    // ---- current state

    @Override
    public String groupId() {
        return groupId;
    }

    @Override
    public long sizeBytes() {
        return bytes;
    }

    /** Returns the group epoch. It increases with each change that requires a new target assignment. */
    public int epoch() {
        return metadata.epoch();
    }

    GroupMetadata metadata() {
        return metadata;
    }

    /** Returns the topology, which the first member has sent. */
    public @Nullable GroupTopology topology() {
        return topology;
    }

    /** Returns the group epoch for which the target assignment was computed. */
    public int assignmentEpoch() {
        return assignmentEpoch;
    }

    /** Returns the wall-clock time at which the target assignment was computed; 0 if unknown. */
    long assignmentTimestampMs() {
        return assignmentTimestampMs;
    }

    /** Returns a live view of the members, sorted by id. */
    public Collection<StreamsMember> members() {
        return members.values();
    }

    @Override
    public boolean isEmpty() {
        return members.isEmpty();
    }

    @Override
    public @Nullable StreamsMember member(String memberId) {
        return members.get(memberId);
    }

    @Nullable
    StreamsMember staticMember(@Nullable String instanceId) {
        String memberId = instanceId == null ? null : memberIdsByInstance.get(instanceId);
        return memberId == null ? null : members.get(memberId);
    }

    /** Returns the target assignment of a member, which is empty if none has been computed. */
    public Tasks target(String memberId) {
        return targets.getOrDefault(memberId, Tasks.NONE);
    }

    Map<String, Tasks> targets() {
        return targets;
    }

    @Override
    public boolean isSubscribedTo(String topic) {
        return !members.isEmpty() && subtopologyIdsByInput.containsKey(topic);
    }

    @Override
    public @Nullable Integer ownedSince(String memberId, String topic, UUID topicId, int partition) {
        StreamsMember member = members.get(memberId);
        String subtopologyId = subtopologyIdsByInput.get(topic);
        return member == null || subtopologyId == null
                ? null
                : member.current().activeSince().get(new GroupTask(subtopologyId, partition));
    }

    @Override
    public List<CoordinatorRecord> tombstones() {
        return StreamsGroupRecords.groupTombstones(this);
    }

    @Override
    public boolean isIdle() {
        return members.isEmpty() && targets.isEmpty();
    }

    @Override
    public List<CoordinatorRecord> recordsOfIdle() {
        CoordinatorRecord group = StreamsGroupRecords.group(groupId, metadata);
        CoordinatorRecord target = StreamsGroupRecords.target(groupId, assignmentEpoch, assignmentTimestampMs);
        return topology == null
                ? List.of(group, target)
                : List.of(group, target, StreamsGroupRecords.topology(groupId, topology));
    }

    /** Computes the state of the group from its epochs and the assignments of its members. */
    public StreamsGroupState state() {
        if (members.isEmpty()) {
            return StreamsGroupState.EMPTY;
        }
        if (topology == null || topology.epoch() != metadata.validatedTopologyEpoch()) {
            return StreamsGroupState.NOT_READY;
        }
        if (epoch() > assignmentEpoch) {
            return StreamsGroupState.ASSIGNING;
        }
        return members.values().stream().allMatch(member -> member.current().isReconciledTo(assignmentEpoch))
                ? StreamsGroupState.STABLE
                : StreamsGroupState.RECONCILING;
    }

    // ---- replay; null is a tombstone

    void setMetadata(GroupMetadata changed) {
        metadata = changed;
    }

    void setTopology(@Nullable GroupTopology changed) {
        bytes += (changed == null ? 0 : changed.sizeBytes()) - (topology == null ? 0 : topology.sizeBytes());
        topology = changed;
        Map<String, String> ids = new HashMap<>();
        for (Subtopology subtopology : changed == null ? List.<Subtopology>of() : changed.subtopologies()) {
            subtopology.inputTopics().forEach(topic -> ids.put(topic, subtopology.id()));
        }
        subtopologyIdsByInput = ids;
    }

    void setAssignmentEpoch(int epoch, long timestampMs) {
        assignmentEpoch = epoch;
        assignmentTimestampMs = timestampMs;
    }

    void setTarget(String memberId, @Nullable Tasks target) {
        Tasks former = target == null ? targets.remove(memberId) : targets.put(memberId, target);
        bytes += (target == null ? 0 : target.sizeBytes()) - (former == null ? 0 : former.sizeBytes());
    }

    void setMember(String memberId, @Nullable MemberMetadata changed) {
        StreamsMember former = members.get(memberId);
        if (former != null && former.metadata().instanceId() != null) {
            memberIdsByInstance.remove(former.metadata().instanceId(), memberId);
        }
        if (changed != null) {
            put((former == null ? StreamsMember.joining(memberId) : former).with(changed));
            if (changed.instanceId() != null) {
                memberIdsByInstance.put(changed.instanceId(), memberId);
            }
        } else if (former != null) {
            members.remove(memberId);
            bytes -= former.sizeBytes();
        }
    }

    void setCurrent(String memberId, @Nullable CurrentTasks current) {
        StreamsMember former = members.get(memberId);
        if (current != null) {
            put((former == null ? StreamsMember.joining(memberId) : former).with(current));
        } else if (former != null) {
            put(former.with(CurrentTasks.JOINING));
        }
    }

    private void put(StreamsMember member) {
        StreamsMember former = members.put(member.memberId(), member);
        bytes += member.sizeBytes() - (former == null ? 0 : former.sizeBytes());
    }

    /** Returns the persistent state of this group in a form that tests can compare. */
    public Map<String, Object> contents() {
        return Map.of(
                "metadata",
                metadata,
                "topology",
                Optional.ofNullable(topology),
                "assignment epoch",
                assignmentEpoch,
                "assignment timestamp",
                assignmentTimestampMs,
                "members",
                new TreeMap<>(members),
                "targets",
                new TreeMap<>(targets));
    }
}
