package io.splashdam.broker.coordinator.group.consumer;

import static io.splashdam.broker.coordinator.group.consumer.RecordParts.FIRST_TAG;
import static io.splashdam.broker.coordinator.group.consumer.RecordParts.epochWithTag;
import static io.splashdam.broker.coordinator.group.consumer.RecordParts.open;
import static io.splashdam.broker.coordinator.group.consumer.RecordParts.record;
import static io.splashdam.broker.coordinator.group.consumer.RecordParts.taggedInt64;
import static io.splashdam.broker.coordinator.group.consumer.RecordParts.tombstone;
import static io.splashdam.broker.coordinator.group.consumer.RecordParts.value;

import io.splashdam.broker.coordinator.CoordinatorRecord;
import io.splashdam.broker.coordinator.SchemaReader;
import io.splashdam.broker.coordinator.SchemaWriter;
import io.splashdam.broker.coordinator.assignor.Assignment;
import io.splashdam.broker.coordinator.group.classic.MemberProtocol;
import io.splashdam.broker.coordinator.group.consumer.ConsumerGroup.ResolvedRegex;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes Kafka's records of a group with the consumer protocol (KIP-848). All of them have version 0 and
 * flexible values.
 *
 * <pre>
 *  key                                            value
 *   3 | group            ConsumerGroupMetadata                 epoch, tag 0: hash of the topics' metadata (since 4.1)
 *   4 | group            ConsumerGroupPartitionMetadata        of Kafka 4.0, replaced by the hash; only deleted here
 *   5 | group | member   ConsumerGroupMemberMetadata           {@link MemberSubscription}
 *   6 | group            ConsumerGroupTargetAssignmentMetadata epoch, tag 0: time of the assignment (since 4.3)
 *   7 | group | member   ConsumerGroupTargetAssignmentMember   {@link Assignment}
 *   8 | group | member   ConsumerGroupCurrentMemberAssignment  {@link CurrentAssignment}
 *  16 | group | regex    ConsumerGroupRegularExpression        {@link ResolvedRegex} (since 4.0)
 * </pre>
 */
public final class ConsumerGroupRecords {
    static final short GROUP = 3;
    static final short PARTITION_METADATA = 4;
    static final short MEMBER = 5;
    static final short TARGET = 6;
    static final short TARGET_MEMBER = 7;
    static final short CURRENT = 8;
    static final short REGEX = 16;

    private ConsumerGroupRecords() {}

    /** Returns whether a key version identifies one of the record types of this class. */
    public static boolean isOneOf(short keyVersion) {
        return keyVersion >= GROUP && keyVersion <= CURRENT || keyVersion == REGEX;
    }

    // ---- writing

    static CoordinatorRecord group(String groupId, int epoch, long metadataHash) {
        return record(GROUP, groupId, null, epochWithTag(epoch, metadataHash));
    }

    static CoordinatorRecord member(String groupId, String memberId, MemberSubscription member) {
        SchemaWriter value = value().compactNullableString(member.instanceId())
                .compactNullableString(member.rackId())
                .compactString(member.clientId())
                .compactString(member.clientHost())
                .compactArray(member.topicNames().size());
        member.topicNames().forEach(value::compactString);
        value.compactNullableString(member.topicRegex())
                .int32(member.rebalanceTimeoutMs())
                .compactNullableString(member.assignor())
                .tag(FIRST_TAG, classic(member.classic()));
        return record(MEMBER, groupId, memberId, value);
    }

    private static SchemaWriter classic(MemberSubscription.@Nullable Classic classic) {
        if (classic == null) {
            return new SchemaWriter().unsignedVarint(0);
        }
        SchemaWriter out = new SchemaWriter()
                .unsignedVarint(1)
                .int32(classic.sessionTimeoutMs())
                .compactArray(classic.protocols().size());
        for (MemberProtocol protocol : classic.protocols()) {
            out.compactString(protocol.name()).compactBytes(protocol.metadata()).noTags();
        }
        return out.noTags();
    }

