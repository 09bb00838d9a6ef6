package io.splashdam.broker.coordinator.group;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.config.GroupConfig;
import io.splashdam.broker.coordinator.ClockReading;
import io.splashdam.broker.coordinator.CoordinatorRecord;
import io.splashdam.broker.coordinator.CoordinatorShard;
import io.splashdam.broker.coordinator.Decision;
import io.splashdam.broker.coordinator.DecisionBuilder;
import io.splashdam.broker.coordinator.GroupListener;
import io.splashdam.broker.coordinator.GroupMemory;
import io.splashdam.broker.coordinator.PendingRequest;
import io.splashdam.broker.coordinator.SchemaReader;
import io.splashdam.broker.coordinator.TransactionWrite;
import io.splashdam.broker.coordinator.group.classic.ClassicGroup;
import io.splashdam.broker.coordinator.group.classic.ClassicGroupState;
import io.splashdam.broker.coordinator.group.classic.ClassicRebalance;
import io.splashdam.broker.coordinator.group.classic.ConsumerSubscription;
import io.splashdam.broker.coordinator.group.classic.HeartbeatRequest;
import io.splashdam.broker.coordinator.group.classic.JoinRequest;
import io.splashdam.broker.coordinator.group.classic.JoinResponse;
import io.splashdam.broker.coordinator.group.classic.LeaveRequest;
import io.splashdam.broker.coordinator.group.classic.LeaveResponse;
import io.splashdam.broker.coordinator.group.classic.SyncRequest;
import io.splashdam.broker.coordinator.group.classic.SyncResponse;
import io.splashdam.broker.coordinator.group.consumer.ConsumerGroup;
import io.splashdam.broker.coordinator.group.consumer.ConsumerHeartbeatRequest;
import io.splashdam.broker.coordinator.group.consumer.ConsumerHeartbeatResponse;
import io.splashdam.broker.coordinator.group.consumer.EpochGroup;
import io.splashdam.broker.coordinator.group.offset.CommitRequest;
import io.splashdam.broker.coordinator.group.offset.CommitResponse;
import io.splashdam.broker.coordinator.group.offset.DeleteOffsetsResponse;
import io.splashdam.broker.coordinator.group.offset.DeletedTopics;
import io.splashdam.broker.coordinator.group.offset.FetchOffsetsRequest;
import io.splashdam.broker.coordinator.group.offset.FetchOffsetsRequest.OffsetKey;
import io.splashdam.broker.coordinator.group.offset.FetchOffsetsResponse;
import io.splashdam.broker.coordinator.group.offset.GroupStore;
import io.splashdam.broker.coordinator.group.offset.OffsetCommitRecords;
import io.splashdam.broker.coordinator.group.offset.OffsetCommitter;
import io.splashdam.broker.coordinator.group.offset.OffsetExpiry;
import io.splashdam.broker.coordinator.group.offset.OffsetReader;
import io.splashdam.broker.coordinator.group.streams.StreamsGroupDescription;
import io.splashdam.broker.coordinator.group.streams.StreamsHeartbeatRequest;
import io.splashdam.broker.coordinator.group.streams.StreamsHeartbeatResponse;
import io.splashdam.broker.limit.KeyedLedger;
import io.splashdam.broker.limit.Owner;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Holds the groups of one partition of {@code __consumer_offsets}. Passes each request to the class that handles the
 * protocol of its group.
 *
 * <p>It has no clock or thread, and no file except that of its {@link IdleGroups}. Owned by the thread that drives the runtime.
 */
public final class GroupShard implements CoordinatorShard {
    /** The maximum number of groups that one timer call handles, so that requests are not delayed. */
    private static final int MAX_GROUPS_PER_STEP = 256;

    private final GroupMemory memory;
    private final GroupStore store;
    private final Supplier<ClusterImage> images;
    private final OffsetCommitter offsetCommitter;
    private final OffsetExpiry expiry;
    private final ClassicGroups classics;
    private final ConsumerGroups consumers;
    private final StreamsGroups streams;
    private final ShareGroups shares;
    private final GroupSwap swap;
    private final IdleGroups idle;
    private boolean isLoaded;

