package io.splashdam.broker.coordinator.group;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.config.ShareGroupConfig;
import io.splashdam.broker.coordinator.DecisionBuilder;
import io.splashdam.broker.coordinator.GroupListener;
import io.splashdam.broker.coordinator.GroupMemory;
import io.splashdam.broker.coordinator.group.consumer.ConsumerTimers;
import io.splashdam.broker.coordinator.group.consumer.GroupError;
import io.splashdam.broker.coordinator.group.consumer.TimerQueue;
import io.splashdam.broker.coordinator.group.offset.GroupStore;
import io.splashdam.broker.coordinator.group.share.ShareDraft;
import io.splashdam.broker.coordinator.group.share.ShareGroup;
import io.splashdam.broker.coordinator.group.share.ShareGroupDescription;
import io.splashdam.broker.coordinator.group.share.ShareHeartbeat;
import io.splashdam.broker.coordinator.group.share.ShareHeartbeatRequest;
import io.splashdam.broker.coordinator.group.share.ShareHeartbeatResponse;
import io.splashdam.broker.coordinator.group.share.StateChange;
import io.splashdam.broker.coordinator.group.share.StateChanges;
import io.splashdam.broker.coordinator.share.SharePartitionKey;
import io.splashdam.broker.limit.KeyedLedger;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The share groups in one partition of {@code __consumer_offsets}. Finds the group for a request, evaluates the request on
 * a draft, and manages the timers and the changes of state that are in progress. A share group neither replaces a group of
 * another type, nor is it replaced by one.
 *
 * <p>Owned by its {@link GroupShard}.
 */
final class ShareGroups {
    /** The shortest heartbeat interval of a member that waits for partitions. */
    private static final int MIN_HEARTBEAT_INTERVAL_MS = 10;

    /** The time after a failed initialization until a heartbeat begins the next one. */
    static final int INITIALIZE_BACKOFF_MS = 500;

    /** Clients retry after this error, without searching for the coordinator. */
    private static final GroupError BUSY = new GroupError(
            ErrorCode.COORDINATOR_LOAD_IN_PROGRESS, "The offsets of the group are being changed. Try again.");

    private final ShareGroupConfig config;
    private final int maxDecisionBytes;
    private final GroupStore store;
    private final Predicate<String> isClassic;
    private final GroupListener listener;
    private final Supplier<ClusterImage> images;
    private final KeyedLedger memory;
    private final TimerQueue timers = new TimerQueue();
    private final Map<String, StateChange> inProgress = new HashMap<>();

    /** Like the timers, this map contains only groups that have members. */
    private final Map<String, Times> times = new HashMap<>();

    /** The monotonic times that control the waiting for new partitions. */
    private static final class Times {
        long newTopicsAtMs;
        long initializeNotBeforeMs = Long.MIN_VALUE;

        Times(long nowMs) {
            newTopicsAtMs = nowMs;
        }
    }

    /**
     * Holds the response to a heartbeat.
     *
     * @param change the initialization that the caller must carry out and pass to {@link #complete}, or null
     */
    record Answer(ShareHeartbeatResponse response, @Nullable StateChange change) {}

    /**
     * Holds the result of {@link #begin}.
     *
     * @param change the change that the caller must carry out and pass to {@link #complete}; null if there is an error
     */
    record Begun(
            ErrorCode error,
            @Nullable String message,
            @Nullable StateChange change) {
        static Begun refused(GroupError groupError) {
            return new Begun(groupError.error(), groupError.message(), null);
        }
    }

    ShareGroups(
            ShareGroupConfig config,
            int maxDecisionBytes,
            GroupStore store,
            Predicate<String> isClassic,
            GroupListener listener,
            Supplier<ClusterImage> images,
            KeyedLedger memory) {
        this.config = config;
        this.maxDecisionBytes = maxDecisionBytes;
        this.store = store;
        this.isClassic = isClassic;
        this.listener = listener;
        this.images = images;
        this.memory = memory;
    }

    /** Starts the timers after a load. Each member gets a full session timeout to send its next heartbeat. */
    void onLoaded(DecisionBuilder decisionBuilder) {
        for (ShareGroup group : store.shareGroups()) {
            group.members()
                    .forEach(member -> renewSession(group.groupId(), member.memberId(), decisionBuilder.nowMs()));
        }
        forgetDeletedTopics(decisionBuilder);
    }

