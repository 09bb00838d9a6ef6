package io.splashdam.broker.coordinator.group.offset;

import io.splashdam.broker.coordinator.ClockReading;
import io.splashdam.broker.coordinator.CoordinatorRecord;
import io.splashdam.broker.coordinator.GroupMemory;
import io.splashdam.broker.coordinator.SchemaReader;
import io.splashdam.broker.coordinator.group.classic.GroupMetadataRecords;
import io.splashdam.broker.coordinator.group.classic.StoredGroup;
import io.splashdam.broker.coordinator.group.consumer.ConsumerGroup;
import io.splashdam.broker.coordinator.group.consumer.ConsumerGroupRecords;
import io.splashdam.broker.coordinator.group.consumer.EpochGroup;
import io.splashdam.broker.coordinator.group.offset.IdleGroup.TimedRecord;
import io.splashdam.broker.coordinator.group.share.ShareGroup;
import io.splashdam.broker.coordinator.group.share.ShareGroupRecords;
import io.splashdam.broker.coordinator.group.streams.StreamsGroup;
import io.splashdam.broker.coordinator.group.streams.StreamsGroupRecords;
import io.splashdam.broker.limit.KeyedLedger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Holds the content of one partition of {@code __consumer_offsets}: the last value of each key. Only the replay methods
 * change it, except that idle groups can be moved to {@link SwappedGroups}.
 *
 * <p>Owned by the shard. Each wall-clock time from a record is also converted to the monotonic clock, so that retention
 * does not depend on changes of the system time.
 */
public final class GroupStore {
    /** The size of a committed offset without metadata: its two records, its map entry and its partition number. */
    private static final int OFFSET_BYTES = 136;

    /** The size of a string without its characters. */
    private static final int STRING_BYTES = 48;

    /** The estimated size of the map for the offsets of one topic, with the longest name. */
    private static final int TOPIC_BYTES = 384;

    private final Map<String, Stored> groups = new HashMap<>();
    private final Map<String, ConsumerGroup> consumerGroups = new HashMap<>();
    private final Map<String, StreamsGroup> streamsGroups = new HashMap<>();
    private final Map<String, ShareGroup> shareGroups = new HashMap<>();
    private final Map<String, SortedMap<String, SortedMap<Integer, StoredOffset>>> offsets = new HashMap<>();

    /**
     * Holds a stored group.
     *
     * @param sinceMs monotonic time at which the group has entered this state
     */
    public record Stored(StoredGroup group, long sinceMs, int sizeBytes) {}

    private final GroupMemory memory;

    private final PendingOffsets pending;

    /** The number of replayed offsets. It is used to find out which of two offsets is later in the log. */
    private long offsetsReplayed;

    /** Creates a store without a memory limit, for tools that only read a log. */
    public GroupStore() {
        this(GroupMemory.unlimited());
    }

    /**
     * Creates an empty store.
     *
     * @param memory counts the memory that the groups need
     */
    public GroupStore(GroupMemory memory) {
        this.memory = memory;
        this.pending = new PendingOffsets(memory.offsets());
    }

    /**
     * Holds a committed offset.
     *
     * @param committedAtMs monotonic time of the commit
     * @param order greater for offsets that are later in the log
     */
    public record StoredOffset(CommittedOffset offset, long committedAtMs, long order) {}

    /** Applies one record. Returns the id of its group, or null if the type of the record is unknown. */
    @Nullable
    public String replay(CoordinatorRecord record, ClockReading now) {
        SchemaReader key = new SchemaReader(record.key());
        short version = key.int16();
        if (version == OffsetCommitRecords.KEY_VERSION || version == OffsetCommitRecords.OLDEST_KEY_VERSION) {
            return replayOffset(OffsetCommitRecords.readKey(key), record.value(), now);
        }
        if (version == GroupMetadataRecords.KEY_VERSION) {
            return replayGroup(GroupMetadataRecords.readKey(key), record.value(), now);
        }
        if (ConsumerGroupRecords.isOneOf(version)) {
            return replayConsumerGroup(version, key, record.value());
        }
        if (ShareGroupRecords.isOneOf(version)) {
            return replayShareGroup(version, key, record.value());
        }
        return StreamsGroupRecords.isOneOf(version) ? replayStreamsGroup(version, key, record.value()) : null;
    }

    /** Returns the id of a record's group, or null if the type of the record is unknown. */
    public static @Nullable String groupIdOf(CoordinatorRecord record) {
        SchemaReader key = new SchemaReader(record.key());
        short version = key.int16();
        boolean isKnown =
                version >= OffsetCommitRecords.OLDEST_KEY_VERSION && version <= GroupMetadataRecords.KEY_VERSION
                        || ConsumerGroupRecords.isOneOf(version)
                        || ShareGroupRecords.isOneOf(version)
                        || StreamsGroupRecords.isOneOf(version);
        return isKnown ? key.string() : null;
    }

