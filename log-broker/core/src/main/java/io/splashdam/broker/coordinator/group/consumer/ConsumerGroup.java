package io.splashdam.broker.coordinator.group.consumer;

import io.splashdam.broker.coordinator.CoordinatorRecord;
import io.splashdam.broker.coordinator.GroupMemory;
import io.splashdam.broker.coordinator.assignor.Assignment;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Holds the state of a group with the consumer protocol (KIP-848): the members, their current assignments and their
 * target assignments. All of it is stored in the log. Only {@link ConsumerGroupRecords#replay} changes it; requests are
 * evaluated on a {@link #copy}.
 *
 * <p>After compaction, records about members can have any order. Replay therefore accepts incomplete state.
 *
 * <p>Owned by the thread that drives the runtime.
 */
public final class ConsumerGroup implements EpochGroup {
    private final String groupId;
    private final SortedMap<String, ConsumerMember> members = new TreeMap<>();
    private final Map<String, String> memberIdsByInstance = new HashMap<>();
    private final SortedMap<String, Assignment> targets = new TreeMap<>();
    private final SortedMap<String, ResolvedRegex> resolvedRegexes = new TreeMap<>();
    /**
     * The member id that owns each partition: the partition is assigned to it, or it has not revoked the partition yet.
     */
    private final Map<UUID, Map<Integer, String>> owners = new HashMap<>();

    private int epoch = FIRST_EPOCH;
    private long metadataHash;
    private int assignmentEpoch = FIRST_EPOCH;
    private long assignmentTimestampMs;
    private boolean hasPartitionMetadata;
    private long bytes;

    /**
     * Holds the topics that match a regular expression.
     *
     * @param version Kafka's version of the metadata at the time of the evaluation; not used here
     * @param timestampMs wall-clock time of the evaluation
     */
    public record ResolvedRegex(SortedSet<String> topics, long version, long timestampMs) {}

    /** Creates a group without members. */
    public ConsumerGroup(String groupId) {
        this.groupId = groupId;
    }

    /** Returns a copy on which a request can be evaluated. */
    ConsumerGroup copy() {
        ConsumerGroup copy = new ConsumerGroup(groupId);
        copy.members.putAll(members);
        copy.memberIdsByInstance.putAll(memberIdsByInstance);
        copy.targets.putAll(targets);
        copy.resolvedRegexes.putAll(resolvedRegexes);
        owners.forEach((topicId, partitions) -> copy.owners.put(topicId, new HashMap<>(partitions)));
        copy.epoch = epoch;
        copy.metadataHash = metadataHash;
        copy.assignmentEpoch = assignmentEpoch;
        copy.assignmentTimestampMs = assignmentTimestampMs;
        copy.hasPartitionMetadata = hasPartitionMetadata;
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

    private static long sizeBytes(@Nullable ConsumerMember member) {
        return member == null
                ? 0
                : GroupMemory.bytesOf(member.memberId())
                        + member.subscription().sizeBytes()
                        + sizeBytes(member.current().assigned())
                        + sizeBytes(member.current().pendingRevocation());
    }

    /**
     * Returns the memory for owned partitions. Most of it is counted with the target assignment, because the limit is
     * checked when that is computed.
     */
    private static long sizeBytes(OwnedPartitions partitions) {
        long bytes = 0;
        for (SortedMap<Integer, Integer> topic : partitions.epochs().values()) {
            bytes += GroupMemory.ELEMENT_BYTES * (1L + topic.size());
        }
        return bytes;
    }

    private static long sizeBytes(@Nullable Assignment target) {
        long bytes = 0;
        if (target != null) {
            for (SortedSet<Integer> topic : target.partitions().values()) {
                bytes += GroupMemory.ELEMENT_BYTES * (1L + 2L * topic.size());
            }
        }
        return bytes;
    }

    private static long sizeBytes(@Nullable ResolvedRegex resolved) {
        long bytes = 0;
        if (resolved != null) {
            for (String topic : resolved.topics()) {
                bytes += GroupMemory.ELEMENT_BYTES + GroupMemory.bytesOf(topic);
            }
        }
        return bytes;
    }

    /** Returns the group epoch. It increases with each change that requires a new target assignment. */
    public int epoch() {
        return epoch;
    }

    /** Returns the group epoch for which the target assignment was computed. */
    public int assignmentEpoch() {
        return assignmentEpoch;
    }

    /** Returns the wall-clock time at which the target assignment was computed; 0 if unknown. */
    long assignmentTimestampMs() {
        return assignmentTimestampMs;
    }

    /** Returns the hash of the subscribed topics' metadata at the time of the last change of the group epoch. */
    long metadataHash() {
        return metadataHash;
    }

    /** Returns whether the log contains a metadata record of Kafka 4.0. Later versions replace it by the hash. */
    boolean hasPartitionMetadata() {
        return hasPartitionMetadata;
    }

    /** Returns a live view of the members. */
    public Collection<ConsumerMember> members() {
        return members.values();
    }

    /** Returns the number of members. */
    public int size() {
        return members.size();
    }

    @Override
    public boolean isEmpty() {
        return members.isEmpty();
    }

    @Override
    @Nullable
    public ConsumerMember member(String memberId) {
        return members.get(memberId);
    }

    /** Returns the static member with this instance id, or null if there is none or the id is null. */
    @Nullable
    public ConsumerMember staticMember(@Nullable String instanceId) {
        String memberId = instanceId == null ? null : memberIdsByInstance.get(instanceId);
        return memberId == null ? null : members.get(memberId);
    }

    /** Returns the target assignment of a member, which is empty if none has been computed. */
    public Assignment target(String memberId) {
        Assignment target = targets.get(memberId);
        return target == null ? Assignment.EMPTY : target;
    }

    /** Returns the target assignments by member id. The caller must not change the map. */
    public Map<String, Assignment> targets() {
        return targets;
    }

    /** Returns the resolved subscription patterns by regular expression. The caller must not change the map. */
    public Map<String, ResolvedRegex> resolvedRegexes() {
        return resolvedRegexes;
    }

    boolean isOwned(UUID topicId, int partition) {
        Map<Integer, String> partitions = owners.get(topicId);
        return partitions != null && partitions.containsKey(partition);
    }

    /** Returns the topics that a member subscribes to, by name and by regular expression. */
    public SortedSet<String> topicsOf(MemberSubscription subscription) {
        ResolvedRegex resolved = subscription.hasRegex() ? resolvedRegexes.get(subscription.regexOrEmpty()) : null;
        if (resolved == null || resolved.topics().isEmpty()) {
            return subscription.topicNames();
        }
        if (subscription.topicNames().isEmpty()) {
            return resolved.topics();
        }
        SortedSet<String> both = new TreeSet<>(subscription.topicNames());
        both.addAll(resolved.topics());
        return both;
    }

    /** Returns the names of all subscribed topics, including topics that do not exist. */
    public SortedSet<String> topics() {
        SortedSet<String> topics = new TreeSet<>();
        members.values().forEach(member -> topics.addAll(member.subscription().topicNames()));
        resolvedRegexes.values().forEach(resolved -> topics.addAll(resolved.topics()));
        return topics;
    }

    @Override
    public boolean isSubscribedTo(String topic) {
        for (ConsumerMember member : members.values()) {
            if (member.subscription().topicNames().contains(topic)) {
                return true;
            }
        }
        for (ResolvedRegex resolved : resolvedRegexes.values()) {
            if (resolved.topics().contains(topic)) {
                return true;
            }
        }
        return false;
    }

    @Override
    public @Nullable Integer ownedSince(String memberId, String topic, UUID topicId, int partition) {
        ConsumerMember member = members.get(memberId);
        if (member == null) {
            return null;
        }
        Integer since = member.current().assigned().epoch(topicId, partition);
        return since == null ? member.current().pendingRevocation().epoch(topicId, partition) : since;
    }

    @Override
    public List<CoordinatorRecord> tombstones() {
        return ConsumerGroupRecords.groupTombstones(this);
    }

    @Override
    public boolean isIdle() {
        return members.isEmpty() && targets.isEmpty() && resolvedRegexes.isEmpty() && !hasPartitionMetadata;
    }

    @Override
    public List<CoordinatorRecord> recordsOfIdle() {
        return List.of(
                ConsumerGroupRecords.group(groupId, epoch, metadataHash),
                ConsumerGroupRecords.target(groupId, assignmentEpoch, assignmentTimestampMs));
    }

    SortedSet<String> regexes() {
        SortedSet<String> regexes = new TreeSet<>();
        for (ConsumerMember member : members.values()) {
            if (member.subscription().hasRegex()) {
                regexes.add(member.subscription().regexOrEmpty());
            }
        }
        return regexes;
    }

    /** Returns the assignor that most members request; null if no member requests one. */
    @Nullable
    public String preferredAssignor() {
        SortedMap<String, Integer> votes = new TreeMap<>();
        for (ConsumerMember member : members.values()) {
            String assignor = member.subscription().assignor();
            if (assignor != null) {
                votes.merge(assignor, 1, Integer::sum);
            }
        }
        String preferred = null;
        int most = 0;
        for (Map.Entry<String, Integer> each : votes.entrySet()) {
            if (each.getValue() > most) {
                preferred = each.getKey();
                most = each.getValue();
            }
        }
        return preferred;
    }

    int classicMembers() {
        int count = 0;
        for (ConsumerMember member : members.values()) {
            count += member.usesClassicProtocol() ? 1 : 0;
        }
        return count;
    }

    /** Computes the state of the group from its epochs and the assignments of its members. */
    public ConsumerGroupState state() {
        if (members.isEmpty()) {
            return ConsumerGroupState.EMPTY;
        }
        if (epoch > assignmentEpoch) {
            return ConsumerGroupState.ASSIGNING;
        }
        for (ConsumerMember member : members.values()) {
            if (!member.current().isReconciledTo(assignmentEpoch)) {
                return ConsumerGroupState.RECONCILING;
            }
        }
        return ConsumerGroupState.STABLE;
    }

    // ---- replay

    void epoch(int newEpoch, long newMetadataHash) {
        epoch = newEpoch;
        metadataHash = newMetadataHash;
    }

    void hasPartitionMetadata(boolean isThere) {
        hasPartitionMetadata = isThere;
    }

    void assignmentEpoch(int newEpoch, long timestampMs) {
        assignmentEpoch = newEpoch;
        assignmentTimestampMs = timestampMs;
    }

    /** Sets the target assignment of a member. Null removes it. */
    public void target(String memberId, @Nullable Assignment target) {
        Assignment former = target == null ? targets.remove(memberId) : targets.put(memberId, target);
        bytes += sizeBytes(target) - sizeBytes(former);
    }

    /** Sets the topics that match a regular expression. Null removes the expression. */
    public void resolved(String regex, @Nullable ResolvedRegex resolved) {
        ResolvedRegex former = resolved == null ? resolvedRegexes.remove(regex) : resolvedRegexes.put(regex, resolved);
        bytes += sizeBytes(resolved) - sizeBytes(former);
    }

    /** Sets the subscription of a member, and adds the member if it is new. Null removes the member. */
    public void subscription(String memberId, @Nullable MemberSubscription subscription) {
        ConsumerMember former = members.get(memberId);
        if (former != null && former.subscription().instanceId() != null) {
            memberIdsByInstance.remove(former.subscription().instanceId(), memberId);
        }
        if (subscription == null) {
            current(memberId, null);
            bytes -= sizeBytes(members.remove(memberId));
            return;
        }
        put((former == null ? ConsumerMember.joining(memberId) : former).with(subscription));
        if (subscription.instanceId() != null) {
            memberIdsByInstance.put(subscription.instanceId(), memberId);
        }
    }

    /**
     * Sets the current assignment of a member.
     *
     * @param current null if the member owns no partitions any more and is about to be removed
     */
    public void current(String memberId, @Nullable CurrentAssignment current) {
        ConsumerMember former = members.get(memberId);
        if (former != null) {
            removeOwnership(memberId, former.current().assigned());
            removeOwnership(memberId, former.current().pendingRevocation());
        }
        if (current != null) {
            ConsumerMember member = former == null ? ConsumerMember.joining(memberId) : former;
            put(member.with(current));
            own(memberId, current.assigned());
            own(memberId, current.pendingRevocation());
        } else if (former != null) {
            put(former.with(new CurrentAssignment(
                    CurrentAssignment.LEAVE_GROUP_MEMBER_EPOCH,
                    CurrentAssignment.LEAVE_GROUP_MEMBER_EPOCH,
                    former.current().state(),
                    OwnedPartitions.NONE,
                    OwnedPartitions.NONE)));
        }
    }

    private void put(ConsumerMember member) {
        bytes += sizeBytes(member) - sizeBytes(members.put(member.memberId(), member));
    }

    private void own(String memberId, OwnedPartitions partitions) {
        partitions.epochs().forEach((topicId, numbers) -> {
            Map<Integer, String> topic = owners.computeIfAbsent(topicId, id -> new HashMap<>());
            numbers.keySet().forEach(number -> topic.put(number, memberId));
        });
    }

    private void removeOwnership(String memberId, OwnedPartitions partitions) {
        partitions.epochs().forEach((topicId, numbers) -> {
            Map<Integer, String> topic = owners.get(topicId);
            if (topic != null) {
                numbers.keySet().forEach(number -> topic.remove(number, memberId));
                if (topic.isEmpty()) {
                    owners.remove(topicId);
                }
            }
        });
    }

    /** Returns the persistent state of this group in a form that tests can compare. */
    public Map<String, Object> contents() {
        Map<String, Object> contents = new TreeMap<>();
        contents.put("epoch", epoch);
        contents.put("hash", metadataHash);
        contents.put("assignment epoch", assignmentEpoch);
        contents.put("assignment timestamp", assignmentTimestampMs);
        contents.put("members", Map.copyOf(members));
        contents.put("targets", Map.copyOf(targets));
        contents.put("regexes", Map.copyOf(resolvedRegexes));
        return contents;
    }
}