    void forgetDeletedTopics(DecisionBuilder decisionBuilder) {
        for (ShareGroup group : store.shareGroups()) {
            ShareDraft draft = new ShareDraft(group);
            draft.forgetDeletedTopics(images.get());
            draft.commitTo(decisionBuilder);
        }
    }

    // ---- members

    Answer heartbeat(ShareHeartbeatRequest request, DecisionBuilder decisionBuilder) {
        ShareGroup group = find(request.groupId(), request.isJoining());
        if (group == null) {
            return refused(notFound(request.groupId()));
        }
        StateChange change = inProgress.get(request.groupId());
        if (request.isJoining() && change != null && change.kind() != StateChange.Kind.INITIALIZE) {
            return refused(BUSY);
        }
        GroupError groupError = ShareHeartbeat.check(group, request, config.maxSize());
        if (groupError != null) {
            return refused(groupError);
        }
        ShareDraft draft = new ShareDraft(group);
        if (!request.isLeaving()) {
            return stay(draft, request, decisionBuilder);
        }
        remove(draft, request.memberId(), "leaves");
        draft.commitTo(decisionBuilder);
        return new Answer(ShareHeartbeatResponse.left(request), null);
    }

    private static Answer refused(GroupError groupError) {
        return new Answer(ShareHeartbeatResponse.failed(groupError.error(), groupError.message()), null);
    }

    private Answer stay(ShareDraft draft, ShareHeartbeatRequest request, DecisionBuilder decisionBuilder) {
        String groupId = request.groupId();
        long nowMs = decisionBuilder.nowMs();
        ClusterImage image = images.get();
        Map<String, String> own = image.groupConfigs(groupId);
        Times groupTimes = times.getOrDefault(groupId, new Times(nowMs));
        ShareHeartbeat heartbeat = new ShareHeartbeat(draft, request, image);
        StateChange change = heartbeat.evaluate(
                !inProgress.containsKey(groupId) && nowMs >= groupTimes.initializeNotBeforeMs,
                config.assignmentIntervalMs().effective(own),
                decisionBuilder.now().wallMs());
        GroupError groupError = commit(draft, change, decisionBuilder);
        if (groupError != null) {
            return refused(groupError);
        }
        times.put(groupId, groupTimes);
        renewSession(groupId, request.memberId(), nowMs);
        report(draft, request);
        if (heartbeat.hasNewTopics()) {
            groupTimes.newTopicsAtMs = nowMs;
        }
        int intervalMs = config.heartbeatIntervalMs().effective(own);
        if (heartbeat.isWaitingForPartitions()) {
            // The interval is a quarter of the time waited so far, so that a long wait causes few heartbeats.
            intervalMs = (int)
                    Math.min(intervalMs, Math.max(MIN_HEARTBEAT_INTERVAL_MS, (nowMs - groupTimes.newTopicsAtMs) / 4));
        }
        return new Answer(heartbeat.response(intervalMs), change);
    }

    private void report(ShareDraft draft, ShareHeartbeatRequest request) {
        ShareGroup before = draft.original();
        ShareGroup after = draft.group();
        if (after.epoch() > before.epoch()) {
            String reason =
                    request.isJoining() ? "member " + request.memberId() + " joins" : "its partitions have changed";
            listener.onRebalanceStarted(after.groupId(), before.epoch(), reason);
        }
        if (after.assignmentEpoch() > before.assignmentEpoch()) {
            listener.onGeneration(
                    after.groupId(), after.assignmentEpoch(), after.members().size());
        }
    }

    private void renewSession(String groupId, String memberId, long nowMs) {
        long deadlineMs =
                nowMs + config.sessionTimeoutMs().effective(images.get().groupConfigs(groupId));
        timers.of(groupId).setSessionDeadline(memberId, deadlineMs);
        timers.wakeUpBy(groupId, deadlineMs);
    }

    private void remove(ShareDraft draft, String memberId, String reason) {
        String groupId = draft.group().groupId();
        listener.onRebalanceStarted(groupId, draft.group().epoch(), "member " + memberId + " " + reason);
        draft.remove(memberId, images.get());
        timers.of(groupId).remove(memberId);
        if (draft.group().isEmpty()) {
            times.remove(groupId);
            timers.remove(groupId);
        }
    }

