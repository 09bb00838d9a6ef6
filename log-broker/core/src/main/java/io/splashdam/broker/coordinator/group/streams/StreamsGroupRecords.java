package io.splashdam.broker.coordinator.group.streams;

import static io.splashdam.broker.coordinator.group.consumer.RecordParts.epochWithTag;
import static io.splashdam.broker.coordinator.group.consumer.RecordParts.open;
import static io.splashdam.broker.coordinator.group.consumer.RecordParts.record;
import static io.splashdam.broker.coordinator.group.consumer.RecordParts.taggedInt64;
import static io.splashdam.broker.coordinator.group.consumer.RecordParts.tombstone;
import static io.splashdam.broker.coordinator.group.consumer.RecordParts.value;

import io.splashdam.broker.coordinator.CoordinatorRecord;
import io.splashdam.broker.coordinator.SchemaReader;
import io.splashdam.broker.coordinator.group.consumer.EpochGroup;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes Kafka's records of a group with the streams protocol (KIP-1071). All of them have version 0 and
 * flexible values.
 *
 * <pre>
 *  key                                                        value
 *  17 | group            StreamsGroupMetadata                 {@link GroupMetadata}
 *  19 | group | member   StreamsGroupMemberMetadata           {@link MemberMetadata}
 *  20 | group            StreamsGroupTargetAssignmentMetadata epoch, tag 0: time of the assignment (since 4.3)
 *  21 | group | member   StreamsGroupTargetAssignmentMember   {@link Tasks}
 *  22 | group | member   StreamsGroupCurrentMemberAssignment  {@link CurrentTasks}
 *  23 | group            StreamsGroupTopology                 {@link GroupTopology}
 * </pre>
 */
public final class StreamsGroupRecords {
    private static final short GROUP = 17;
    private static final short MEMBER = 19;
    private static final short TARGET = 20;
    private static final short TARGET_MEMBER = 21;
    private static final short CURRENT = 22;
    private static final short TOPOLOGY = 23;

    private StreamsGroupRecords() {}

    /** Returns whether a key version identifies one of the record types of this class. */
    public static boolean isOneOf(short keyVersion) {
        return keyVersion == GROUP || keyVersion >= MEMBER && keyVersion <= TOPOLOGY;
    }

    /** Returns whether the record is the tombstone that deletes a group. */
    public static boolean isGroupTombstone(short type, byte @Nullable [] value) {
        return type == GROUP && value == null;
    }

    static CoordinatorRecord group(String groupId, GroupMetadata metadata) {
        return record(GROUP, groupId, null, MetadataFormat.write(value(), metadata));
    }

    static CoordinatorRecord member(String groupId, String memberId, MemberMetadata metadata) {
        return record(MEMBER, groupId, memberId, MetadataFormat.write(value(), metadata));
    }

    static CoordinatorRecord target(String groupId, int assignmentEpoch, long timestampMs) {
        return record(TARGET, groupId, null, epochWithTag(assignmentEpoch, timestampMs));
    }

    static CoordinatorRecord targetMember(String groupId, String memberId, Tasks target) {
        return record(TARGET_MEMBER, groupId, memberId, TasksFormat.write(value(), target));
    }

    static CoordinatorRecord current(String groupId, String memberId, CurrentTasks current) {
        return record(CURRENT, groupId, memberId, TasksFormat.write(value(), current));
    }

    static CoordinatorRecord topology(String groupId, GroupTopology topology) {
        return record(TOPOLOGY, groupId, null, TopologyFormat.write(value(), topology));
    }

    /** Returns the tombstones that remove a member, in the order that Kafka requires. */
    static List<CoordinatorRecord> memberTombstones(String groupId, String memberId) {
        return List.of(
                tombstone(CURRENT, groupId, memberId),
                tombstone(TARGET_MEMBER, groupId, memberId),
                tombstone(MEMBER, groupId, memberId));
    }

    /** Returns the tombstones that delete a whole group, in the order that Kafka requires. */
    static List<CoordinatorRecord> groupTombstones(StreamsGroup group) {
        String groupId = group.groupId();
        SortedSet<String> memberIds = new TreeSet<>(group.targets().keySet());
        group.members().forEach(member -> memberIds.add(member.memberId()));
        List<CoordinatorRecord> records = new ArrayList<>();
        memberIds.forEach(memberId -> records.addAll(memberTombstones(groupId, memberId)));
        records.add(tombstone(TARGET, groupId, null));
        records.add(tombstone(GROUP, groupId, null));
        records.add(tombstone(TOPOLOGY, groupId, null));
        return records;
    }

    /**
     * Applies a record to its group.
     *
     * @param key the key, after its version and the group id were read
     */
    public static void replay(short type, SchemaReader key, byte @Nullable [] value, StreamsGroup into) {
        SchemaReader in = value == null ? null : open(value);
        switch (type) {
            case GROUP -> into.setMetadata(in == null ? GroupMetadata.FIRST : MetadataFormat.readGroup(in));
            case MEMBER -> into.setMember(key.string(), in == null ? null : MetadataFormat.readMember(in));
            case TARGET ->
                into.setAssignmentEpoch(
                        in == null ? EpochGroup.NO_EPOCH : in.int32(), in == null ? 0 : taggedInt64(in));
            case TARGET_MEMBER -> into.setTarget(key.string(), in == null ? null : TasksFormat.readTarget(in));
            case CURRENT -> into.setCurrent(key.string(), in == null ? null : TasksFormat.readCurrent(in));
            case TOPOLOGY -> into.setTopology(in == null ? null : TopologyFormat.read(in));
            default ->
                throw new IllegalArgumentException("Expected a record of a streams group, but its type is " + type);
        }
    }
}