    /** Returns the record that stores the epoch of the target assignment. A timestamp of 0 is omitted. */
    public static CoordinatorRecord target(String groupId, int assignmentEpoch, long timestampMs) {
        return record(TARGET, groupId, null, epochWithTag(assignmentEpoch, timestampMs));
    }

    static CoordinatorRecord targetMember(String groupId, String memberId, Assignment target) {
        SchemaWriter value = value().compactArray(target.partitions().size());
        target.partitions().forEach((topicId, partitions) -> {
            value.uuid(topicId).compactArray(partitions.size());
            partitions.forEach(value::int32);
            value.noTags();
        });
        return record(TARGET_MEMBER, groupId, memberId, value.noTags());
    }

    /** Returns the record that stores the current assignment of a member. */
    public static CoordinatorRecord current(String groupId, String memberId, CurrentAssignment current) {
        SchemaWriter value = value().int32(current.epoch())
                .int32(current.previousEpoch())
                .int8(current.state().id());
        write(value, current.assigned());
        write(value, current.pendingRevocation());
        return record(CURRENT, groupId, memberId, value.noTags());
    }

    private static void write(SchemaWriter out, OwnedPartitions owned) {
        out.compactArray(owned.epochs().size());
        owned.epochs().forEach((topicId, partitions) -> {
            out.uuid(topicId).compactArray(partitions.size());
            partitions.keySet().forEach(out::int32);
            SchemaWriter epochs = new SchemaWriter().compactArray(partitions.size());
            partitions.values().forEach(epochs::int32);
            out.tag(FIRST_TAG, epochs);
        });
    }

    static CoordinatorRecord regex(String groupId, String regex, ResolvedRegex resolved) {
        SchemaWriter value = value().compactArray(resolved.topics().size());
        resolved.topics().forEach(value::compactString);
        return record(
                REGEX,
                groupId,
                regex,
                value.int64(resolved.version()).int64(resolved.timestampMs()).noTags());
    }

    static CoordinatorRecord regexTombstone(String groupId, String regex) {
        return tombstone(REGEX, groupId, regex);
    }

    static CoordinatorRecord partitionMetadataTombstone(String groupId) {
        return tombstone(PARTITION_METADATA, groupId, null);
    }

    /**
     * Returns the tombstones that remove a member: its current assignment, its target assignment and its metadata.
     * Kafka requires this order.
     */
    public static List<CoordinatorRecord> memberTombstones(String groupId, String memberId) {
        return List.of(
                tombstone(CURRENT, groupId, memberId),
                tombstone(TARGET_MEMBER, groupId, memberId),
                tombstone(MEMBER, groupId, memberId));
    }

    /** Returns the tombstones that delete a whole group. */
    public static List<CoordinatorRecord> groupTombstones(ConsumerGroup group) {
        String groupId = group.groupId();
        List<CoordinatorRecord> records = new ArrayList<>();
        for (ConsumerMember member : group.members()) {
            records.add(tombstone(CURRENT, groupId, member.memberId()));
        }
        group.targets().keySet().forEach(memberId -> records.add(tombstone(TARGET_MEMBER, groupId, memberId)));
        records.add(tombstone(TARGET, groupId, null));
        for (ConsumerMember member : group.members()) {
            records.add(tombstone(MEMBER, groupId, member.memberId()));
        }
        group.resolvedRegexes().keySet().forEach(regex -> records.add(regexTombstone(groupId, regex)));
        records.add(partitionMetadataTombstone(groupId));
        records.add(tombstone(GROUP, groupId, null));
        return records;
    }

    // ---- reading

    /** Returns whether the record is the tombstone that deletes a group. */
    public static boolean isGroupTombstone(short type, byte @Nullable [] value) {
        return type == GROUP && value == null;
    }

    /** Applies a record that was just written to its group. */
    static void replay(CoordinatorRecord record, ConsumerGroup into) {
        SchemaReader key = new SchemaReader(record.key());
        short type = key.int16();
        key.string();
        replay(type, key, record.value(), into);
    }