    /**
     * Creates an empty shard.
     *
     * @param maxDecisionBytes the maximum size of the records of one decision, which must fit into one batch
     * @param images returns the current cluster metadata
     * @param memory counts the memory that the groups of this shard need
     */
    GroupShard(
            GroupConfig config,
            int maxDecisionBytes,
            RandomGenerator random,
            GroupListener listener,
            Supplier<ClusterImage> images,
            GroupMemory memory,
            GroupSwap swap) {
        this.memory = memory;
        this.images = images;
        this.store = new GroupStore(memory);
        ClassicRebalance classicRebalance = new ClassicRebalance(config, listener);
        this.classics = new ClassicGroups(config, maxDecisionBytes, store, classicRebalance, random, memory.members());
        Map<String, ClassicGroup> groups = classics.byId();
        this.offsetCommitter = new OffsetCommitter(config, maxDecisionBytes, classicRebalance, store, memory.offsets());
        this.expiry = new OffsetExpiry(config, listener, groups, store);
        this.consumers = new ConsumerGroups(
                config, maxDecisionBytes, store, groups, classicRebalance, random, listener, images, memory.members());
        this.streams = new StreamsGroups(
                config.streams(), maxDecisionBytes, store, groups, random, listener, images, memory.members());
        this.shares = new ShareGroups(
                config.share(), maxDecisionBytes, store, groups::containsKey, listener, images, memory.members());
        this.swap = swap;
        this.idle = new IdleGroups(store, memory, classics, consumers, expiry, images, swap);
        swap.add(idle);
    }

    // ---- the log

    @Override
    public void replay(CoordinatorRecord record, ClockReading now) {
        if (!isLoaded) {
            idle.prepareLoaded(record, now);
        }
        String groupId = store.replay(record, now);
        if (groupId == null) {
            return;
        }
        restoreOwner(groupId, record);
        if (store.epochGroup(groupId) == null && store.contains(groupId)) {
            classics.getOrCreate(groupId);
        } else {
            classics.removeIfUnused(groupId);
        }
    }

    @Override
    public void replayPending(CoordinatorRecord record, long producerId, short epoch, ClockReading now) {
        if (!isLoaded) {
            idle.prepareLoaded(record, now);
        }
        String groupId = store.replayPending(record, producerId, epoch, now);
        if (groupId == null) {
            return;
        }
        restoreOwner(groupId, record);
        if (store.epochGroup(groupId) == null) {
            classics.getOrCreate(groupId);
        }
    }

    private void restoreOwner(String groupId, CoordinatorRecord record) {
        if (!isLoaded) {
            ledgerOf(new SchemaReader(record.key()).int16()).claim(groupId, record.owner());
        }
    }

    @Override
    public Owner ownerOf(CoordinatorRecord record) {
        // The keys of all types begin with the group id.
        SchemaReader key = new SchemaReader(record.key());
        return ledgerOf(key.int16()).ownerOf(key.string());
    }

    private KeyedLedger ledgerOf(short keyVersion) {
        return keyVersion <= OffsetCommitRecords.KEY_VERSION ? memory.offsets() : memory.members();
    }

    @Override
    public void replayEndMarker(long producerId, short epoch, boolean isCommit, ClockReading now) {
        store.replayEnd(producerId, isCommit).forEach(classics::removeIfUnused);
    }

    @Override
    public void onUnloaded() {
        memory.members().close();
        memory.offsets().close();
        swap.remove(idle);
        idle.swapped().close();
    }

    @Override
    public Decision onLoaded(ClockReading now) {
        DecisionBuilder decisionBuilder = new DecisionBuilder(now);
        isLoaded = true;
        classics.onLoaded(decisionBuilder);
        consumers.onLoaded(now);
        streams.onLoaded(now);
        shares.onLoaded(decisionBuilder);
        expiry.start(now);
        ClusterImage image = images.get();
        for (String groupId : store.groupsWithOffsets()) {
            DeletedTopics.deleteMissedOffsets(groupId, store, image, decisionBuilder);
        }
        return decisionBuilder.decision();
    }

    // ---- members

    Decision consumerHeartbeat(
            ConsumerHeartbeatRequest request,
            PendingRequest<ConsumerHeartbeatResponse> pendingRequest,
            ClockReading now) {
        DecisionBuilder decisionBuilder = new DecisionBuilder(now);
        decisionBuilder.respond(pendingRequest, consumers.heartbeat(request, decisionBuilder));
        return decisionBuilder.decision();
    }

