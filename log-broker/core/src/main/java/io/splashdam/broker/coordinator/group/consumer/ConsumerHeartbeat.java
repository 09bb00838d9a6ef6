package io.splashdam.broker.coordinator.group.consumer;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.config.ConsumerGroupConfig;
import io.splashdam.broker.config.ConsumerGroupTimes;
import io.splashdam.broker.coordinator.ClockReading;
import io.splashdam.broker.coordinator.assignor.Assignment;
import io.splashdam.broker.coordinator.group.consumer.ConsumerRebalance.Change;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Handles ConsumerGroupHeartbeat (KIP-848). With this request a member joins, keeps its session, changes its
 * subscription, reports its partitions and receives its assignment. There is no phase in which all members have to
 * rejoin: each heartbeat brings one member closer to its target assignment.
 */
public final class ConsumerHeartbeat {
    private final ConsumerGroupConfig config;
    private final ConsumerRebalance progress;
    private final RandomGenerator random;

    /** Creates the handler for one shard. New member ids are generated from {@code random}. */
    public ConsumerHeartbeat(ConsumerGroupConfig config, ConsumerRebalance progress, RandomGenerator random) {
        this.config = config;
        this.progress = progress;
        this.random = random;
    }

    /** Checks the fields that do not depend on the group. Returns null if the request is valid. */
    static @Nullable public GroupError check(
            ConsumerHeartbeatRequest request, boolean isMemberIdRequired, List<String> assignors) {
        GroupError groupError = checkFields(request, isMemberIdRequired);
        return groupError != null || request.assignor() == null || assignors.contains(request.assignor())
                ? groupError
                : new GroupError(
                        ErrorCode.UNSUPPORTED_ASSIGNOR,
                        "ServerAssignor " + request.assignor() + " is not supported. Supported assignors: "
                                + String.join(", ", assignors) + ".");
    }

    private static @Nullable GroupError checkFields(ConsumerHeartbeatRequest request, boolean isMemberIdRequired) {
        if (isBlank(request.memberId())
                && (isMemberIdRequired || request.memberEpoch() > 0 || request.memberEpoch() == -1)) {
            return invalid("MemberId can't be empty.");
        }
        if (isBlank(request.instanceId())) {
            return invalid("InstanceId can't be empty.");
        }
        if (isBlank(request.rackId())) {
            return invalid("RackId can't be empty.");
        }
        if (request.isJoining()) {
            return checkJoin(request);
        }
        if (request.memberEpoch() == CurrentAssignment.LEAVE_GROUP_STATIC_MEMBER_EPOCH
                && request.instanceId() == null) {
            return invalid("InstanceId can't be null.");
        }
        return request.memberEpoch() < CurrentAssignment.LEAVE_GROUP_STATIC_MEMBER_EPOCH
                ? invalid("MemberEpoch is invalid.")
                : null;
    }

    private static @Nullable GroupError checkJoin(ConsumerHeartbeatRequest request) {
        if (request.rebalanceTimeoutMs() == -1) {
            return invalid("RebalanceTimeoutMs must be provided in first request.");
        }
        Assignment owned = request.owned();
        if (owned == null || !owned.isEmpty()) {
            return invalid("TopicPartitions must be empty when (re-)joining.");
        }
        return request.topicNames() == null && request.topicRegex() == null
                ? invalid("Either SubscribedTopicNames or SubscribedTopicRegex must be non-null when (re-)joining.")
                : null;
    }

    private static boolean isBlank(@Nullable String text) {
        return text != null && text.isBlank();
    }

    private static GroupError invalid(String message) {
        return new GroupError(ErrorCode.INVALID_REQUEST, message);
    }