    /**
     * Applies a record to its group.
     *
     * @param key the key, after its version and the group id were read
     */
    public static void replay(short type, SchemaReader key, byte @Nullable [] value, ConsumerGroup into) {
        SchemaReader in = value == null ? null : open(value);
        switch (type) {
            case GROUP -> {
                if (in != null) {
                    into.epoch(in.int32(), taggedInt64(in));
                }
            }
            case PARTITION_METADATA -> into.hasPartitionMetadata(in != null);
            case MEMBER -> into.subscription(key.string(), in == null ? null : readMember(in));
            case TARGET -> {
                if (in == null) {
                    into.assignmentEpoch(ConsumerGroup.NO_EPOCH, 0);
                } else {
                    into.assignmentEpoch(in.int32(), taggedInt64(in));
                }
            }
            case TARGET_MEMBER -> into.target(key.string(), in == null ? null : readTarget(in));
            case CURRENT -> into.current(key.string(), in == null ? null : readCurrent(in));
            case REGEX -> into.resolved(key.string(), in == null ? null : readRegex(in));
            default ->
                throw new IllegalArgumentException("Expected a record of a consumer group, but its type is " + type);
        }
    }

    private static MemberSubscription readMember(SchemaReader in) {
        @Nullable String instanceId = in.nullableString();
        @Nullable String rackId = in.nullableString();
        String clientId = in.string();
        String clientHost = in.string();
        List<String> topicNames = in.strings();
        @Nullable String topicRegex = in.nullableString();
        int rebalanceTimeoutMs = in.int32();
        @Nullable String assignor = in.nullableString();
        SchemaReader classic = in.tagged(FIRST_TAG);
        return new MemberSubscription(
                instanceId,
                rackId,
                clientId,
                clientHost,
                new TreeSet<>(topicNames),
                topicRegex,
                rebalanceTimeoutMs,
                assignor,
                classic == null ? null : readClassic(classic));
    }

    private static MemberSubscription.@Nullable Classic readClassic(SchemaReader in) {
        if (in.unsignedVarint() == 0) {
            return null;
        }
        int sessionTimeoutMs = in.int32();
        int count = in.arrayLength();
        List<MemberProtocol> protocols = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            protocols.add(new MemberProtocol(in.string(), in.bytes()));
            in.skipTags();
        }
        return new MemberSubscription.Classic(sessionTimeoutMs, protocols);
    }

    private static Assignment readTarget(SchemaReader in) {
        SortedMap<UUID, TreeSet<Integer>> target = new TreeMap<>();
        int topics = in.arrayLength();
        for (int i = 0; i < topics; i++) {
            TreeSet<Integer> partitions = target.computeIfAbsent(in.uuid(), id -> new TreeSet<>());
            for (int partition : in.int32s()) {
                partitions.add(partition);
            }
            in.skipTags();
        }
        return Assignment.of(target);
    }

    private static CurrentAssignment readCurrent(SchemaReader in) {
        int epoch = in.int32();
        return new CurrentAssignment(
                epoch, in.int32(), MemberState.of(in.int8()), readOwned(in, epoch), readOwned(in, epoch));
    }

    /**
     * Reads partitions with their assignment epochs.
     *
     * @param memberEpoch used for all partitions if the record has no epochs, as before Kafka 4.2
     */
    private static OwnedPartitions readOwned(SchemaReader in, int memberEpoch) {
        SortedMap<UUID, SortedMap<Integer, Integer>> owned = new TreeMap<>();
        int topics = in.arrayLength();
        for (int i = 0; i < topics; i++) {
            UUID topicId = in.uuid();
            int[] partitions = in.int32s();
            SchemaReader field = in.tagged(FIRST_TAG);
            int[] epochs = field == null ? new int[0] : field.nullableInt32s();
            SortedMap<Integer, Integer> topic = owned.computeIfAbsent(topicId, id -> new TreeMap<>());
            for (int j = 0; j < partitions.length; j++) {
                topic.put(partitions[j], epochs.length == partitions.length ? epochs[j] : Math.max(memberEpoch, 0));
            }
        }
        return OwnedPartitions.of(owned);
    }

    private static ResolvedRegex readRegex(SchemaReader in) {
        return new ResolvedRegex(new TreeSet<>(in.strings()), in.int64(), in.int64());
    }
}
