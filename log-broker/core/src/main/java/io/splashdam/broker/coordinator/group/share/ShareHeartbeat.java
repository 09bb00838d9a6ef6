package io.splashdam.broker.coordinator.group.share;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.coordinator.assignor.Assignment;
import io.splashdam.broker.coordinator.group.consumer.ConsumerHeartbeat;
import io.splashdam.broker.coordinator.group.consumer.GroupError;
import io.splashdam.broker.coordinator.group.consumer.GroupTopics;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates one heartbeat of a member that joins a share group or stays in it. All changes go to a draft.
 *
 * <p>Used for one request only.
 */
public final class ShareHeartbeat {
    private final ShareDraft draft;
    private final ShareHeartbeatRequest request;
    private final ClusterImage image;
    private final String groupId;
    private final ShareMember before;
    private boolean hasNewTopics;

    /** Prepares the evaluation of a request that {@link #check} has accepted. */
    public ShareHeartbeat(ShareDraft draft, ShareHeartbeatRequest request, ClusterImage image) {
        this.draft = draft;
        this.request = request;
        this.image = image;
        this.groupId = request.groupId();
        this.before = draft.group().orJoining(request.memberId());
    }

    /** Returns null if the sender may join, stay in or leave the group. */
    public static @Nullable GroupError check(ShareGroup group, ShareHeartbeatRequest request, int maxSize) {
        ShareMember member = group.member(request.memberId());
        if (member != null) {
            return request.isJoining() || request.isLeaving()
                    ? null
                    : checkEpoch(member.current(), request.memberEpoch());
        }
        if (!request.isJoining()) {
            return ConsumerHeartbeat.unknownMember(group, request.memberId());
        }
        return group.members().size() < maxSize
                ? null
                : new GroupError(
                        ErrorCode.GROUP_MAX_SIZE_REACHED,
                        "The group is full with " + maxSize + " members. Stop one, or raise group.share.max.size.");
    }

    /** The previous epoch is accepted, because the response with the current one may have been lost. */
    private static @Nullable GroupError checkEpoch(ShareMember.Current current, int epoch) {
        return epoch == current.epoch() || epoch == current.previousEpoch()
                ? null
                : new GroupError(
                        ErrorCode.FENCED_MEMBER_EPOCH,
                        "The heartbeat has the member epoch " + epoch + ", but the coordinator expects "
                                + current.epoch() + ". Join again with epoch 0.");
    }

    /**
     * Adds the changes to the draft. Returns the initialization that must follow, or null if there is none.
     *
     * @param mayInitialize whether an initialization may begin now
     * @param assignmentIntervalMs the minimum time between two target assignments
     */
    public @Nullable StateChange evaluate(boolean mayInitialize, int assignmentIntervalMs, long wallMs) {
        draft.forgetDeletedTopics(image);
        updateSubscription();
        SortedSet<String> topicNames = group().topicNames();
        hasNewTopics |= GroupTopics.metadataHash(topicNames, image) != group().metadataHash();
        Assignment toInitialize = mayInitialize ? uninitialized(topicNames) : Assignment.EMPTY;
        // A repeated initialization needs a higher state epoch than the earlier attempt, which may still arrive.
        boolean isRepeated =
                !toInitialize.minus(group().statePartitions().initializing()).equals(toInitialize);
        boolean needsNewEpoch = hasNewTopics || isRepeated || hasUnassignedPartitions(topicNames);
        if (needsNewEpoch) {
            draft.increaseEpoch(image);
        }
        if (isAssignmentDue(assignmentIntervalMs, wallMs)) {
            assign(wallMs);
        }
        if (needsNewEpoch || before.epoch() != group().assignmentEpoch()) {
            reconcile();
        }
        return toInitialize.isEmpty() ? null : StateChanges.beginInitialization(draft, toInitialize, image);
    }

    private void updateSubscription() {
        ShareMember.Subscription former = before.subscription();
        List<String> topicNames = request.topicNames();
        var subscription = new ShareMember.Subscription(
                request.rackId() == null ? former.rackId() : request.rackId(),
                request.clientId(),
                request.clientHost(),
                topicNames == null ? former.topicNames() : new TreeSet<>(topicNames));
        if (!subscription.equals(former)) {
            draft.append(ShareGroupRecords.member(groupId, request.memberId(), subscription));
        }
        hasNewTopics = !subscription.topicNames().equals(former.topicNames());
    }

