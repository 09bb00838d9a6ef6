package io.splashdam.broker.coordinator.group;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.config.ConsumerGroupConfig;
import io.splashdam.broker.config.ConsumerGroupTimes;
import io.splashdam.broker.config.GroupConfig;
import io.splashdam.broker.coordinator.ClockReading;
import io.splashdam.broker.coordinator.CoordinatorRecord;
import io.splashdam.broker.coordinator.DecisionBuilder;
import io.splashdam.broker.coordinator.GroupListener;
import io.splashdam.broker.coordinator.group.classic.ClassicGroup;
import io.splashdam.broker.coordinator.group.classic.ClassicGroupState;
import io.splashdam.broker.coordinator.group.classic.ClassicRebalance;
import io.splashdam.broker.coordinator.group.classic.GroupMetadataRecords;
import io.splashdam.broker.coordinator.group.classic.HeartbeatRequest;
import io.splashdam.broker.coordinator.group.classic.JoinRequest;
import io.splashdam.broker.coordinator.group.classic.JoinResponse;
import io.splashdam.broker.coordinator.group.classic.LeaveRequest;
import io.splashdam.broker.coordinator.group.classic.LeaveResponse;
import io.splashdam.broker.coordinator.group.classic.SyncRequest;
import io.splashdam.broker.coordinator.group.classic.SyncResponse;
import io.splashdam.broker.coordinator.group.consumer.ClassicProtocolAdapter;
import io.splashdam.broker.coordinator.group.consumer.ConsumerGroup;
import io.splashdam.broker.coordinator.group.consumer.ConsumerGroupRecords;
import io.splashdam.broker.coordinator.group.consumer.ConsumerHeartbeat;
import io.splashdam.broker.coordinator.group.consumer.ConsumerHeartbeatRequest;
import io.splashdam.broker.coordinator.group.consumer.ConsumerHeartbeatResponse;
import io.splashdam.broker.coordinator.group.consumer.ConsumerMember;
import io.splashdam.broker.coordinator.group.consumer.ConsumerRebalance;
import io.splashdam.broker.coordinator.group.consumer.ConsumerTimers;
import io.splashdam.broker.coordinator.group.consumer.ConsumerTimers.Expired;
import io.splashdam.broker.coordinator.group.consumer.CurrentAssignment;
import io.splashdam.broker.coordinator.group.consumer.GroupDraft;
import io.splashdam.broker.coordinator.group.consumer.GroupError;
import io.splashdam.broker.coordinator.group.consumer.GroupTopics;
import io.splashdam.broker.coordinator.group.consumer.MemberState;
import io.splashdam.broker.coordinator.group.consumer.MemberSubscription;
import io.splashdam.broker.coordinator.group.consumer.Migration;
import io.splashdam.broker.coordinator.group.consumer.OwnedPartitions;
import io.splashdam.broker.coordinator.group.consumer.TimerQueue;
import io.splashdam.broker.coordinator.group.offset.GroupStore;
import io.splashdam.broker.limit.KeyedLedger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The groups with the consumer protocol in one partition of {@code __consumer_offsets}. Finds the group for a request,
 * evaluates the request on a draft, and manages the timers. Also converts groups from one protocol to the other.
 *
 * <p>Owned by its {@link GroupShard}.
 */
final class ConsumerGroups {
    private final ConsumerGroupConfig config;
    private final int maxDecisionBytes;
    private final GroupStore store;
    private final Map<String, ClassicGroup> classicGroups;
    private final ClassicRebalance classicRebalance;
    private final GroupListener listener;
    private final ConsumerRebalance progress;
    private final ConsumerHeartbeat heartbeat;
    private final ClassicProtocolAdapter classicProtocolAdapter;
    private final Migration migration;
    private final TimerQueue timers = new TimerQueue();
    private final Supplier<ClusterImage> images;
    private final KeyedLedger memory;

    ConsumerGroups(
            GroupConfig config,
            int maxDecisionBytes,
            GroupStore store,
            Map<String, ClassicGroup> classicGroups,
            ClassicRebalance classicRebalance,
            RandomGenerator random,
            GroupListener listener,
            Supplier<ClusterImage> images,
            KeyedLedger memory) {
        this.memory = memory;
        this.config = config.consumer();
        this.maxDecisionBytes = maxDecisionBytes;
        this.store = store;
        this.classicGroups = classicGroups;
        this.classicRebalance = classicRebalance;
        this.listener = listener;
        this.progress = new ConsumerRebalance(config.consumer(), listener);
        this.heartbeat = new ConsumerHeartbeat(config.consumer(), progress, random);
        this.classicProtocolAdapter = new ClassicProtocolAdapter(config.consumer(), progress);
        this.migration = new Migration(config);
        this.images = images;
    }