    private String replayShareGroup(short type, SchemaReader key, byte @Nullable [] value) {
        String groupId = key.string();
        long before = sizeBytes(shareGroups.get(groupId));
        if (ShareGroupRecords.isGroupTombstone(type, value)) {
            shareGroups.remove(groupId);
        } else if (value != null || shareGroups.containsKey(groupId)) {
            ShareGroupRecords.replay(type, key, value, shareGroups.computeIfAbsent(groupId, ShareGroup::new));
        }
        memory.members().add(groupId, sizeBytes(shareGroups.get(groupId)) - before);
        return groupId;
    }

    private String replayStreamsGroup(short type, SchemaReader key, byte @Nullable [] value) {
        String groupId = key.string();
        long before = sizeBytes(streamsGroups.get(groupId));
        if (StreamsGroupRecords.isGroupTombstone(type, value)) {
            streamsGroups.remove(groupId);
        } else if (value != null || streamsGroups.containsKey(groupId)) {
            StreamsGroupRecords.replay(type, key, value, streamsGroups.computeIfAbsent(groupId, StreamsGroup::new));
        }
        memory.members().add(groupId, sizeBytes(streamsGroups.get(groupId)) - before);
        return groupId;
    }

    private String replayConsumerGroup(short type, SchemaReader key, byte @Nullable [] value) {
        String groupId = key.string();
        long before = sizeBytes(consumerGroups.get(groupId));
        if (ConsumerGroupRecords.isGroupTombstone(type, value)) {
            consumerGroups.remove(groupId);
        } else if (value != null || consumerGroups.containsKey(groupId)) {
            ConsumerGroupRecords.replay(type, key, value, consumerGroups.computeIfAbsent(groupId, ConsumerGroup::new));
        }
        memory.members().add(groupId, sizeBytes(consumerGroups.get(groupId)) - before);
        return groupId;
    }

    /** An empty group has a size too, so that its name is counted. */
    private static long sizeBytes(@Nullable EpochGroup group) {
        return group == null ? 0 : GroupMemory.ELEMENT_BYTES + group.sizeBytes();
    }

    private String replayOffset(OffsetCommitRecords.Key key, byte @Nullable [] value, ClockReading now) {
        if (value == null) {
            removeOffset(key);
            pending.removeOffset(key);
        } else {
            put(key, stored(value, now));
        }
        return key.group();
    }

    private StoredOffset stored(byte[] value, ClockReading now) {
        CommittedOffset offset = OffsetCommitRecords.readValue(value);
        return new StoredOffset(offset, now.toLatestMonotonicMs(offset.commitTimestampMs()), offsetsReplayed++);
    }

    private void put(OffsetCommitRecords.Key key, StoredOffset offset) {
        memory.offsets().add(key.group(), growthBy(key, offset.offset().metadata()));
        SortedMap<Integer, StoredOffset> partitions = offsets.computeIfAbsent(key.group(), group -> new TreeMap<>())
                .computeIfAbsent(key.topic(), topic -> new TreeMap<>());
        StoredOffset first =
                partitions.isEmpty() ? offset : partitions.values().iterator().next();
        CommittedOffset compact = offset.offset().sharing(first.offset().topicId());
        partitions.put(key.partition(), new StoredOffset(compact, offset.committedAtMs(), offset.order()));
    }

    /** Returns the bytes that a commit with this metadata adds. */
    long growthBy(OffsetCommitRecords.Key key, String metadata) {
        SortedMap<Integer, StoredOffset> partitions = offsets(key.group()).get(key.topic());
        if (partitions == null) {
            return TOPIC_BYTES + offsetBytes(metadata);
        }
        StoredOffset former = partitions.get(key.partition());
        return offsetBytes(metadata)
                - (former == null ? 0 : offsetBytes(former.offset().metadata()));
    }

    private static long offsetBytes(String metadata) {
        return OFFSET_BYTES + (metadata.isEmpty() ? 0 : STRING_BYTES + GroupMemory.bytesOf(metadata));
    }

    /**
     * Applies an offset that belongs to a transaction. Returns the id of its group, or null if the record is not an
     * offset.
     */
    @Nullable
    public String replayPending(CoordinatorRecord record, long producerId, short epoch, ClockReading now) {
        SchemaReader reader = new SchemaReader(record.key());
        byte[] value = record.value();
        short version = reader.int16();
        if (version != OffsetCommitRecords.KEY_VERSION && version != OffsetCommitRecords.OLDEST_KEY_VERSION
                || value == null) {
            return null;
        }
        OffsetCommitRecords.Key key = OffsetCommitRecords.readKey(reader);
        pending.put(producerId, epoch, key, stored(value, now));
        return key.group();
    }