    Decision streamsHeartbeat(
            StreamsHeartbeatRequest request,
            PendingRequest<StreamsHeartbeatResponse> pendingRequest,
            ClockReading now) {
        DecisionBuilder decisionBuilder = new DecisionBuilder(now);
        decisionBuilder.respond(pendingRequest, streams.heartbeat(request, decisionBuilder));
        return decisionBuilder.decision();
    }

    Decision join(JoinRequest request, PendingRequest<JoinResponse> pendingRequest, ClockReading now) {
        EpochGroup other = store.epochGroup(request.groupId());
        ClassicGroup group = other == null ? classics.get(request.groupId()) : null;
        ErrorCode error = classics.check(request);
        boolean isTaken = other != null && !(other.isEmpty() && other.commitsOffsets());
        if (error.isNone() && isTaken) {
            if (!(other instanceof ConsumerGroup consumerGroup)) {
                return Decision.respond(pendingRequest, JoinResponse.failed(ErrorCode.INCONSISTENT_GROUP_PROTOCOL, ""));
            }
            DecisionBuilder decisionBuilder = new DecisionBuilder(now);
            decisionBuilder.respond(pendingRequest, consumers.join(consumerGroup, request, decisionBuilder));
            return decisionBuilder.decision();
        }
        if (error.isNone() && group == null && !request.memberId().isEmpty()) {
            error = ErrorCode.UNKNOWN_MEMBER_ID;
        }
        if (!error.isNone()) {
            return Decision.respond(pendingRequest, JoinResponse.failed(error, request.memberId()));
        }
        DecisionBuilder decisionBuilder = new DecisionBuilder(now);
        if (other != null) {
            other.tombstones().forEach(decisionBuilder::append);
        }
        return classics.join(request, pendingRequest, decisionBuilder);
    }

    Decision sync(SyncRequest request, PendingRequest<SyncResponse> pendingRequest, ClockReading now) {
        ConsumerGroup other = store.consumerGroup(request.groupId());
        if (other != null) {
            return Decision.respond(pendingRequest, consumers.sync(other, request, new DecisionBuilder(now)));
        }
        return classics.sync(request, pendingRequest, now);
    }

    Decision heartbeat(HeartbeatRequest request, PendingRequest<ErrorCode> pendingRequest, ClockReading now) {
        ConsumerGroup other = store.consumerGroup(request.groupId());
        if (other != null) {
            return Decision.respond(pendingRequest, consumers.heartbeat(other, request, new DecisionBuilder(now)));
        }
        return classics.heartbeat(request, pendingRequest, now);
    }

    Decision leave(LeaveRequest request, PendingRequest<LeaveResponse> pendingRequest, ClockReading now) {
        ConsumerGroup other = store.consumerGroup(request.groupId());
        if (other != null) {
            DecisionBuilder decisionBuilder = new DecisionBuilder(now);
            decisionBuilder.respond(pendingRequest, consumers.leave(other, request, decisionBuilder));
            return decisionBuilder.decision();
        }
        return classics.leave(request, pendingRequest, now);
    }

    // ---- offsets

    Decision commit(CommitRequest request, PendingRequest<CommitResponse> pendingRequest, ClockReading now) {
        EpochGroup other = store.epochGroup(request.groupId());
        ClassicGroup group = other == null ? classics.get(request.groupId()) : null;
        DecisionBuilder decisionBuilder = new DecisionBuilder(now);
        decisionBuilder.respond(
                pendingRequest,
                other == null
                        ? offsetCommitter.commit(group, request, decisionBuilder)
                        : offsetCommitter.commit(other, request, decisionBuilder));
        classics.watchSession(group, request.memberId());
        return decisionBuilder.decision();
    }

    /**
     * Commits offsets within a transaction. The transaction coordinator has already accepted the request. The offsets
     * take effect when the transaction commits.
     */
    Decision commitInTransaction(
            CommitRequest request,
            TransactionWrite transaction,
            PendingRequest<CommitResponse> pendingRequest,
            ClockReading now) {
        EpochGroup other = store.epochGroup(request.groupId());
        ClassicGroup group = other == null ? classics.get(request.groupId()) : null;
        DecisionBuilder decisionBuilder = new DecisionBuilder(now);
        decisionBuilder.respond(
                pendingRequest, offsetCommitter.commitInTransaction(group, other, request, decisionBuilder));
        classics.watchSession(group, request.memberId());
        return decisionBuilder.recordCount() == 0 ? decisionBuilder.decision() : decisionBuilder.decision(transaction);
    }