    /** Starts the timers after a load. Each member gets a full session timeout to send its next heartbeat. */
    void onLoaded(ClockReading now) {
        for (ConsumerGroup group : store.consumerGroups()) {
            if (group.isEmpty()) {
                continue;
            }
            ConsumerTimers groupTimers = timers.of(group.groupId());
            int sessionTimeoutMs = times(group.groupId(), images.get()).sessionTimeoutMs();
            for (ConsumerMember member : group.members()) {
                MemberSubscription.Classic classic = member.subscription().classic();
                groupTimers.setSessionDeadline(
                        member.memberId(),
                        now.nowMs() + (classic == null ? sessionTimeoutMs : classic.sessionTimeoutMs()));
                if (member.current().state() == MemberState.UNREVOKED_PARTITIONS && !member.usesClassicProtocol()) {
                    groupTimers.setRebalanceDeadline(
                            member.memberId(),
                            member.epoch(),
                            now.nowMs() + member.subscription().rebalanceTimeoutMs());
                }
            }
            timers.schedule(group.groupId());
        }
    }

    private ConsumerGroupTimes times(String groupId, ClusterImage image) {
        return ConsumerGroupTimes.of(config, image.groupConfigs(groupId));
    }

    // ---- members of the consumer protocol

    ConsumerHeartbeatResponse heartbeat(ConsumerHeartbeatRequest request, DecisionBuilder decisionBuilder) {
        ConsumerGroup group = store.consumerGroup(request.groupId());
        if (group == null && store.epochGroup(request.groupId()) != null) {
            return ConsumerHeartbeatResponse.failed(
                    ErrorCode.GROUP_ID_NOT_FOUND,
                    "Group " + request.groupId()
                            + " is a streams group or a share group. Give the consumer another group.id.");
        }
        if (request.isLeaving()) {
            return group == null ? notFound(request.groupId()) : leave(group, request, decisionBuilder);
        }
        ClassicGroup classic = group == null ? classicGroups.get(request.groupId()) : null;
        if (group == null && !request.isJoining()) {
            return notFound(request.groupId());
        }
        if (classic != null && !classic.isIn(ClassicGroupState.EMPTY)) {
            GroupError groupError = migration.checkUpgrade(classic);
            if (groupError != null) {
                return ConsumerHeartbeatResponse.failed(groupError);
            }
        }
        ClusterImage image = images.get();
        GroupDraft draft = draft(request.groupId(), group, classic, image);
        ConsumerTimers groupTimers = timers.of(request.groupId());
        ConsumerGroupTimes times = times(request.groupId(), image);
        ConsumerHeartbeatResponse response =
                heartbeat.heartbeat(draft, request, groupTimers, image, times, decisionBuilder.now());
        if (response.error().isNone() && draft.sizeBytes() > maxDecisionBytes) {
            response = ConsumerHeartbeatResponse.failed(GroupError.TOO_LARGE);
        } else if (response.error().isNone() && !hasCapacityFor(draft, classic)) {
            response = ConsumerHeartbeatResponse.failed(GroupError.outOfMemory(memory.budget()));
        }
        if (!response.error().isNone()) {
            groupTimers.resetMetadataCheck();
            removeTimersIfUnknown(request.groupId());
            return response;
        }
        if (classic != null) {
            upgradeToConsumer(classic, draft, decisionBuilder);
        }
        draft.commitTo(decisionBuilder);
        timers.wakeUpBy(request.groupId(), groupTimers.nextDeadlineOf(response.memberId()));
        return response;
    }

    /**
     * Returns whether the changed group stays within the memory limit.
     *
     * @param former the classic group that this one replaces; null if there is none
     */
    private boolean hasCapacityFor(GroupDraft draft, @Nullable ClassicGroup former) {
        long more = draft.group().sizeBytes() - draft.original().sizeBytes();
        return memory.admit(draft.group().groupId(), more - (former == null ? 0 : former.sizeBytes()));
    }

    private static ConsumerHeartbeatResponse notFound(String groupId) {
        return ConsumerHeartbeatResponse.failed(
                ErrorCode.GROUP_ID_NOT_FOUND,
                "There is no consumer group " + groupId + ". Join with member epoch 0 to create it.");
    }

    private GroupDraft draft(
            String groupId, @Nullable ConsumerGroup group, @Nullable ClassicGroup classic, ClusterImage image) {
        if (group != null) {
            return new GroupDraft(group);
        }
        boolean isStored = store.group(groupId) != null;
        if (classic != null && !classic.isIn(ClassicGroupState.EMPTY)) {
            return migration.upgrade(classic, isStored, image);
        }
        GroupDraft draft = new GroupDraft(new ConsumerGroup(groupId));
        if (isStored) {
            draft.appendOther(GroupMetadataRecords.tombstone(groupId));
        }
        return draft;
    }