    /** Ends the producer's transaction. Returns the ids of the groups that it had offsets for. */
    public Set<String> replayEnd(long producerId, boolean isCommit) {
        Set<String> groupIds = new HashSet<>();
        pending.remove(producerId).forEach((key, ended) -> {
            groupIds.add(key.group());
            StoredOffset known = offset(key.group(), key.topic(), key.partition());
            if (isCommit && (known == null || known.order() < ended.order())) {
                put(key, ended);
            }
        });
        return groupIds;
    }

    /** Returns whether an open transaction contains a new value for this offset. */
    boolean isPending(String groupId, String topic, int partition) {
        return pending.has(new OffsetCommitRecords.Key(groupId, topic, partition));
    }

    /** Returns the epoch of the producer's open transaction, or -1 if it has no pending offsets here. */
    public short pendingEpoch(long producerId) {
        return pending.epochOf(producerId);
    }

    boolean hasPending(String groupId) {
        return pending.hasGroup(groupId);
    }

    private void removeOffset(OffsetCommitRecords.Key key) {
        SortedMap<String, SortedMap<Integer, StoredOffset>> topics = offsets.get(key.group());
        SortedMap<Integer, StoredOffset> partitions = topics == null ? null : topics.get(key.topic());
        if (topics == null || partitions == null) {
            return;
        }
        StoredOffset removed = partitions.remove(key.partition());
        if (removed != null) {
            memory.offsets().add(key.group(), -offsetBytes(removed.offset().metadata()));
        }
        if (partitions.isEmpty()) {
            memory.offsets().add(key.group(), -TOPIC_BYTES);
            topics.remove(key.topic());
        }
        if (topics.isEmpty()) {
            offsets.remove(key.group());
        }
    }

    private String replayGroup(String groupId, byte @Nullable [] value, ClockReading now) {
        Stored former;
        if (value == null) {
            former = groups.remove(groupId);
        } else {
            StoredGroup group = GroupMetadataRecords.readValue(value);
            long stateTimestampMs = group.stateTimestampMs() == -1 ? now.wallMs() : group.stateTimestampMs();
            int sizeBytes = value.length + group.members().size() * GroupMemory.MEMBER_BYTES / 2;
            former = groups.put(groupId, new Stored(group, now.toLatestMonotonicMs(stateTimestampMs), sizeBytes));
            memory.members().add(groupId, sizeBytes);
        }
        memory.members().add(groupId, former == null ? 0 : -former.sizeBytes());
        return groupId;
    }

    /** Returns the stored metadata of a classic group, or null if there is none. */
    @Nullable
    public Stored group(String groupId) {
        return groups.get(groupId);
    }

    /** Returns the group with this id if it uses the consumer protocol, otherwise null. */
    @Nullable
    public ConsumerGroup consumerGroup(String groupId) {
        return consumerGroups.get(groupId);
    }

    /** Returns a live view of the groups that use the consumer protocol. */
    public Collection<ConsumerGroup> consumerGroups() {
        return consumerGroups.values();
    }

    /** Returns the group with this id if it uses the streams protocol, otherwise null. */
    @Nullable
    public StreamsGroup streamsGroup(String groupId) {
        return streamsGroups.get(groupId);
    }

    /** Returns a live view of the groups that use the streams protocol. */
    public Collection<StreamsGroup> streamsGroups() {
        return streamsGroups.values();
    }

    /** Returns the group with this id if it is a share group, otherwise null. */
    @Nullable
    public ShareGroup shareGroup(String groupId) {
        return shareGroups.get(groupId);
    }

    /** Returns a live view of the share groups. */
    public Collection<ShareGroup> shareGroups() {
        return shareGroups.values();
    }

    /** Returns the group with this id, or null if there is none or it is a classic group. */
    @Nullable
    public EpochGroup epochGroup(String groupId) {
        EpochGroup group = consumerGroups.get(groupId);
        if (group == null) {
            group = streamsGroups.get(groupId);
        }
        return group == null ? shareGroups.get(groupId) : group;
    }

    /** Returns the ids of all groups with committed offsets, for all protocols. */
    public Set<String> groupsWithOffsets() {
        return offsets.keySet();
    }

