package io.splashdam.broker.coordinator.group;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.config.StreamsGroupConfig;
import io.splashdam.broker.config.StreamsGroupSettings;
import io.splashdam.broker.coordinator.ClockReading;
import io.splashdam.broker.coordinator.DecisionBuilder;
import io.splashdam.broker.coordinator.GroupListener;
import io.splashdam.broker.coordinator.group.classic.ClassicGroup;
import io.splashdam.broker.coordinator.group.classic.ClassicGroupState;
import io.splashdam.broker.coordinator.group.classic.GroupMetadataRecords;
import io.splashdam.broker.coordinator.group.consumer.ConsumerTimers.Expired;
import io.splashdam.broker.coordinator.group.consumer.CurrentAssignment;
import io.splashdam.broker.coordinator.group.consumer.GroupError;
import io.splashdam.broker.coordinator.group.consumer.TimerQueue;
import io.splashdam.broker.coordinator.group.offset.GroupStore;
import io.splashdam.broker.coordinator.group.streams.StreamsDraft;
import io.splashdam.broker.coordinator.group.streams.StreamsGroup;
import io.splashdam.broker.coordinator.group.streams.StreamsGroupDescription;
import io.splashdam.broker.coordinator.group.streams.StreamsHeartbeat;
import io.splashdam.broker.coordinator.group.streams.StreamsHeartbeatRequest;
import io.splashdam.broker.coordinator.group.streams.StreamsHeartbeatResponse;
import io.splashdam.broker.coordinator.group.streams.StreamsMember;
import io.splashdam.broker.coordinator.group.streams.StreamsMembership;
import io.splashdam.broker.coordinator.group.streams.TransientState;
import io.splashdam.broker.limit.KeyedLedger;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The groups with the streams protocol in one partition of {@code __consumer_offsets}. Finds the group for a request,
 * evaluates the request on a draft, and manages the timers. A streams group can replace an empty classic group.
 *
 * <p>Owned by its {@link GroupShard}.
 */
final class StreamsGroups {
    private final StreamsGroupConfig config;
    private final int maxDecisionBytes;
    private final GroupStore store;
    private final Map<String, ClassicGroup> classicGroups;
    private final RandomGenerator random;
    private final GroupListener listener;
    private final Supplier<ClusterImage> images;
    private final KeyedLedger memory;

    /** Like the timers, this map contains exactly the groups that have members. */
    private final Map<String, TransientState> states = new HashMap<>();

    private final TimerQueue timers = new TimerQueue();

    StreamsGroups(
            StreamsGroupConfig config,
            int maxDecisionBytes,
            GroupStore store,
            Map<String, ClassicGroup> classicGroups,
            RandomGenerator random,
            GroupListener listener,
            Supplier<ClusterImage> images,
            KeyedLedger memory) {
        this.config = config;
        this.maxDecisionBytes = maxDecisionBytes;
        this.store = store;
        this.classicGroups = classicGroups;
        this.random = random;
        this.listener = listener;
        this.images = images;
        this.memory = memory;
    }

    /** Starts the timers after a load. Each member gets a full session timeout to send its next heartbeat. */
    void onLoaded(ClockReading now) {
        for (StreamsGroup group : store.streamsGroups()) {
            if (!group.isEmpty()) {
                String groupId = group.groupId();
                StreamsGroupSettings settings =
                        StreamsGroupSettings.of(config, images.get().groupConfigs(groupId));
                states.put(groupId, new TransientState(groupId, now.nowMs(), random, memory));
                group.members()
                        .forEach(member -> StreamsHeartbeat.startTimers(member, timers.of(groupId), settings, now));
                timers.schedule(groupId);
            }
        }
    }

    StreamsHeartbeatResponse heartbeat(StreamsHeartbeatRequest request, DecisionBuilder decisionBuilder) {
        String groupId = request.groupId();
        StreamsGroup stored = store.streamsGroup(groupId);
        if (stored == null && !(request.isJoining() && isVacant(groupId))) {
            String message = notFound(groupId, request.isLeaving() ? "Group " : "Streams group ");
            return StreamsHeartbeatResponse.failed(ErrorCode.GROUP_ID_NOT_FOUND, message);
        }
        StreamsGroup group = stored == null ? new StreamsGroup(groupId) : stored;
        if (request.isLeaving() && !group.isEmpty()) {
            // As in Kafka, a member that has just been fenced can still stop the application.
            stateOf(groupId).noteShutdown(request);
        }
        GroupError groupError = StreamsMembership.check(group, request, config.maxSize());
        if (groupError != null) {
            return StreamsHeartbeatResponse.failed(groupError);
        }
        return request.isLeaving() ? leave(group, request, decisionBuilder) : stay(group, request, decisionBuilder);
    }