    /**
     * Handles a heartbeat and appends the changes to {@code draft}. If the response has an error, the draft must be
     * discarded.
     */
    public ConsumerHeartbeatResponse heartbeat(
            GroupDraft draft,
            ConsumerHeartbeatRequest request,
            ConsumerTimers timers,
            ClusterImage image,
            ConsumerGroupTimes times,
            ClockReading now) {
        GroupError groupError = checkGroupSizeAndRegex(draft.group(), request);
        if (groupError != null) {
            return ConsumerHeartbeatResponse.failed(groupError);
        }
        String memberId = request.memberId().isEmpty() ? newMemberId() : request.memberId();
        ConsumerMember known = draft.group().member(memberId);
        if (request.instanceId() != null) {
            ConsumerMember former = draft.group().staticMember(request.instanceId());
            groupError = checkStatic(former, request, memberId);
            if (groupError == null && former != null && request.isJoining()) {
                known = replace(draft, former, memberId);
            } else if (former != null) {
                known = former;
            }
        }
        groupError = groupError == null ? checkEpoch(draft.group(), known, request, memberId) : groupError;
        if (groupError != null) {
            return ConsumerHeartbeatResponse.failed(groupError);
        }
        ConsumerMember member =
                (known == null ? ConsumerMember.joining(memberId) : known).with(updated(known, request));
        ConsumerMember next = advance(draft, known, member, request, timers, image, now);
        if (next == null) {
            return ConsumerHeartbeatResponse.failed(fenced("The state of member " + memberId + " is unknown."));
        }
        updateTimers(next, timers, times.sessionTimeoutMs(), now);
        CurrentAssignment before = known == null ? CurrentAssignment.JOINING : known.current();
        boolean hasChanged = request.isJoining()
                || request.isFull()
                || !next.current()
                        .assigned()
                        .withoutEpochs()
                        .equals(before.assigned().withoutEpochs());
        return new ConsumerHeartbeatResponse(
                ErrorCode.NONE,
                null,
                memberId,
                next.epoch(),
                times.heartbeatIntervalMs(),
                hasChanged ? next.current().assigned().withoutEpochs() : null);
    }

    private @Nullable GroupError checkGroupSizeAndRegex(ConsumerGroup group, ConsumerHeartbeatRequest request) {
        String regex = request.topicRegex();
        GroupError invalid =
                regex == null || regex.isEmpty() || group.resolvedRegexes().containsKey(regex)
                        ? null
                        : TopicRegexes.check(regex);
        return invalid == null
                ? checkGroupSize(group, request.memberId(), request.instanceId(), config.maxSize())
                : invalid;
    }

    static @Nullable GroupError checkGroupSize(
            ConsumerGroup group, String memberId, @Nullable String instanceId, int maxSize) {
        boolean isKnown = group.staticMember(instanceId) != null || group.member(memberId) != null;
        return isKnown || group.size() < maxSize
                ? null
                : new GroupError(
                        ErrorCode.GROUP_MAX_SIZE_REACHED,
                        "The consumer group has reached its maximum capacity of " + maxSize + " members.");
    }

    private static @Nullable GroupError checkStatic(
            @Nullable ConsumerMember former, ConsumerHeartbeatRequest request, String memberId) {
        if (request.isJoining()) {
            if (former == null
                    || former.usesClassicProtocol()
                    || former.epoch() == CurrentAssignment.LEAVE_GROUP_STATIC_MEMBER_EPOCH) {
                return null;
            }
            return new GroupError(
                    ErrorCode.UNRELEASED_INSTANCE_ID,
                    "Static member " + memberId + " with instance id " + request.instanceId()
                            + " cannot join: the instance id is owned by member " + former.memberId() + ".");
        }
        return checkInstance(former, request.instanceId(), memberId);
    }

    /** Checks that the instance id belongs to this member id. Returns null if it does. */
    static @Nullable public GroupError checkInstance(
            EpochGroup.@Nullable Member current, @Nullable String instanceId, String memberId) {
        if (current == null) {
            return new GroupError(ErrorCode.UNKNOWN_MEMBER_ID, "Instance id " + instanceId + " is unknown.");
        }
        return current.memberId().equals(memberId)
                ? null
                : new GroupError(
                        ErrorCode.FENCED_INSTANCE_ID,
                        "Static member " + memberId + " with instance id " + instanceId + " was fenced by member "
                                + current.memberId() + ".");
    }

    private static @Nullable GroupError checkEpoch(
            ConsumerGroup group, @Nullable ConsumerMember known, ConsumerHeartbeatRequest request, String memberId) {
        if (request.isJoining()) {
            return null;
        }
        if (known == null) {
            return unknownMember(group, memberId);
        }
        int epoch = request.memberEpoch();
        if (epoch == known.epoch()) {
            return null;
        }
        Assignment owned = request.owned();
        boolean hasMissedResponse = epoch < known.epoch()
                && epoch == known.current().previousEpoch()
                && owned != null
                && known.current().assigned().containsAll(owned);
        return hasMissedResponse
                ? null
                : fenced("The member has a " + (epoch > known.epoch() ? "greater" : "smaller") + " member epoch ("
                        + epoch + ") than the one known by the group coordinator (" + known.epoch() + ").");
    }