    /** Returns the group's offsets by topic and partition; empty if there are none. */
    public SortedMap<String, SortedMap<Integer, StoredOffset>> offsets(String groupId) {
        SortedMap<String, SortedMap<Integer, StoredOffset>> topics = offsets.get(groupId);
        return topics == null ? Collections.emptySortedMap() : topics;
    }

    /** Returns the committed offset of a group for a partition, or null if there is none. */
    @Nullable
    public StoredOffset offset(String groupId, String topic, int partition) {
        SortedMap<Integer, StoredOffset> partitions = offsets(groupId).get(topic);
        return partitions == null ? null : partitions.get(partition);
    }

    /** Returns whether a group has metadata, committed offsets or offsets in an open transaction. */
    public boolean contains(String groupId) {
        return groups.containsKey(groupId)
                || offsets.containsKey(groupId)
                || consumerGroups.containsKey(groupId)
                || streamsGroups.containsKey(groupId)
                || shareGroups.containsKey(groupId)
                || pending.hasGroup(groupId);
    }

    /**
     * Returns whether a group has neither members nor offsets in an open transaction. Its offsets must also have topic
     * ids, which show later whether their topics were deleted in the meantime.
     */
    public boolean isIdle(String groupId) {
        Stored classic = groups.get(groupId);
        return (classic == null || classic.group().members().isEmpty())
                && epochGroups(groupId).allMatch(EpochGroup::isIdle)
                && !pending.hasGroup(groupId)
                && allOffsets(groupId).noneMatch(each -> each.offset().topicId().equals(CommittedOffset.NO_TOPIC_ID));
    }

    /** While a compacted log is replayed, a group can have the records of several protocols. */
    private Stream<EpochGroup> epochGroups(String groupId) {
        return Stream.of(consumerGroups, streamsGroups, shareGroups)
                .flatMap(byId -> Stream.<EpochGroup>ofNullable(byId.get(groupId)));
    }

    Stream<StoredOffset> allOffsets(String groupId) {
        return offsets(groupId).values().stream().flatMap(partitions -> partitions.values().stream());
    }

    /** Returns the wall-clock time of the last commit or change of a classic group's state; 0 if there is none. */
    public long lastUseMs(String groupId) {
        Stored classic = groups.get(groupId);
        return allOffsets(groupId)
                .mapToLong(each -> each.offset().commitTimestampMs())
                .reduce(classic == null ? 0 : classic.group().stateTimestampMs(), Math::max);
    }

    /** Returns the records whose replay restores an idle group. */
    public List<TimedRecord> recordsOfIdle(String groupId) {
        List<TimedRecord> records = new ArrayList<>();
        Stored classic = groups.get(groupId);
        if (classic != null) {
            records.add(new TimedRecord(GroupMetadataRecords.metadata(groupId, classic.group()), classic.sinceMs()));
        }
        epochGroups(groupId)
                .forEach(group -> group.recordsOfIdle().forEach(record -> records.add(new TimedRecord(record, 0))));
        offsets(groupId)
                .forEach((topic, partitions) -> partitions.forEach((partition, stored) -> {
                    var key = new OffsetCommitRecords.Key(groupId, topic, partition);
                    records.add(
                            new TimedRecord(OffsetCommitRecords.commit(key, stored.offset()), stored.committedAtMs()));
                }));
        return records;
    }

    /** Removes an idle group, which stays in the log. */
    public void removeIdle(String groupId) {
        groups.remove(groupId);
        consumerGroups.remove(groupId);
        streamsGroups.remove(groupId);
        offsets.remove(groupId);
        for (KeyedLedger ledger : List.of(memory.members(), memory.offsets())) {
            ledger.add(groupId, -ledger.bytesOf(groupId));
            ledger.forgetEmptied();
        }
    }

    /** Returns the whole content in a form that tests can compare. It does not include monotonic times. */
    public Map<String, Object> contents() {
        Map<String, Object> contents = new TreeMap<>();
        groups.forEach((groupId, stored) -> contents.put("group " + groupId, stored.group()));
        consumerGroups.forEach((groupId, group) -> contents.put("consumer group " + groupId, group.contents()));
        streamsGroups.forEach((groupId, group) -> contents.put("streams group " + groupId, group.contents()));
        shareGroups.forEach((groupId, group) -> contents.put("share group " + groupId, group.contents()));
        offsets.forEach((groupId, topics) ->
                topics.forEach((topic, partitions) -> partitions.forEach((partition, stored) ->
                        contents.put("offset " + groupId + " " + topic + " " + partition, stored.offset()))));
        pending.contents(contents);
        return contents;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof GroupStore that && contents().equals(that.contents());
    }

    @Override
    public int hashCode() {
        return Objects.hash(contents());
    }
}