    /** Replaces the classic group. Its waiting requests fail, so that the clients retry and find the new group. */
    private void upgradeToConsumer(ClassicGroup classic, GroupDraft draft, DecisionBuilder decisionBuilder) {
        classic.failWaitingRequests(ErrorCode.REBALANCE_IN_PROGRESS, decisionBuilder);
        classicGroups.remove(classic.groupId());
        classic.release();
        ConsumerTimers groupTimers = timers.of(classic.groupId());
        for (ConsumerMember member : draft.group().members()) {
            MemberSubscription.Classic classicProtocol = member.subscription().classic();
            if (classicProtocol != null) {
                groupTimers.setSessionDeadline(
                        member.memberId(), decisionBuilder.nowMs() + classicProtocol.sessionTimeoutMs());
            }
        }
        timers.schedule(classic.groupId());
    }

    private ConsumerHeartbeatResponse leave(
            ConsumerGroup group, ConsumerHeartbeatRequest request, DecisionBuilder decisionBuilder) {
        ConsumerMember member = request.instanceId() == null
                ? group.member(request.memberId())
                : group.staticMember(request.instanceId());
        GroupError groupError = request.instanceId() == null
                ? member == null ? ConsumerHeartbeat.unknownMember(group, request.memberId()) : null
                : ConsumerHeartbeat.checkInstance(member, request.instanceId(), request.memberId());
        if (groupError != null || member == null) {
            return groupError == null ? notFound(group.groupId()) : ConsumerHeartbeatResponse.failed(groupError);
        }
        if (request.memberEpoch() == CurrentAssignment.LEAVE_GROUP_STATIC_MEMBER_EPOCH
                && request.instanceId() != null) {
            CurrentAssignment current = member.current();
            decisionBuilder.append(ConsumerGroupRecords.current(
                    group.groupId(),
                    member.memberId(),
                    new CurrentAssignment(
                            CurrentAssignment.LEAVE_GROUP_STATIC_MEMBER_EPOCH,
                            current.previousEpoch(),
                            current.state(),
                            current.assigned().withEpochs(epoch -> 0),
                            OwnedPartitions.NONE)));
        } else {
            remove(group, List.of(List.of(member)), "member " + member.memberId() + " leaves", decisionBuilder);
        }
        return new ConsumerHeartbeatResponse(ErrorCode.NONE, null, member.memberId(), request.memberEpoch(), 0, null);
    }

    // ---- removing members

    /**
     * Removes members from a group.
     *
     * @param rounds lists of members that leave together; each list increases the group epoch once
     */
    private void remove(
            ConsumerGroup group, List<List<ConsumerMember>> rounds, String reason, DecisionBuilder decisionBuilder) {
        GroupDraft draft = new GroupDraft(group);
        ConsumerTimers groupTimers = timers.of(group.groupId());
        ClusterImage image = images.get();
        for (List<ConsumerMember> leaving : rounds) {
            for (ConsumerMember member : leaving) {
                draft.append(ConsumerGroupRecords.memberTombstones(group.groupId(), member.memberId()));
                groupTimers.remove(member.memberId());
            }
            if (migration.canDowngrade(draft.group()) && downgradeToClassic(draft, reason, image, decisionBuilder)) {
                return;
            }
            progress.removeUnusedRegexes(draft);
            progress.increaseEpoch(draft, GroupTopics.metadataHash(draft.group().topics(), image), reason);
        }
        if (draft.group().isEmpty()) {
            draft.append(
                    ConsumerGroupRecords.target(group.groupId(), draft.group().epoch(), 0));
            timers.remove(group.groupId());
        }
        draft.commitTo(decisionBuilder);
    }

    /**
     * Converts the group to the classic protocol. Returns false and changes nothing if the records do not fit into one
     * batch.
     */
    private boolean downgradeToClassic(
            GroupDraft draft, String reason, ClusterImage image, DecisionBuilder decisionBuilder) {
        ConsumerGroup remaining = draft.group();
        ClassicGroup classic = Migration.downgraded(remaining, image, memory);
        CoordinatorRecord stored = GroupMetadataRecords.metadata(
                classic.groupId(), classic.toStored(decisionBuilder.now().wallMs()));
        List<CoordinatorRecord> tombstones = ConsumerGroupRecords.groupTombstones(remaining);
        int sizeBytes = draft.sizeBytes() + stored.sizeBytes();
        for (CoordinatorRecord tombstone : tombstones) {
            sizeBytes += tombstone.sizeBytes();
        }
        if (sizeBytes > maxDecisionBytes) {
            classic.release();
            return false;
        }
        draft.commitTo(decisionBuilder);
        tombstones.forEach(decisionBuilder::append);
        decisionBuilder.append(stored);
        timers.remove(classic.groupId());
        classicGroups.put(classic.groupId(), classic);
        classic.members().forEach(classicMember -> classicRebalance.renewSession(classicMember, decisionBuilder));
        classicRebalance.start(classic, "the group is converted to the classic protocol: " + reason, decisionBuilder);
        return true;
    }