    /** Returns the error {@code UNKNOWN_MEMBER_ID} with a message that names the member and the group. */
    public static GroupError unknownMember(EpochGroup group, String memberId) {
        return new GroupError(
                ErrorCode.UNKNOWN_MEMBER_ID,
                "Member " + memberId + " is not a member of group " + group.groupId() + ".");
    }

    private static GroupError fenced(String reason) {
        return new GroupError(
                ErrorCode.FENCED_MEMBER_EPOCH, reason + " The member must abandon all its partitions and rejoin.");
    }

    /**
     * Replaces a static member that has rejoined with a new member id. The new member takes over the partitions of the
     * old one.
     */
    static ConsumerMember replace(GroupDraft draft, ConsumerMember former, String memberId) {
        String groupId = draft.group().groupId();
        CurrentAssignment current = former.current();
        Assignment target = draft.group().target(former.memberId());
        ConsumerMember replaced = new ConsumerMember(
                memberId,
                former.subscription(),
                new CurrentAssignment(0, 0, current.state(), current.assigned(), current.pendingRevocation()));
        draft.append(ConsumerGroupRecords.memberTombstones(groupId, former.memberId()));
        draft.append(ConsumerGroupRecords.member(groupId, memberId, replaced.subscription()));
        draft.append(ConsumerGroupRecords.targetMember(groupId, memberId, target));
        draft.append(ConsumerGroupRecords.current(groupId, memberId, replaced.current()));
        return replaced;
    }

    private static MemberSubscription updated(@Nullable ConsumerMember known, ConsumerHeartbeatRequest request) {
        MemberSubscription before = known == null ? MemberSubscription.NONE : known.subscription();
        List<String> names = request.topicNames();
        SortedSet<String> topicNames = names == null ? before.topicNames() : new TreeSet<>(names);
        return new MemberSubscription(
                request.instanceId() == null ? before.instanceId() : request.instanceId(),
                request.rackId() == null ? before.rackId() : request.rackId(),
                request.clientId(),
                request.clientHost(),
                topicNames,
                request.topicRegex() == null ? before.topicRegex() : request.topicRegex(),
                request.rebalanceTimeoutMs() == -1 ? before.rebalanceTimeoutMs() : request.rebalanceTimeoutMs(),
                request.assignor() == null ? before.assignor() : request.assignor(),
                null);
    }

    private @Nullable ConsumerMember advance(
            GroupDraft draft,
            @Nullable ConsumerMember known,
            ConsumerMember member,
            ConsumerHeartbeatRequest request,
            ConsumerTimers timers,
            ClusterImage image,
            ClockReading now) {
        Change change = progress.subscribe(draft, known, member, timers, image, request.isVisible(), now);
        String reason = "member " + member.memberId() + (known == null ? " joins" : " has changed its subscription");
        progress.increaseEpochIfChanged(draft, change.needsEpoch(), reason, timers, image);
        progress.assign(draft, image, now);
        return progress.reconcile(draft, member, change.isOtherSubscription(), request.owned(), image);
    }

    private static void updateTimers(
            ConsumerMember member, ConsumerTimers timers, int sessionTimeoutMs, ClockReading now) {
        timers.setSessionDeadline(member.memberId(), now.nowMs() + sessionTimeoutMs);
        timers.clearJoinDeadline(member.memberId());
        timers.clearSyncDeadline(member.memberId());
        timers.updateRebalanceDeadline(
                member.memberId(),
                member.epoch(),
                member.current().state(),
                now.nowMs() + member.subscription().rebalanceTimeoutMs());
    }

    /**
     * Returns a random id in Kafka's format: 22 characters of base 64. The first one is not a dash, because tools would
     * treat the id as an option.
     */
    public String newMemberId() {
        while (true) {
            byte[] bytes = ByteBuffer.allocate(16)
                    .putLong(random.nextLong())
                    .putLong(random.nextLong())
                    .array();
            String id = Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
            if (id.charAt(0) != '-') {
                return id;
            }
        }
    }
}