    /** Returns whether a streams group can be created with this id. */
    private boolean isVacant(String groupId) {
        ClassicGroup classic = classicGroups.get(groupId);
        return store.epochGroup(groupId) == null && (classic == null || classic.isIn(ClassicGroupState.EMPTY));
    }

    private String notFound(String groupId, String subject) {
        return classicGroups.containsKey(groupId) || store.epochGroup(groupId) != null
                ? "Group " + groupId + " does not use the streams protocol."
                : subject + groupId + " not found.";
    }

    private StreamsHeartbeatResponse stay(
            StreamsGroup group, StreamsHeartbeatRequest request, DecisionBuilder decisionBuilder) {
        String groupId = group.groupId();
        ClusterImage image = images.get();
        StreamsGroupSettings settings = StreamsGroupSettings.of(config, image.groupConfigs(groupId));
        TransientState state = states.get(groupId);
        if (state == null) {
            state = new TransientState(
                    groupId, decisionBuilder.nowMs() + settings.initialRebalanceDelayMs(), random, memory);
        }
        StreamsDraft draft = new StreamsDraft(group);
        if (store.group(groupId) != null) {
            draft.appendOther(GroupMetadataRecords.tombstone(groupId));
        }
        StreamsHeartbeat heartbeat =
                new StreamsHeartbeat(draft, request, state, settings, image, decisionBuilder.now());
        GroupError groupError = heartbeat.evaluate();
        groupError = groupError == null ? checkLimits(draft) : groupError;
        if (groupError != null) {
            return StreamsHeartbeatResponse.failed(groupError);
        }
        ClassicGroup classic = classicGroups.remove(groupId);
        if (classic != null) {
            classic.release();
        }
        states.put(groupId, state);
        draft.commitTo(decisionBuilder);
        StreamsHeartbeatResponse response = heartbeat.accept(timers.of(groupId), listener);
        timers.wakeUpBy(groupId, timers.of(groupId).nextDeadlineOf(request.memberId()));
        return response;
    }

    private @Nullable GroupError checkLimits(StreamsDraft draft) {
        if (draft.sizeBytes() > maxDecisionBytes) {
            return GroupError.TOO_LARGE;
        }
        long more = draft.group().sizeBytes() - draft.original().sizeBytes();
        return !memory.admit(draft.group().groupId(), more) ? GroupError.outOfMemory(memory.budget()) : null;
    }

    private StreamsHeartbeatResponse leave(
            StreamsGroup group, StreamsHeartbeatRequest request, DecisionBuilder decisionBuilder) {
        StreamsMember member = Objects.requireNonNull(group.member(request.memberId()));
        if (request.memberEpoch() == CurrentAssignment.LEAVE_GROUP_STATIC_MEMBER_EPOCH) {
            decisionBuilder.append(StreamsMembership.away(group, member));
        } else {
            StreamsDraft draft = new StreamsDraft(group);
            remove(draft, member, "leaves");
            draft.commitTo(decisionBuilder);
        }
        return StreamsHeartbeatResponse.left(request);
    }

    private void remove(StreamsDraft draft, StreamsMember member, String reason) {
        String groupId = draft.group().groupId();
        listener.onRebalanceStarted(groupId, draft.group().epoch(), "member " + member.memberId() + " " + reason);
        StreamsMembership.remove(draft, member.memberId());
        stateOf(groupId).remove(member);
        timers.of(groupId).remove(member.memberId());
        if (draft.group().isEmpty()) {
            states.remove(groupId);
            timers.remove(groupId);
        }
    }

    private TransientState stateOf(String groupId) {
        return Objects.requireNonNull(states.get(groupId), "Expected a group with members, but it has no state");
    }

    StreamsGroupDescription describe(String groupId) {
        StreamsGroup group = store.streamsGroup(groupId);
        return group == null
                ? StreamsGroupDescription.failed(ErrorCode.GROUP_ID_NOT_FOUND, notFound(groupId, "Group "), groupId)
                : StreamsGroupDescription.of(group, states.get(groupId), images.get());
    }

    // ---- timers

    long nextDeadlineMs() {
        return timers.nextDeadlineMs();
    }

    /** Handles the expired timers of up to {@code maxGroups} groups. */
    void onTime(int maxGroups, DecisionBuilder decisionBuilder) {
        timers.onTime(decisionBuilder.nowMs(), maxGroups, groupId -> removeExpired(groupId, decisionBuilder));
    }

    private void removeExpired(String groupId, DecisionBuilder decisionBuilder) {
        StreamsGroup group = Objects.requireNonNull(store.streamsGroup(groupId));
        StreamsDraft draft = new StreamsDraft(group);
        for (Expired expired : timers.of(groupId).expired(group, decisionBuilder.nowMs())) {
            listener.onMemberExpired(groupId, expired.memberId());
            remove(draft, Objects.requireNonNull(group.member(expired.memberId())), expired.reason());
        }
        draft.commitTo(decisionBuilder);
    }
}
