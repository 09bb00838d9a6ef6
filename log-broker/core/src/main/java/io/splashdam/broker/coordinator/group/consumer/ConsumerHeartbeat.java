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
import java.util.Objects;
import java.util.Set;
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
                        "This broker has no assignor " + request.assignor() + ". Set group.remote.assignor to one of "
                                + String.join(", ", assignors) + ".");
    }

    private static @Nullable GroupError checkFields(ConsumerHeartbeatRequest request, boolean isMemberIdRequired) {
        if (isBlank(request.memberId())
                && (isMemberIdRequired || request.memberEpoch() > 0 || request.memberEpoch() == -1)) {
            return invalid("The member id is empty. Send the same id in each heartbeat.");
        }
        if (isBlank(request.instanceId())) {
            return invalid("The instance id is empty. Set group.instance.id to a name, or remove it.");
        }
        if (isBlank(request.rackId())) {
            return invalid("The rack id is empty. Send a name or null.");
        }
        if (request.isJoining()) {
            return checkJoin(request);
        }
        if (request.memberEpoch() == CurrentAssignment.LEAVE_GROUP_STATIC_MEMBER_EPOCH
                && request.instanceId() == null) {
            return invalid("InstanceId can't be null.");
        }
        return request.memberEpoch() < CurrentAssignment.LEAVE_GROUP_STATIC_MEMBER_EPOCH
                ? invalid("The member epoch " + request.memberEpoch() + " has no meaning. The lowest is -2.")
                : null;
    }

    private static @Nullable GroupError checkJoin(ConsumerHeartbeatRequest request) {
        if (request.rebalanceTimeoutMs() == -1) {
            return invalid("The joining member sent no rebalance timeout. Send it with member epoch 0.");
        }
        Assignment owned = request.owned();
        if (owned == null || !owned.isEmpty()) {
            return invalid("A joining member owns no partitions. Send an empty list with member epoch 0.");
        }
        return request.topicNames() == null && request.topicRegex() == null
                ? invalid("The joining member has no subscription. Send topic names or a regular expression.")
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
        GroupError groupError = checkRegexes(draft.group(), request, image, timers.isResolutionDue(image, now.nowMs()));
        if (groupError == null) {
            groupError = checkGroupSize(draft.group(), request.memberId(), request.instanceId(), config.maxSize());
        }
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

    /** Checks a new expression, and the cost of all expressions if this heartbeat would evaluate any. */
    private static @Nullable GroupError checkRegexes(
            ConsumerGroup group, ConsumerHeartbeatRequest request, ClusterImage image, boolean isDue) {
        ConsumerMember known = group.staticMember(request.instanceId());
        known = known == null ? group.member(request.memberId()) : known;
        String former = known == null ? "" : known.subscription().regexOrEmpty();
        String regex = Objects.requireNonNullElse(request.topicRegex(), former);
        boolean isNew = !group.resolvedRegexes().containsKey(regex);
        if (regex.isEmpty() || !(isNew || isDue)) {
            return null;
        }
        GroupError invalid = isNew ? TopicRegexes.check(regex) : null;
        Set<String> regexes = new TreeSet<>(Set.of(regex));
        for (ConsumerMember other : group.members()) {
            if (!other.equals(known) && other.subscription().hasRegex()) {
                regexes.add(other.subscription().regexOrEmpty());
            }
        }
        return invalid != null
                ? invalid
                : TopicRegexes.checkCost(regexes, TopicRegexes.candidates(image, request.isVisible()));
    }

    static @Nullable GroupError checkGroupSize(
            ConsumerGroup group, String memberId, @Nullable String instanceId, int maxSize) {
        boolean isKnown = group.staticMember(instanceId) != null || group.member(memberId) != null;
        return isKnown || group.size() < maxSize
                ? null
                : new GroupError(
                        ErrorCode.GROUP_MAX_SIZE_REACHED,
                        "The group is full with " + maxSize + " members. Stop one, or raise group.consumer.max.size.");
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
                    "Member " + former.memberId() + " still uses the instance id " + request.instanceId() + ", so "
                            + memberId + " cannot join. Give each instance its own group.instance.id.");
        }
        return checkInstance(former, request.instanceId(), memberId);
    }

    /** Checks that the instance id belongs to this member id. Returns null if it does. */
    static @Nullable public GroupError checkInstance(
            EpochGroup.@Nullable Member current, @Nullable String instanceId, String memberId) {
        if (current == null) {
            return new GroupError(
                    ErrorCode.UNKNOWN_MEMBER_ID, "No member has the instance id " + instanceId + ". Join again.");
        }
        return current.memberId().equals(memberId)
                ? null
                : new GroupError(
                        ErrorCode.FENCED_INSTANCE_ID,
                        "The instance id " + instanceId + " has passed from member " + memberId + " to "
                                + current.memberId() + ". Give each instance its own group.instance.id.");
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
                : fenced("The heartbeat has the member epoch " + epoch + ", but the coordinator expects "
                        + known.epoch() + ".");
    }

    /** Returns the error {@code UNKNOWN_MEMBER_ID} with a message that names the member and the group. */
    public static GroupError unknownMember(EpochGroup group, String memberId) {
        return new GroupError(
                ErrorCode.UNKNOWN_MEMBER_ID,
                "Group " + group.groupId() + " has no member " + memberId + ". Join again.");
    }

    private static GroupError fenced(String reason) {
        return new GroupError(
                ErrorCode.FENCED_MEMBER_EPOCH, reason + " Release the assignment, and join again with epoch 0.");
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