    /**
     * Ends a transaction and its pending offsets. A single node writes nothing if the producer has none. In a cluster,
     * only the commit of the marker proves that no newer coordinator has accepted offsets.
     */
    Decision endTransaction(
            TransactionWrite.EndMarker endMarker, PendingRequest<ErrorCode> pendingRequest, ClockReading now) {
        short open = store.pendingEpoch(endMarker.producerId());
        if (open < 0 && !images.get().isCluster()) {
            return Decision.respond(pendingRequest, ErrorCode.NONE);
        }
        if (endMarker.epoch() < open || endMarker.isVersion2() && endMarker.epoch() == open) {
            // The log would reject the marker with the same error.
            return Decision.respond(pendingRequest, ErrorCode.INVALID_PRODUCER_EPOCH);
        }
        DecisionBuilder decisionBuilder = new DecisionBuilder(now);
        decisionBuilder.respond(pendingRequest, ErrorCode.NONE);
        return decisionBuilder.decision(endMarker);
    }

    Decision fetch(FetchOffsetsRequest request, PendingRequest<FetchOffsetsResponse> pendingRequest) {
        return Decision.respond(pendingRequest, OffsetReader.fetch(store, request));
    }

    Decision deleteOffsets(
            String groupId,
            List<OffsetKey> partitions,
            PendingRequest<DeleteOffsetsResponse> pendingRequest,
            ClockReading now) {
        EpochGroup other = store.epochGroup(groupId);
        ClassicGroup group = other == null ? classics.get(groupId) : null;
        if (group == null && (other == null || !other.commitsOffsets())) {
            return Decision.respond(pendingRequest, new DeleteOffsetsResponse(ErrorCode.GROUP_ID_NOT_FOUND, List.of()));
        }
        if (group != null && group.size() > 0 && !group.isConsumerGroup()) {
            return Decision.respond(pendingRequest, new DeleteOffsetsResponse(ErrorCode.NON_EMPTY_GROUP, List.of()));
        }
        DecisionBuilder decisionBuilder = new DecisionBuilder(now);
        List<ErrorCode> errors = new ArrayList<>(partitions.size());
        Predicate<String> isSubscribed =
                other != null ? other::isSubscribedTo : ConsumerSubscription.topicsOf(Objects.requireNonNull(group));
        Map<String, Boolean> known = new HashMap<>();
        for (OffsetKey each : partitions) {
            boolean isRead = known.computeIfAbsent(each.topic(), isSubscribed::test);
            errors.add(isRead ? ErrorCode.GROUP_SUBSCRIBED_TO_TOPIC : ErrorCode.NONE);
            if (!isRead && store.offset(groupId, each.topic(), each.partition()) != null) {
                decisionBuilder.append(OffsetCommitRecords.tombstone(groupId, each.topic(), each.partition()));
            }
        }
        decisionBuilder.respond(pendingRequest, new DeleteOffsetsResponse(ErrorCode.NONE, errors));
        return decisionBuilder.decision();
    }

    /** Deletes the offsets of a deleted topic in all groups. A swapped group loses them when it is swapped in. */
    Decision topicDeleted(String topic, PendingRequest<ErrorCode> pendingRequest, ClockReading now) {
        DecisionBuilder decisionBuilder = new DecisionBuilder(now);
        DeletedTopics.deleteOffsets(topic, store, images.get(), decisionBuilder);
        shares.forgetDeletedTopics(decisionBuilder);
        decisionBuilder.respond(pendingRequest, ErrorCode.NONE);
        return decisionBuilder.decision();
    }

    // ---- administration

    /** Deletes a group, unless it is a share group. */
    Decision delete(String groupId, PendingRequest<ErrorCode> pendingRequest, ClockReading now) {
        EpochGroup other = store.epochGroup(groupId);
        ClassicGroup group = other == null ? classics.get(groupId) : null;
        if (group == null && (other == null || !other.commitsOffsets())) {
            return Decision.respond(pendingRequest, ErrorCode.GROUP_ID_NOT_FOUND);
        }
        if (other != null && !other.isEmpty() || group != null && !group.isIn(ClassicGroupState.EMPTY)) {
            return Decision.respond(pendingRequest, ErrorCode.NON_EMPTY_GROUP);
        }
        DecisionBuilder decisionBuilder = new DecisionBuilder(now);
        expiry.delete(groupId, decisionBuilder);
        decisionBuilder.respond(pendingRequest, ErrorCode.NONE);
        return decisionBuilder.decision();
    }

