package io.splashdam.broker.coordinator.group;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.coordinator.assignor.Assignment;
import io.splashdam.broker.coordinator.group.GroupDescription.DescribedMember;
import io.splashdam.broker.coordinator.group.classic.ClassicGroup;
import io.splashdam.broker.coordinator.group.classic.ClassicGroupState;
import io.splashdam.broker.coordinator.group.classic.ClassicMember;
import io.splashdam.broker.coordinator.group.consumer.ConsumerGroup;
import io.splashdam.broker.coordinator.group.consumer.ConsumerMember;
import io.splashdam.broker.coordinator.group.consumer.MemberSubscription;
import io.splashdam.broker.coordinator.group.consumer.OwnedPartitions;
import io.splashdam.broker.coordinator.group.offset.GroupStore;
import io.splashdam.broker.coordinator.group.share.ShareGroup;
import io.splashdam.broker.coordinator.group.streams.StreamsGroup;
import io.splashdam.broker.limit.Owner;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Handles DescribeGroups, ConsumerGroupDescribe and ListGroups. */
final class GroupDescriber {
    private GroupDescriber() {}

    /**
     * Describes a group for DescribeGroups.
     *
     * @param group null if no group has this id
     */
    static GroupDescription describe(@Nullable ClassicGroup group, String groupId) {
        if (group == null) {
            return GroupDescription.failed(ErrorCode.GROUP_ID_NOT_FOUND, "Group " + groupId + " not found.", groupId);
        }
        boolean isStable = group.isIn(ClassicGroupState.STABLE);
        List<DescribedMember> members = new ArrayList<>(group.size());
        for (ClassicMember classicMember : group.members()) {
            members.add(isStable ? described(group, classicMember) : withoutAssignment(classicMember));
        }
        return new GroupDescription(
                ErrorCode.NONE,
                null,
                groupId,
                group.state(),
                orEmpty(group.protocolType()),
                isStable ? orEmpty(group.protocolName()) : "",
                members);
    }

    private static DescribedMember described(ClassicGroup group, ClassicMember classicMember) {
        byte[] metadata = classicMember.metadata(group.protocolName());
        return describe(
                classicMember, metadata == null ? ClassicMember.NO_BYTES : metadata, classicMember.assignment());
    }

    /** During a rebalance no protocol is chosen yet, so there is no subscription to show. */
    private static DescribedMember withoutAssignment(ClassicMember classicMember) {
        return describe(classicMember, ClassicMember.NO_BYTES, ClassicMember.NO_BYTES);
    }

    private static DescribedMember describe(ClassicMember classicMember, byte[] metadata, byte[] assignment) {
        return new DescribedMember(
                classicMember.memberId(),
                classicMember.groupInstanceId(),
                classicMember.clientId(),
                classicMember.clientHost(),
                metadata,
                assignment);
    }

    /** Returns the response of DescribeGroups for a group with another protocol. */
    static GroupDescription notClassic(String groupId) {
        return GroupDescription.failed(
                ErrorCode.GROUP_ID_NOT_FOUND,
                "Group " + groupId + " has a newer protocol than DescribeGroups knows.",
                groupId);
    }

    /**
     * Describes a group for ConsumerGroupDescribe.
     *
     * @param group null if no group with the consumer protocol has this id
     * @param exists whether a group with any protocol has this id
     */
    static ConsumerGroupDescription describe(
            @Nullable ConsumerGroup group, String groupId, boolean exists, String defaultAssignor) {
        if (group == null) {
            return ConsumerGroupDescription.failed(
                    ErrorCode.GROUP_ID_NOT_FOUND, " does not use the consumer protocol.", groupId);
        }
        List<ConsumerGroupDescription.DescribedMember> members = new ArrayList<>(group.size());
        for (ConsumerMember member : group.members()) {
            members.add(described(member, group.target(member.memberId())));
        }
        String preferred = group.preferredAssignor();
        return new ConsumerGroupDescription(
                ErrorCode.NONE,
                null,
                groupId,
                group.state(),
                group.epoch(),
                group.assignmentEpoch(),
                preferred == null ? defaultAssignor : preferred,
                members);
    }

    private static ConsumerGroupDescription.DescribedMember described(ConsumerMember member, Assignment target) {
        MemberSubscription subscription = member.subscription();
        SortedMap<UUID, TreeSet<Integer>> held = new TreeMap<>();
        for (OwnedPartitions part :
                List.of(member.current().assigned(), member.current().pendingRevocation())) {
            part.epochs()
                    .forEach((topicId, partitions) ->
                            held.computeIfAbsent(topicId, id -> new TreeSet<>()).addAll(partitions.keySet()));
        }
        return new ConsumerGroupDescription.DescribedMember(
                member.memberId(),
                subscription.instanceId(),
                subscription.rackId(),
                member.epoch(),
                subscription.clientId(),
                subscription.clientHost(),
                List.copyOf(subscription.topicNames()),
                subscription.topicRegex(),
                Assignment.of(held),
                target,
                member.usesClassicProtocol());
    }

    /** Lists a group that is in the store or among the classic groups. */
    static ListedGroup listed(String groupId, @Nullable ClassicGroup classic, GroupStore store, Owner owner) {
        ConsumerGroup consumers = store.consumerGroup(groupId);
        StreamsGroup streams = store.streamsGroup(groupId);
        if (consumers != null) {
            String state = consumers.state().kafkaName();
            return new ListedGroup(groupId, ClassicGroup.CONSUMER_PROTOCOL_TYPE, state, ListedGroup.CONSUMER, owner);
        }
        if (streams != null) {
            return new ListedGroup(
                    groupId, ListedGroup.STREAMS, streams.state().kafkaName(), ListedGroup.STREAMS, owner);
        }
        ShareGroup share = store.shareGroup(groupId);
        if (share != null) {
            return new ListedGroup(groupId, ListedGroup.SHARE, share.state(), ListedGroup.SHARE, owner);
        }
        if (classic != null) {
            String state = classic.state().kafkaName();
            return new ListedGroup(groupId, orEmpty(classic.protocolType()), state, ListedGroup.CLASSIC, owner);
        }
        GroupStore.Stored stored = store.group(groupId);
        String protocolType = stored == null ? "" : stored.group().protocolType();
        return new ListedGroup(groupId, protocolType, ListedGroup.EMPTY, ListedGroup.CLASSIC, owner);
    }

    private static String orEmpty(@Nullable String text) {
        return text == null ? "" : text;
    }
}