    // ---- members of the classic protocol

    JoinResponse join(ConsumerGroup group, JoinRequest request, DecisionBuilder decisionBuilder) {
        ClusterImage image = images.get();
        GroupDraft draft = new GroupDraft(group);
        ConsumerMember former = group.staticMember(request.groupInstanceId());
        ConsumerTimers groupTimers = timers.of(group.groupId());
        JoinResponse response = classicProtocolAdapter.join(
                draft, request, heartbeat::newMemberId, groupTimers, image, decisionBuilder.now());
        if (response.error().isNone() && draft.sizeBytes() > maxDecisionBytes) {
            response = JoinResponse.failed(ErrorCode.UNKNOWN_SERVER_ERROR, request.memberId());
        } else if (response.error().isNone() && !hasCapacityFor(draft, null)) {
            response = JoinResponse.failed(ErrorCode.GROUP_MAX_SIZE_REACHED, "");
        }
        if (!response.error().isNone()) {
            groupTimers.resetMetadataCheck();
            return response;
        }
        boolean usedConsumerProtocol = former != null && !former.usesClassicProtocol();
        if (usedConsumerProtocol && migration.canDowngrade(draft.group())) {
            String reason = "static member " + response.memberId() + " has rejoined with the classic protocol";
            if (downgradeToClassic(draft, reason, image, decisionBuilder)) {
                return response;
            }
        }
        draft.commitTo(decisionBuilder);
        timers.wakeUpBy(group.groupId(), groupTimers.nextDeadlineOf(response.memberId()));
        return response;
    }

    SyncResponse sync(ConsumerGroup group, SyncRequest request, DecisionBuilder decisionBuilder) {
        SyncResponse response = classicProtocolAdapter.sync(
                group, request, timers.of(group.groupId()), images.get(), decisionBuilder.now());
        timers.schedule(group.groupId());
        return response;
    }

    ErrorCode heartbeat(ConsumerGroup group, HeartbeatRequest request, DecisionBuilder decisionBuilder) {
        ConsumerTimers groupTimers = timers.of(group.groupId());
        ErrorCode error = classicProtocolAdapter.heartbeat(group, request, groupTimers, decisionBuilder.now());
        timers.wakeUpBy(group.groupId(), groupTimers.nextDeadlineOf(request.memberId()));
        return error;
    }

    LeaveResponse leave(ConsumerGroup group, LeaveRequest request, DecisionBuilder decisionBuilder) {
        List<ConsumerMember> leaving = new ArrayList<>();
        LeaveResponse response = ClassicProtocolAdapter.leave(group, request, leaving);
        if (!leaving.isEmpty()) {
            remove(group, List.of(leaving), leaving.size() + " members left", decisionBuilder);
        }
        return response;
    }

    // ---- timers

    void removeTimersIfUnknown(String groupId) {
        if (store.consumerGroup(groupId) == null) {
            timers.remove(groupId);
        }
    }

    long nextDeadlineMs() {
        return timers.nextDeadlineMs();
    }

    /** Handles the expired timers of up to {@code maxGroups} groups. */
    void onTime(int maxGroups, DecisionBuilder decisionBuilder) {
        timers.onTime(decisionBuilder.nowMs(), maxGroups, groupId -> wakeUp(groupId, decisionBuilder));
    }

    private void wakeUp(String groupId, DecisionBuilder decisionBuilder) {
        ConsumerGroup group = store.consumerGroup(groupId);
        if (group == null) {
            timers.remove(groupId);
            return;
        }
        ConsumerTimers groupTimers = timers.of(groupId);
        List<List<ConsumerMember>> leaving = new ArrayList<>();
        String reason = "";
        for (Expired expired : groupTimers.expired(group, decisionBuilder.nowMs())) {
            ConsumerMember member = group.member(expired.memberId());
            if (member != null) {
                leaving.add(List.of(member));
                reason = "member " + expired.memberId() + " " + expired.reason();
                listener.onMemberExpired(group.groupId(), expired.memberId());
            }
        }
        if (!leaving.isEmpty()) {
            remove(group, leaving, reason, decisionBuilder);
        }
    }
}
