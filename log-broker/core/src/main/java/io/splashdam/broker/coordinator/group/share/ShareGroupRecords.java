package io.splashdam.broker.coordinator.group.share;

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
import io.splashdam.broker.coordinator.group.consumer.EpochGroup;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes Kafka's records of a share group (KIP-932). All of them have version 0 and flexible values.
 *
 * <pre>
 *  key                                                      value
 *  10 | group | member   ShareGroupMemberMetadata           {@link ShareMember.Subscription}
 *  11 | group            ShareGroupMetadata                 epoch, hash of the subscribed topics
 *  12 | group            ShareGroupTargetAssignmentMetadata epoch, tag 0: time of the assignment (since 4.3)
 *  13 | group | member   ShareGroupTargetAssignmentMember   partitions
 *  14 | group | member   ShareGroupCurrentMemberAssignment  {@link ShareMember.Current}
 *  15 | group            ShareGroupStatePartitionMetadata   {@link StatePartitions}
 * </pre>
 */
public final class ShareGroupRecords {
    private static final short MEMBER = 10;
    private static final short GROUP = 11;
    private static final short TARGET = 12;
    private static final short TARGET_MEMBER = 13;
    private static final short CURRENT = 14;
    private static final short STATE_PARTITIONS = 15;

    /** The only state of a member, because it never has to revoke partitions. */
    private static final int STABLE = 0;

    private ShareGroupRecords() {}

    /** Returns whether a key version identifies one of the record types of this class. */
    public static boolean isOneOf(short keyVersion) {
        return keyVersion >= MEMBER && keyVersion <= STATE_PARTITIONS;
    }

    /** Returns whether the record is the tombstone that deletes a group. */
    public static boolean isGroupTombstone(short type, byte @Nullable [] value) {
        return type == GROUP && value == null;
    }

    static CoordinatorRecord member(String groupId, String memberId, ShareMember.Subscription subscription) {
        SchemaWriter value = value().compactNullableString(subscription.rackId())
                .compactString(subscription.clientId())
                .compactString(subscription.clientHost());
        value.compactArray(subscription.topicNames(), value::compactString);
        return record(MEMBER, groupId, memberId, value.noTags());
    }

    static CoordinatorRecord group(String groupId, int epoch, long metadataHash) {
        return record(
                GROUP, groupId, null, value().int32(epoch).int64(metadataHash).noTags());
    }

    static CoordinatorRecord target(String groupId, int assignmentEpoch, long timestampMs) {
        return record(TARGET, groupId, null, epochWithTag(assignmentEpoch, timestampMs));
    }

    static CoordinatorRecord targetMember(String groupId, String memberId, Assignment target) {
        SchemaWriter value = value();
        write(value, target, value::uuid);
        return record(TARGET_MEMBER, groupId, memberId, value.noTags());
    }

    static CoordinatorRecord current(String groupId, String memberId, ShareMember.Current current) {
        SchemaWriter value =
                value().int32(current.epoch()).int32(current.previousEpoch()).int8(STABLE);
        write(value, current.assignment(), value::uuid);
        return record(CURRENT, groupId, memberId, value.noTags());
    }

    static CoordinatorRecord statePartitions(String groupId, StatePartitions partitions) {
        SchemaWriter value = value();
        Consumer<UUID> writeTopic = topicId -> value.uuid(topicId).compactString(partitions.nameOf(topicId));
        write(value, partitions.initializing(), writeTopic);
        write(value, partitions.initialized(), writeTopic);
        value.compactArray(partitions.deleting(), writeTopic.andThen(topicId -> value.noTags()));
        return record(STATE_PARTITIONS, groupId, null, value.noTags());
    }

    private static void write(SchemaWriter out, Assignment assignment, Consumer<UUID> writeTopic) {
        out.compactArray(assignment.partitions().keySet(), topicId -> {
            writeTopic.accept(topicId);
            out.compactArray(assignment.of(topicId), out::int32).noTags();
        });
    }

    /** Returns the tombstones that remove a member, in the order that Kafka requires. */
    static List<CoordinatorRecord> memberTombstones(String groupId, String memberId) {
        return List.of(
                tombstone(CURRENT, groupId, memberId),
                tombstone(TARGET_MEMBER, groupId, memberId),
                tombstone(MEMBER, groupId, memberId));
    }

    /** Returns the tombstones that delete a whole group, in the order that Kafka requires. */
    static List<CoordinatorRecord> groupTombstones(ShareGroup group) {
        String groupId = group.groupId();
        SortedSet<String> memberIds = new TreeSet<>(group.targets().keySet());
        group.members().forEach(member -> memberIds.add(member.memberId()));
        List<CoordinatorRecord> records = new ArrayList<>();
        memberIds.forEach(memberId -> records.addAll(memberTombstones(groupId, memberId)));
        records.add(tombstone(TARGET, groupId, null));
        records.add(tombstone(STATE_PARTITIONS, groupId, null));
        records.add(tombstone(GROUP, groupId, null));
        return records;
    }

    /**
     * Applies a record to its group.
     *
     * @param key the key, after its version and the group id were read
     */
    public static void replay(short type, SchemaReader key, byte @Nullable [] value, ShareGroup into) {
        SchemaReader in = value == null ? null : open(value);
        switch (type) {
            case MEMBER -> into.setSubscription(key.string(), in == null ? null : readSubscription(in));
            case GROUP -> into.setEpoch(in == null ? EpochGroup.FIRST_EPOCH : in.int32(), in == null ? 0 : in.int64());
            case TARGET ->
                into.setAssignmentEpoch(
                        in == null ? EpochGroup.NO_EPOCH : in.int32(), in == null ? 0 : taggedInt64(in));
            case TARGET_MEMBER -> into.setTarget(key.string(), in == null ? null : readAssignment(in, in::uuid));
            case CURRENT -> into.setCurrent(key.string(), in == null ? null : readCurrent(in));
            case STATE_PARTITIONS ->
                into.setStatePartitions(in == null ? StatePartitions.NONE : readStatePartitions(in));
            default ->
                throw new IllegalArgumentException("Expected a record of a share group, but its type is " + type);
        }
    }

    private static ShareMember.Subscription readSubscription(SchemaReader in) {
        return new ShareMember.Subscription(in.nullableString(), in.string(), in.string(), new TreeSet<>(in.strings()));
    }

    private static ShareMember.Current readCurrent(SchemaReader in) {
        int epoch = in.int32();
        int previousEpoch = in.int32();
        in.skip(Byte.BYTES);
        return new ShareMember.Current(epoch, previousEpoch, readAssignment(in, in::uuid));
    }

    private static StatePartitions readStatePartitions(SchemaReader in) {
        Map<UUID, String> names = new TreeMap<>();
        Supplier<UUID> readTopic = () -> {
            UUID topicId = in.uuid();
            names.put(topicId, in.string());
            return topicId;
        };
        return new StatePartitions(
                readAssignment(in, readTopic),
                readAssignment(in, readTopic),
                new TreeSet<>(in.structures(readTopic)),
                names);
    }

    private static Assignment readAssignment(SchemaReader in, Supplier<UUID> readTopic) {
        Map<UUID, List<Integer>> partitions = new TreeMap<>();
        in.structures(() -> Map.entry(readTopic.get(), in.array(in::int32)))
                .forEach(topic -> partitions.put(topic.getKey(), topic.getValue()));
        return Assignment.of(partitions);
    }
}