    Decision describe(String groupId, PendingRequest<GroupDescription> pendingRequest) {
        return Decision.respond(
                pendingRequest,
                store.epochGroup(groupId) == null
                        ? GroupDescriber.describe(classics.get(groupId), groupId)
                        : GroupDescriber.notClassic(groupId));
    }

    Decision describeConsumers(
            String groupId, String defaultAssignor, PendingRequest<ConsumerGroupDescription> pendingRequest) {
        return Decision.respond(
                pendingRequest,
                GroupDescriber.describe(store.consumerGroup(groupId), groupId, exists(groupId), defaultAssignor));
    }

    Decision describeStreams(String groupId, PendingRequest<StreamsGroupDescription> pendingRequest) {
        return Decision.respond(pendingRequest, streams.describe(groupId));
    }

    private boolean exists(String groupId) {
        return classics.get(groupId) != null || store.epochGroup(groupId) != null;
    }

    /** Lists the groups that are not swapped out. */
    Decision list(PendingRequest<ListGroupsResponse> pendingRequest) {
        return Decision.respond(pendingRequest, new ListGroupsResponse(ErrorCode.NONE, listed(groupId -> true)));
    }

    /** Lists all groups in a range of buckets. The bucket of a group does not change when it is swapped. */
    Decision list(int fromBucket, int toBucket, PendingRequest<ListGroupsResponse> pendingRequest) {
        List<ListedGroup> groups = listed(groupId -> {
            int bucket = idle.swapped().bucketOf(groupId);
            return bucket >= fromBucket && bucket < toBucket;
        });
        for (int bucket = fromBucket; bucket < toBucket; bucket++) {
            idle.swapped()
                    .forEach(
                            bucket,
                            each -> groups.add(new ListedGroup(
                                    each.groupId(),
                                    each.protocolType(),
                                    ListedGroup.EMPTY,
                                    each.type(),
                                    each.owner())));
        }
        return Decision.respond(pendingRequest, new ListGroupsResponse(ErrorCode.NONE, groups));
    }

    private List<ListedGroup> listed(Predicate<String> isWanted) {
        List<ListedGroup> groups = new ArrayList<>();
        for (String groupId : expiry.groupIds(isWanted)) {
            groups.add(GroupDescriber.listed(groupId, classics.get(groupId), store, memory.ownerOf(groupId)));
        }
        return groups;
    }

    // ---- timers

    @Override
    public long nextDeadlineMs() {
        long nextMs = Math.min(classics.wakeUps().nextMs(), expiry.nextCheckMs());
        nextMs = Math.min(nextMs, shares.nextDeadlineMs());
        return Math.min(nextMs, Math.min(consumers.nextDeadlineMs(), streams.nextDeadlineMs()));
    }

    @Override
    public Decision onTime(ClockReading now) {
        DecisionBuilder decisionBuilder = new DecisionBuilder(now);
        memory.members().forgetEmptied();
        memory.offsets().forgetEmptied();
        boolean isCheckDue = expiry.nextCheckMs() <= now.nowMs();
        if (isCheckDue && expiry.isBetweenChecks() && idle.expireSwapped(decisionBuilder)) {
            // The other timers must see the deletions, and stay due.
            return decisionBuilder.decision();
        }
        classics.onTime(MAX_GROUPS_PER_STEP, decisionBuilder);
        consumers.onTime(MAX_GROUPS_PER_STEP, decisionBuilder);
        streams.onTime(MAX_GROUPS_PER_STEP, decisionBuilder);
        shares.onTime(MAX_GROUPS_PER_STEP, decisionBuilder);
        if (isCheckDue) {
            expiry.check(decisionBuilder);
        }
        return decisionBuilder.decision();
    }

    ShareGroups shares() {
        return shares;
    }

    IdleGroups idle() {
        return idle;
    }

    GroupMemory memory() {
        return memory;
    }

    // ---- for tests

    long wakeUpMs(ClassicGroup group) {
        return classics.wakeUps().timeOf(group.groupId());
    }

    /** Returns the stored groups and offsets of this partition. */
    public GroupStore store() {
        return store;
    }

    Map<String, ClassicGroup> groups() {
        return classics.byId();
    }
}
