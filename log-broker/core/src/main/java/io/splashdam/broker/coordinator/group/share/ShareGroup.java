package io.splashdam.broker.coordinator.group.share;

import io.splashdam.broker.coordinator.CoordinatorRecord;
import io.splashdam.broker.coordinator.GroupMemory;
import io.splashdam.broker.coordinator.assignor.Assignment;
import io.splashdam.broker.coordinator.group.consumer.EpochGroup;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Holds the state of a share group that is stored in {@code __consumer_offsets}. Only {@link ShareGroupRecords#replay}
 * changes it; requests are evaluated on a {@link ShareDraft}. After compaction, the records can have any order, so replay
 * accepts incomplete state.
 *
 * <p>Owned by the thread that drives the runtime.
 */
public final class ShareGroup implements EpochGroup {
    private final String groupId;
    private final SortedMap<String, ShareMember> members = new TreeMap<>();
    private final SortedMap<String, Assignment> targets = new TreeMap<>();
    private StatePartitions statePartitions = StatePartitions.NONE;
    private int epoch = FIRST_EPOCH;
    private long metadataHash;
    private int assignmentEpoch = FIRST_EPOCH;
    private long assignmentTimestampMs;
    private long bytes;

    /** Creates a group without members. */
    public ShareGroup(String groupId) {
        this.groupId = groupId;
    }

    ShareGroup copy() {
        ShareGroup copy = new ShareGroup(groupId);
        copy.members.putAll(members);
        copy.targets.putAll(targets);
        copy.statePartitions = statePartitions;
        copy.epoch = epoch;
        copy.metadataHash = metadataHash;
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

    static long bytesOf(Assignment assignment) {
        return (long) GroupMemory.ELEMENT_BYTES * (3 * assignment.partitions().size() + assignment.count());
    }

    /** Returns the group epoch. It increases with each change that requires a new target assignment. */
    public int epoch() {
        return epoch;
    }

    long metadataHash() {
        return metadataHash;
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
    public Collection<ShareMember> members() {
        return members.values();
    }

    @Override
    public boolean isEmpty() {
        return members.isEmpty();
    }

    /** Returns Kafka's name of the state. */
    public String state() {
        return isEmpty() ? "Empty" : "Stable";
    }

    @Override
    public @Nullable ShareMember member(String memberId) {
        return members.get(memberId);
    }

    /** Returns the target assignment of a member, which is empty if none has been computed. */
    Assignment target(String memberId) {
        return targets.getOrDefault(memberId, Assignment.EMPTY);
    }

    Map<String, Assignment> targets() {
        return targets;
    }

    /** Returns the partitions for which the share coordinator has state. */
    public StatePartitions statePartitions() {
        return statePartitions;
    }

    /** Returns the names of the topics that any member subscribes to. */
    SortedSet<String> topicNames() {
        SortedSet<String> names = new TreeSet<>();
        members().forEach(member -> names.addAll(member.subscription().topicNames()));
        return names;
    }

    @Override
    public boolean isSubscribedTo(String topic) {
        return topicNames().contains(topic);
    }

    @Override
    public boolean commitsOffsets() {
        return false;
    }

    @Override
    public @Nullable Integer ownedSince(String memberId, String topic, UUID topicId, int partition) {
        return null;
    }

    @Override
    public List<CoordinatorRecord> tombstones() {
        return ShareGroupRecords.groupTombstones(this);
    }

    /** Returns false: a share group stays on the heap, because changes of its state end without a request. */
    @Override
    public boolean isIdle() {
        return false;
    }

    @Override
    public List<CoordinatorRecord> recordsOfIdle() {
        throw new IllegalStateException("Expected an idle group, but " + groupId + " is a share group");
    }

    // ---- replay; null is a tombstone

    void setEpoch(int changed, long hash) {
        epoch = changed;
        metadataHash = hash;
    }

    void setAssignmentEpoch(int changed, long timestampMs) {
        assignmentEpoch = changed;
        assignmentTimestampMs = timestampMs;
    }

    void setStatePartitions(StatePartitions changed) {
        bytes += changed.sizeBytes() - statePartitions.sizeBytes();
        statePartitions = changed;
    }

    void setTarget(String memberId, @Nullable Assignment target) {
        Assignment former = target == null ? targets.remove(memberId) : targets.put(memberId, target);
        bytes += (target == null ? 0 : bytesOf(target)) - (former == null ? 0 : bytesOf(former));
    }

    void setSubscription(String memberId, ShareMember.@Nullable Subscription subscription) {
        if (subscription != null) {
            put(new ShareMember(memberId, subscription, orJoining(memberId).current()));
        } else {
            ShareMember former = members.remove(memberId);
            bytes -= former == null ? 0 : former.sizeBytes();
        }
    }

    void setCurrent(String memberId, ShareMember.@Nullable Current current) {
        if (current != null || members.containsKey(memberId)) {
            put(new ShareMember(
                    memberId,
                    orJoining(memberId).subscription(),
                    Objects.requireNonNullElse(current, ShareMember.Current.JOINING)));
        }
    }

    /** Returns the member with this id, or a member that is about to join. */
    ShareMember orJoining(String memberId) {
        return members.getOrDefault(memberId, ShareMember.joining(memberId));
    }

    private void put(ShareMember member) {
        ShareMember former = members.put(member.memberId(), member);
        bytes += member.sizeBytes() - (former == null ? 0 : former.sizeBytes());
    }

    /** Returns the persistent state of this group in a form that tests can compare. */
    public List<Object> contents() {
        return List.of(
                epoch,
                metadataHash,
                assignmentEpoch,
                assignmentTimestampMs,
                new TreeMap<>(members),
                new TreeMap<>(targets),
                statePartitions);
    }
}
