package io.splashdam.broker.coordinator.group.streams;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.coordinator.CoordinatorRecord;
import io.splashdam.broker.coordinator.group.consumer.ConsumerHeartbeat;
import io.splashdam.broker.coordinator.group.consumer.CurrentAssignment;
import io.splashdam.broker.coordinator.group.consumer.GroupError;
import org.jspecify.annotations.Nullable;

/** Decides whether a request comes from a current member of a streams group, and removes members. */
public final class StreamsMembership {
    private StreamsMembership() {}

    /** Returns null if the sender may join, stay in or leave the group. */
    public static @Nullable GroupError check(StreamsGroup group, StreamsHeartbeatRequest request, int maxSize) {
        StreamsMember member = group.member(request.memberId());
        StreamsMember holder = group.staticMember(request.instanceId());
        if (request.isJoining()) {
            return holder == null ? checkSize(group, member, maxSize) : checkReleased(holder, request);
        }
        GroupError groupError = request.instanceId() == null
                ? null
                : ConsumerHeartbeat.checkInstance(holder, request.instanceId(), request.memberId());
        if (groupError != null) {
            return groupError;
        }
        if (member == null) {
            return ConsumerHeartbeat.unknownMember(group, request.memberId());
        }
        return request.isLeaving() ? null : checkEpoch(member.current(), request);
    }

    private static @Nullable GroupError checkSize(StreamsGroup group, @Nullable StreamsMember member, int maxSize) {
        return member != null || group.members().size() < maxSize
                ? null
                : new GroupError(
                        ErrorCode.GROUP_MAX_SIZE_REACHED,
                        "The streams group has reached its maximum capacity of " + maxSize + " members.");
    }

    private static @Nullable GroupError checkReleased(StreamsMember holder, StreamsHeartbeatRequest request) {
        return holder.epoch() == CurrentAssignment.LEAVE_GROUP_STATIC_MEMBER_EPOCH
                ? null
                : new GroupError(
                        ErrorCode.UNRELEASED_INSTANCE_ID,
                        "Static member " + request.memberId() + " with instance id " + request.instanceId()
                                + " cannot join the group because the instance id is owned by " + holder.memberId()
                                + " member.");
    }

    private static @Nullable GroupError checkEpoch(CurrentTasks current, StreamsHeartbeatRequest request) {
        int epoch = request.memberEpoch();
        Tasks owned = request.owned();
        boolean hasMissedResponse = epoch < current.epoch()
                && epoch == current.previousEpoch()
                && owned != null
                && current.assigned().containsAll(owned);
        return epoch == current.epoch() || hasMissedResponse
                ? null
                : fenced("The streams group member has a " + (epoch > current.epoch() ? "greater" : "smaller")
                        + " member epoch (" + epoch + ") than the one known by the group coordinator ("
                        + current.epoch() + ").");
    }

    static GroupError fenced(String reason) {
        return new GroupError(
                ErrorCode.FENCED_MEMBER_EPOCH, reason + " The member must abandon all its partitions and rejoin.");
    }

    /** Gives the metadata and the tasks of a static member that was away to the member that rejoins in its place. */
    static void replace(StreamsDraft draft, StreamsMember former, String memberId) {
        String groupId = draft.group().groupId();
        Tasks target = draft.group().target(former.memberId());
        draft.append(StreamsGroupRecords.memberTombstones(groupId, former.memberId()));
        draft.append(StreamsGroupRecords.member(groupId, memberId, former.metadata()));
        draft.append(StreamsGroupRecords.targetMember(groupId, memberId, target));
        draft.append(
                StreamsGroupRecords.current(groupId, memberId, former.current().rejoined()));
    }

    /** Returns the record for a static member that leaves and will rejoin. Its tasks are reserved until its session ends. */
    public static CoordinatorRecord away(StreamsGroup group, StreamsMember member) {
        return StreamsGroupRecords.current(
                group.groupId(), member.memberId(), member.current().away());
    }

    /** Removes a member and increases the group epoch. */
    public static void remove(StreamsDraft draft, String memberId) {
        String groupId = draft.group().groupId();
        draft.append(StreamsGroupRecords.memberTombstones(groupId, memberId));
        draft.append(StreamsGroupRecords.group(groupId, draft.group().metadata().withNextEpoch()));
        if (draft.group().isEmpty()) {
            draft.append(StreamsGroupRecords.target(groupId, draft.group().epoch(), 0));
        }
    }
}