    private Assignment uninitialized(SortedSet<String> topicNames) {
        Assignment initialized = group().statePartitions().initialized();
        List<TopicImage> incomplete = topicNames.stream()
                .flatMap(name -> Stream.ofNullable(image.topic(name)))
                .filter(topic -> initialized.of(topic.id()).size() < topic.partitions())
                .toList();
        return StateChanges.partitionsOf(incomplete).minus(initialized);
    }

    /** Returns whether partitions were initialized after the current target assignment was computed. */
    private boolean hasUnassignedPartitions(SortedSet<String> topicNames) {
        if (group().assignmentEpoch() < group().epoch()) {
            return false;
        }
        for (UUID topicId : GroupTopics.ids(topicNames, image)) {
            Set<Integer> assigned = new HashSet<>();
            group().targets().values().forEach(target -> assigned.addAll(target.of(topicId)));
            if (!assigned.containsAll(group().statePartitions().initialized().of(topicId))) {
                return true;
            }
        }
        return false;
    }

    private boolean isAssignmentDue(int intervalMs, long wallMs) {
        long elapsedMs = wallMs - group().assignmentTimestampMs();
        // The time is negative if the clock of an earlier coordinator was ahead.
        return group().assignmentEpoch() < group().epoch() && (elapsedMs >= intervalMs || elapsedMs < 0);
    }

    private void assign(long wallMs) {
        SortedMap<String, SortedSet<UUID>> subscriptions = new TreeMap<>();
        group().members().forEach(member -> subscriptions.put(member.memberId(), topicIdsOf(member)));
        ShareAssignor.assign(subscriptions, group().statePartitions().initialized(), group()::target)
                .forEach((memberId, target) -> {
                    if (!target.equals(group().targets().get(memberId))) {
                        draft.append(ShareGroupRecords.targetMember(groupId, memberId, target));
                    }
                });
        draft.append(ShareGroupRecords.target(groupId, group().epoch(), wallMs));
    }

    /** Gives the member its target assignment at once, without the topics that it no longer subscribes to. */
    private void reconcile() {
        ShareMember.Current former = before.current();
        int epoch = group().assignmentEpoch();
        var current = new ShareMember.Current(
                epoch,
                epoch == former.epoch() ? former.previousEpoch() : former.epoch(),
                group().target(request.memberId()).ofTopics(topicIdsOf(member())::contains));
        if (!current.equals(former)) {
            draft.append(ShareGroupRecords.current(groupId, request.memberId(), current));
        }
    }

    /** Returns whether this heartbeat has changed a subscription, or found a change of the subscribed topics. */
    public boolean hasNewTopics() {
        return hasNewTopics;
    }

    /** Returns whether the member waits for a topic to be created, for its initialization, or for the assignment. */
    public boolean isWaitingForPartitions() {
        SortedSet<String> topicNames = member().subscription().topicNames();
        return group().assignmentEpoch() < group().epoch()
                || topicIdsOf(member()).size() < topicNames.size()
                || !uninitialized(topicNames).isEmpty();
    }

    /** Returns the response, after the draft was accepted. */
    public ShareHeartbeatResponse response(int heartbeatIntervalMs) {
        Assignment assignment = member().current().assignment();
        boolean isKnown = request.topicNames() == null
                && request.memberEpoch() == before.epoch()
                && assignment.equals(before.current().assignment());
        return new ShareHeartbeatResponse(
                ErrorCode.NONE,
                null,
                request.memberId(),
                member().epoch(),
                heartbeatIntervalMs,
                isKnown ? null : assignment);
    }

    private SortedSet<UUID> topicIdsOf(ShareMember member) {
        return GroupTopics.ids(member.subscription().topicNames(), image);
    }

    private ShareMember member() {
        return group().orJoining(request.memberId());
    }

    private ShareGroup group() {
        return draft.group();
    }
}
