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
                        "The group is full with " + maxSize + " members. Stop one, or raise group.streams.max.size.");
    }

    private static @Nullable GroupError checkReleased(StreamsMember holder, StreamsHeartbeatRequest request) {
        return holder.epoch() == CurrentAssignment.LEAVE_GROUP_STATIC_MEMBER_EPOCH
                ? null
                : new GroupError(
                        ErrorCode.UNRELEASED_INSTANCE_ID,
                        "Member " + holder.memberId() + " still uses the instance id " + request.instanceId() + ", so "
                                + request.memberId() + " cannot join. Give each instance its own group.instance.id.");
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
                : fenced("The heartbeat has the member epoch " + epoch + ", but the coordinator expects "
                        + current.epoch() + ".");
    }

    static GroupError fenced(String reason) {
        return new GroupError(
                ErrorCode.FENCED_MEMBER_EPOCH, reason + " Release the assignment, and join again with epoch 0.");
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
