package io.splashdam.broker.coordinator.group.streams;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.config.StreamsGroupSettings;
import io.splashdam.broker.coordinator.ClockReading;
import io.splashdam.broker.coordinator.GroupListener;
import io.splashdam.broker.coordinator.group.consumer.ConsumerTimers;
import io.splashdam.broker.coordinator.group.consumer.GroupError;
import io.splashdam.broker.coordinator.group.streams.StickyTaskAssignor.MemberSpec;
import io.splashdam.broker.coordinator.group.streams.StreamsStatus.Code;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Handles one StreamsGroupHeartbeat request of a member that joins or stays, after {@link StreamsMembership#check}.
 *
 * <pre>
 *  member, topology, topics, settings ─► group epoch ─► target assignment ─► reconciliation of this member
 * </pre>
 *
 * <p>{@link #evaluate} changes only the draft, which can be discarded. {@link #accept} completes the request.
 */
public final class StreamsHeartbeat {
    private final StreamsDraft draft;
    private final StreamsHeartbeatRequest request;
    private final TransientState state;
    private final StreamsGroupSettings settings;
    private final ClusterImage image;
    private final ClockReading now;
    private final String groupId;
    private final @Nullable StreamsMember replaced;
    private final StreamsMember before;
    private final MemberMetadata metadata;
    private final GroupTopology topology;
    private final List<StreamsStatus> statuses = new ArrayList<>();
    private @Nullable String rebalanceReason;

    /** Prepares the evaluation of a request on an unchanged draft. The group or the request must have a topology. */
    public StreamsHeartbeat(
            StreamsDraft draft,
            StreamsHeartbeatRequest request,
            TransientState state,
            StreamsGroupSettings settings,
            ClusterImage image,
            ClockReading now) {
        this.draft = draft;
        this.request = request;
        this.state = state;
        this.settings = settings;
        this.image = image;
        this.now = now;
        this.groupId = request.groupId();
        StreamsGroup group = draft.group();
        this.replaced = request.isJoining() ? group.staticMember(request.instanceId()) : null;
        StreamsMember known = replaced == null ? group.member(request.memberId()) : replaced;
        this.before = known == null ? StreamsMember.joining(request.memberId()) : known;
        this.metadata = before.metadata().updatedBy(request);
        this.topology = chooseTopology(group, request.topology());
    }

    /** Unlike in Kafka 4.4, the first member of an empty group may bring another topology, so offsets need not be deleted. */
    private static GroupTopology chooseTopology(StreamsGroup group, @Nullable GroupTopology offered) {
        GroupTopology stored = group.topology();
        if (stored == null) {
            return Objects.requireNonNull(offered, "Expected a topology, but the group and the request have none");
        }
        return offered != null && group.isEmpty() && offered.epoch() >= stored.epoch() ? offered : stored;
    }

    /** Appends the changes to the draft. Returns null if the request is valid. */
    public @Nullable GroupError evaluate() {
        GroupTopology offered = request.topology();
        if (offered != null && offered.epoch() >= topology.epoch() && !offered.isSameAs(topology)) {
            return StreamsRequestCheck.invalid(
                    "The topology differs from that of the running group. Stop all instances before you start the changed application.");
        }
        ConfiguredTopology configured = state.configured(topology, image);
        GroupError groupError = configured.check(request.owned());
        if (groupError != null) {
            return groupError;
        }
        updateMember();
        groupError = configured.checkSize(draft.group().members().size());
        if (groupError != null) {
            return groupError;
        }
        if (offered != null && !topology.equals(draft.group().topology())) {
            draft.append(StreamsGroupRecords.topology(groupId, topology));
        }
        if (metadata.topologyEpoch() < topology.epoch()) {
            status(
                    Code.STALE_TOPOLOGY,
                    "The member runs topology epoch " + metadata.topologyEpoch() + ", but the group has reached "
                            + topology.epoch() + ". Update this instance.");
        }
        updateEpoch(configured);
        updateTargets(configured);
        return reconcile();
    }

    private boolean hasNewMetadata() {
        return !metadata.equals(before.metadata());
    }

    private void updateMember() {
        if (replaced != null) {
            StreamsMembership.replace(draft, replaced, request.memberId());
        }
        if (hasNewMetadata()) {
            draft.append(StreamsGroupRecords.member(groupId, request.memberId(), metadata));
            if (request.instanceId() == null || !metadata.isAssignedLike(before.metadata())) {
                rebalanceReason =
                        "member " + request.memberId() + (request.isJoining() ? " joins" : " has changed its metadata");
            }
        }
    }

    private void updateEpoch(ConfiguredTopology configured) {
        GroupMetadata stored = draft.group().metadata();
        GroupMetadata actual = stored.with(configured, settings);
        if (rebalanceReason == null && !actual.equals(stored)) {
            rebalanceReason = "topics or settings have changed";
        }
        if (rebalanceReason != null) {
            draft.append(StreamsGroupRecords.group(groupId, actual.withNextEpoch()));
        }
    }

    private void updateTargets(ConfiguredTopology configured) {
        StreamsGroup group = draft.group();
        if (state.isInInitialDelay(now)) {
            status(
                    Code.ASSIGNMENT_DELAYED,
                    "Tasks are assigned after the initial wait of group.streams.initial.rebalance.delay.ms.");
        } else if (group.assignmentEpoch() < group.epoch()) {
            long lastMs = group.assignmentTimestampMs();
            if (lastMs > 0 && now.isWithin(lastMs, settings.assignmentIntervalMs())) {
                status(
                        Code.ASSIGNMENT_DELAYED,
                        "Tasks are assigned again when group.streams.assignment.interval.ms has passed.");
            } else {
                assign(group, configured);
            }
        }
    }

    private void assign(StreamsGroup group, ConfiguredTopology configured) {
        Map<String, Tasks> targets = StickyTaskAssignor.assign(
                group.members().stream().map(this::spec).toList(),
                configured.tasks(subtopology -> true),
                configured.tasks(subtopology -> !subtopology.changelogs().isEmpty()),
                settings.standbyReplicas(),
                settings.rackAwareTags());
        targets.forEach((memberId, target) -> {
            if (!target.equals(group.targets().get(memberId))) {
                draft.append(StreamsGroupRecords.targetMember(groupId, memberId, target));
            }
        });
        draft.append(StreamsGroupRecords.target(groupId, group.epoch(), now.wallMs()));
    }

    private MemberSpec spec(StreamsMember member) {
        TaskOffsets offsets = state.offsets(member.memberId());
        return new MemberSpec(
                member.memberId(),
                member.metadata().processId(),
                member.metadata().clientTags(),
                member.current().assigned(),
                (member.memberId().equals(request.memberId()) ? offsets.updatedBy(request) : offsets).offsets());
    }

    private @Nullable GroupError reconcile() {
        StreamsMember member = member();
        CurrentTasks next = TaskReconciliation.step(draft.group(), member, request.owned());
        if (next == null) {
            return StreamsMembership.fenced("The state of member " + member.memberId() + " is unknown.");
        }
        if (!next.equals(member.current())) {
            draft.append(StreamsGroupRecords.current(groupId, member.memberId(), next));
        }
        return null;
    }

    private StreamsMember member() {
        return Objects.requireNonNull(draft.group().member(request.memberId()));
    }

    /** Updates the state that is not in the log, and returns the response. Called if the draft will be written. */
    public StreamsHeartbeatResponse accept(ConsumerTimers timers, GroupListener listener) {
        StreamsMember member = member();
        Tasks tasks = member.current().assigned();
        boolean hasOtherTasks = !tasks.equals(before.current().assigned());
        if (replaced != null) {
            state.remove(replaced);
            timers.remove(replaced.memberId());
        }
        startTimers(member, timers, settings, now);
        state.updateOffsets(request);
        state.endShutdownIfStopped(draft.original());
        state.noteShutdown(request);
        if (!Objects.equals(metadata.endpoint(), before.metadata().endpoint())
                || hasOtherTasks && metadata.endpoint() != null) {
            state.onEndpointsChanged();
        }
        report(listener);
        ConfiguredTopology configured = state.configured(topology, image);
        addGroupStatuses(configured);
        // A member that has missed a response may not know its tasks.
        boolean needsTasks =
                request.isJoining() || hasOtherTasks || request.memberEpoch() != before.epoch() || ownsOtherThan(tasks);
        return new StreamsHeartbeatResponse(
                ErrorCode.NONE,
                null,
                member.memberId(),
                member.epoch(),
                settings.heartbeatIntervalMs(),
                List.copyOf(statuses),
                needsTasks ? tasks : null,
                state.endpointEpoch(),
                request.endpointEpoch() == state.endpointEpoch()
                        ? null
                        : state.endpoints(draft.group(), topology, image),
                configured.missingTopics());
    }

    private boolean ownsOtherThan(Tasks tasks) {
        Tasks owned = request.owned();
        return owned != null && !owned.equals(tasks);
    }

    /** Renews the session of a member, and starts its rebalance timeout if it has to revoke tasks. */
    public static void startTimers(
            StreamsMember member, ConsumerTimers timers, StreamsGroupSettings settings, ClockReading now) {
        timers.setSessionDeadline(member.memberId(), now.nowMs() + settings.sessionTimeoutMs());
        timers.updateRebalanceDeadline(
                member.memberId(),
                member.epoch(),
                member.current().state(),
                now.nowMs() + member.metadata().rebalanceTimeoutMs());
    }

    private void report(GroupListener listener) {
        StreamsGroup group = draft.group();
        if (rebalanceReason != null) {
            listener.onRebalanceStarted(groupId, draft.original().epoch(), rebalanceReason);
        }
        if (group.assignmentEpoch() != draft.original().assignmentEpoch()) {
            listener.onGeneration(
                    groupId, group.assignmentEpoch(), group.members().size());
        }
    }

    private void addGroupStatuses(ConfiguredTopology configured) {
        if (configured.status() != null) {
            statuses.add(configured.status());
        }
        if (state.shutdownRequestedBy() != null) {
            status(
                    Code.SHUTDOWN_APPLICATION,
                    "Member " + state.shutdownRequestedBy()
                            + " has asked all instances to stop. Its log has the reason.");
        }
        List<String> missing = settings.rackAwareTags().stream()
                .filter(tag -> !metadata.clientTags().containsKey(tag))
                .toList();
        if (!missing.isEmpty()) {
            status(
                    Code.MISSING_CLIENT_TAGS,
                    "The member lacks the tags " + missing
                            + ", by which standby tasks are placed. Set client.tag.NAME for each.");
        }
    }

    private void status(Code code, String detail) {
        statuses.add(new StreamsStatus(code, detail));
    }
}