    // ---- changes of state

    /**
     * Begins a change that requires an empty group.
     *
     * @param mayCreate whether the group is created if it does not exist
     */
    Begun begin(
            String groupId,
            boolean mayCreate,
            BiFunction<ShareDraft, ClusterImage, StateChange> begin,
            DecisionBuilder decisionBuilder) {
        ShareGroup group = find(groupId, mayCreate);
        if (group == null) {
            return Begun.refused(notFound(groupId));
        }
        if (!group.isEmpty()) {
            return new Begun(ErrorCode.NON_EMPTY_GROUP, "Group " + groupId + " has members. Stop them first.", null);
        }
        if (inProgress.containsKey(groupId)) {
            return Begun.refused(BUSY);
        }
        ShareDraft draft = new ShareDraft(group);
        StateChange change = begin.apply(draft, images.get());
        GroupError groupError = commit(draft, change, decisionBuilder);
        return groupError == null ? new Begun(ErrorCode.NONE, null, change) : Begun.refused(groupError);
    }

    /**
     * Records the result of a change. Returns an error if an earlier instance of the shard has begun it.
     *
     * @param failed the partitions for which the share coordinator has not confirmed the change
     */
    @SuppressWarnings("ReferenceEquality")
    ErrorCode complete(StateChange change, Set<SharePartitionKey> failed, DecisionBuilder decisionBuilder) {
        String groupId = change.groupId();
        if (inProgress.get(groupId) != change) {
            return ErrorCode.NOT_COORDINATOR;
        }
        inProgress.remove(groupId);
        ShareDraft draft = new ShareDraft(Objects.requireNonNull(store.shareGroup(groupId)));
        StateChanges.complete(draft, change, failed, images.get());
        draft.commitTo(decisionBuilder);
        Times groupTimes = times.get(groupId);
        if (groupTimes != null && !failed.isEmpty()) {
            groupTimes.initializeNotBeforeMs = decisionBuilder.nowMs() + INITIALIZE_BACKOFF_MS;
        }
        return ErrorCode.NONE;
    }

    /** Appends the records of a draft and notes its change, unless they exceed a limit. */
    private @Nullable GroupError commit(
            ShareDraft draft, @Nullable StateChange change, DecisionBuilder decisionBuilder) {
        String groupId = draft.group().groupId();
        if (draft.sizeBytes() > maxDecisionBytes) {
            return GroupError.TOO_LARGE;
        }
        long before = store.shareGroup(groupId) == null
                ? -GroupMemory.ELEMENT_BYTES
                : draft.original().sizeBytes();
        if (!memory.admit(groupId, draft.group().sizeBytes() - before)) {
            return GroupError.outOfMemory(memory.budget());
        }
        draft.commitTo(decisionBuilder);
        if (change != null) {
            inProgress.put(groupId, change);
        }
        return null;
    }

    // ---- lookup

    ShareGroupDescription describe(String groupId) {
        ShareGroup group = store.shareGroup(groupId);
        return group == null
                ? ShareGroupDescription.failed(
                        ErrorCode.GROUP_ID_NOT_FOUND, notFound(groupId).message(), groupId)
                : ShareGroupDescription.of(group);
    }

    private @Nullable ShareGroup find(String groupId, boolean mayCreate) {
        return mayCreate && !isTaken(groupId) ? new ShareGroup(groupId) : store.shareGroup(groupId);
    }

    private boolean isTaken(String groupId) {
        return store.contains(groupId) || isClassic.test(groupId);
    }

    private GroupError notFound(String groupId) {
        return new GroupError(
                ErrorCode.GROUP_ID_NOT_FOUND,
                isTaken(groupId)
                        ? "Group " + groupId + " is not a share group. Use another group.id, or delete the group."
                        : "Share group " + groupId + " not found.");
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
        ShareGroup group = Objects.requireNonNull(store.shareGroup(groupId));
        ShareDraft draft = new ShareDraft(group);
        for (ConsumerTimers.Expired expired : timers.of(groupId).expired(group, decisionBuilder.nowMs())) {
            listener.onMemberExpired(groupId, expired.memberId());
            remove(draft, expired.memberId(), expired.reason());
        }
        draft.commitTo(decisionBuilder);
    }
}
