package io.splashdam.broker.coordinator.group;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.config.ConsumerGroupConfig;
import io.splashdam.broker.config.GroupConfig;
import io.splashdam.broker.coordinator.ClockReading;
import io.splashdam.broker.coordinator.Coordinator;
import io.splashdam.broker.coordinator.CoordinatorRuntime;
import io.splashdam.broker.coordinator.CoordinatorRuntimeConfig;
import io.splashdam.broker.coordinator.Decision;
import io.splashdam.broker.coordinator.GroupListener;
import io.splashdam.broker.coordinator.GroupMemory;
import io.splashdam.broker.coordinator.RecordString;
import io.splashdam.broker.coordinator.RequestSize;
import io.splashdam.broker.coordinator.ShardPartitioner;
import io.splashdam.broker.coordinator.SwapFile;
import io.splashdam.broker.coordinator.TransactionWrite;
import io.splashdam.broker.coordinator.group.classic.HeartbeatRequest;
import io.splashdam.broker.coordinator.group.classic.JoinRequest;
import io.splashdam.broker.coordinator.group.classic.JoinResponse;
import io.splashdam.broker.coordinator.group.classic.LeaveRequest;
import io.splashdam.broker.coordinator.group.classic.LeaveResponse;
import io.splashdam.broker.coordinator.group.classic.MemberProtocol;
import io.splashdam.broker.coordinator.group.classic.SyncRequest;
import io.splashdam.broker.coordinator.group.classic.SyncResponse;
import io.splashdam.broker.coordinator.group.consumer.ConsumerHeartbeat;
import io.splashdam.broker.coordinator.group.consumer.ConsumerHeartbeatRequest;
import io.splashdam.broker.coordinator.group.consumer.ConsumerHeartbeatResponse;
import io.splashdam.broker.coordinator.group.consumer.GroupError;
import io.splashdam.broker.coordinator.group.offset.CommitRequest;
import io.splashdam.broker.coordinator.group.offset.CommitResponse;
import io.splashdam.broker.coordinator.group.offset.DeleteOffsetsResponse;
import io.splashdam.broker.coordinator.group.offset.FetchOffsetsRequest;
import io.splashdam.broker.coordinator.group.offset.FetchOffsetsRequest.OffsetKey;
import io.splashdam.broker.coordinator.group.offset.FetchOffsetsResponse;
import io.splashdam.broker.coordinator.group.streams.StreamsHeartbeatRequest;
import io.splashdam.broker.coordinator.group.streams.StreamsHeartbeatResponse;
import io.splashdam.broker.coordinator.group.streams.StreamsRequestCheck;
import io.splashdam.broker.coordinator.share.SharePersister;
import io.splashdam.broker.limit.Budgets;
import io.splashdam.broker.limit.Owner;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Manages consumer groups and their committed offsets, for the partitions of {@code __consumer_offsets} that this
 * broker leads. Requests for other groups fail with NOT_COORDINATOR.
 *
 * <p>All methods can be called by any thread and never block. The returned stages complete on the coordinator's thread,
 * after everything that the response depends on is committed. A rejected request may complete immediately.
 *
 * <p>Errors are part of the response; the stages do not complete exceptionally. The error is
 * COORDINATOR_LOAD_IN_PROGRESS while a partition is being loaded, and COORDINATOR_NOT_AVAILABLE or NOT_COORDINATOR if
 * the log cannot be written or too many requests are waiting.
 *
 * <p>The caller must check authorization and whether the topics exist.
 */
public final class GroupCoordinator extends Coordinator {
    private static final String THREAD_NAME = "group-coordinator";

    /** The length of the hyphen and UUID that are appended to a client id or instance id to create a member id. */
    private static final int MEMBER_ID_SUFFIX_BYTES = 37;

    private final CoordinatorRuntime<GroupShard> runtime;
    private final ConsumerGroupConfig config;
    private final ShardPartitioner partitioner;
    private final GroupRequests requests;
    private final GroupSwap swap;
    private final GroupAdmin admin;
    private final SharePersister persister;
    private final Owner owner;

    /**
     * Creates a coordinator. It does nothing until {@link #start} or {@link #doWork} is called.
     *
     * @param maxBatchBytes {@code max.message.bytes} of {@code __consumer_offsets}
     * @param random generates member ids; should be hard to predict
     * @param images returns the current cluster metadata; called by the coordinator's thread
     * @param swapFile holds the idle groups
     * @param persister changes the state of share groups
     */
    public GroupCoordinator(
            GroupConfig config,
            ShardPartitioner partitioner,
            int maxBatchBytes,
            RandomGenerator random,
            GroupListener listener,
            Supplier<ClusterImage> images,
            Budgets budgets,
            SwapFile swapFile,
            SharePersister persister) {
        super(THREAD_NAME);
        CoordinatorRuntimeConfig limits = new CoordinatorRuntimeConfig(
                config.pendingMaxBytes(), maxBatchBytes, CoordinatorRuntimeConfig.RELOAD_BACKOFF_MS);
        this.config = config.consumer();
        this.partitioner = partitioner;
        this.owner = Owner.NONE;
        this.persister = persister;
        this.swap = new GroupSwap(budgets, swapFile, random, listener);
        this.runtime = new CoordinatorRuntime<>(
                limits,
                () -> new GroupShard(
                        config, limits.maxDecisionBytes(), random, listener, images, GroupMemory.of(budgets), swap));
        this.requests = new GroupRequests(runtime, partitioner);
        this.admin = new GroupAdmin(requests, shares(), swap, this.config);
    }

    /** Creates a view of a runtime, also for tests that inspect the shards. */
    GroupCoordinator(
            CoordinatorRuntime<GroupShard> runtime,
            ShardPartitioner partitioner,
            GroupSwap swap,
            ConsumerGroupConfig config,
            SharePersister persister,
            Owner owner) {
        super(THREAD_NAME);
        this.owner = owner;
        this.persister = persister;
        this.runtime = runtime;
        this.partitioner = partitioner;
        this.config = config;
        this.swap = swap;
        this.requests = new GroupRequests(runtime, partitioner);
        this.admin = new GroupAdmin(requests, shares(), swap, config);
    }

    /** Returns a view for the requests of a client. The groups and offsets that they create count for its owner. */
    public GroupCoordinator onBehalfOf(Owner client) {
        return new GroupCoordinator(runtime, partitioner, swap, config, persister, client);
    }

    private GroupShard claimMembers(GroupShard shard, String groupId, ClockReading now) {
        shard.memory().members().claim(groupId, owner, now.wallMs());
        return shard;
    }

    private GroupShard claimOffsets(GroupShard shard, String groupId, ClockReading now) {
        shard.memory().offsets().claim(groupId, owner, now.wallMs());
        return shard;
    }

    // ---- lifecycle

    @Override
    protected CoordinatorRuntime<?> runtime() {
        return runtime;
    }

    @Override
    public void close() {
        super.close();
        swap.close();
    }

    /** Returns the partition of {@code __consumer_offsets} that stores a group. See {@link ShardPartitioner}. */
    public int partitionFor(String groupId) {
        return partitioner.partitionFor(groupId);
    }

    /** Returns the operations that concern several groups, such as listing, describing and deleting them. */
    public GroupAdmin admin() {
        return admin;
    }

    /** Returns the operations on share groups. */
    public ShareGroupRequests shares() {
        return new ShareGroupRequests(requests, persister, owner);
    }

    // ---- members

    /** Handles JoinGroup. The response waits until the rebalance is complete. */
    public CompletionStage<JoinResponse> joinGroup(JoinRequest request) {
        if (request.groupId().isEmpty()) {
            return refused(JoinResponse.failed(ErrorCode.INVALID_GROUP_ID, request.memberId()));
        }
        if (hasOverlongName(request)) {
            return refused(JoinResponse.failed(ErrorCode.INVALID_REQUEST, request.memberId()));
        }
        return requests.submit(
                request.groupId(),
                request.sizeBytes(),
                (shard, pendingRequest, now) ->
                        claimMembers(shard, request.groupId(), now).join(request, pendingRequest, now),
                error -> JoinResponse.failed(error, request.memberId()));
    }

    private static boolean hasOverlongName(JoinRequest request) {
        boolean isOverlong = !RecordString.fits(request.groupId())
                || isOverlong(request.clientId())
                || isOverlong(request.clientHost())
                || isOverlong(request.protocolType())
                || request.groupInstanceId() != null && isOverlong(request.groupInstanceId());
        for (MemberProtocol protocol : request.protocols()) {
            isOverlong |= isOverlong(protocol.name());
        }
        return isOverlong;
    }

    private static boolean isOverlong(String name) {
        return !RecordString.fits(name, MEMBER_ID_SUFFIX_BYTES);
    }

    /** Handles SyncGroup. The response waits until the leader has sent the assignments. */
    public CompletionStage<SyncResponse> syncGroup(SyncRequest request) {
        if (request.groupId().isEmpty()) {
            return refused(SyncResponse.failed(ErrorCode.INVALID_GROUP_ID));
        }
        return requests.submit(
                request.groupId(),
                request.sizeBytes(),
                (shard, pendingRequest, now) ->
                        claimMembers(shard, request.groupId(), now).sync(request, pendingRequest, now),
                // The rebalance is lost with the former state, and clients do not expect the loading error here.
                error -> SyncResponse.failed(
                        error == ErrorCode.COORDINATOR_LOAD_IN_PROGRESS ? ErrorCode.REBALANCE_IN_PROGRESS : error));
    }

    /**
     * Handles ConsumerGroupHeartbeat (KIP-848).
     *
     * @param isMemberIdRequired whether the client must generate its member id (version 1 and later)
     */
    public CompletionStage<ConsumerHeartbeatResponse> consumerHeartbeat(
            ConsumerHeartbeatRequest request, boolean isMemberIdRequired) {
        if (request.groupId().isBlank()) {
            return refused(ConsumerHeartbeatResponse.failed(
                    ErrorCode.INVALID_REQUEST, "The group id is empty. Set group.id."));
        }
        GroupError groupError = hasOverlongName(request)
                ? new GroupError(
                        ErrorCode.INVALID_REQUEST, "A name is longer than " + RecordString.MAX_BYTES + " bytes.")
                : ConsumerHeartbeat.check(request, isMemberIdRequired, config.assignors());
        if (groupError != null) {
            return refused(ConsumerHeartbeatResponse.failed(groupError));
        }
        return requests.submit(
                request.groupId(),
                request.sizeBytes(),
                (shard, pendingRequest, now) ->
                        claimMembers(shard, request.groupId(), now).consumerHeartbeat(request, pendingRequest, now),
                error -> ConsumerHeartbeatResponse.failed(error, null));
    }

    private static boolean hasOverlongName(ConsumerHeartbeatRequest request) {
        boolean isOverlong = !RecordString.fits(request.groupId())
                || isOverlong(request.memberId())
                || isOverlong(request.clientId())
                || request.instanceId() != null && isOverlong(request.instanceId())
                || request.rackId() != null && isOverlong(request.rackId());
        if (request.topicNames() != null) {
            for (String name : request.topicNames()) {
                isOverlong |= isOverlong(name);
            }
        }
        return isOverlong;
    }

    /** Handles StreamsGroupHeartbeat (KIP-1071). The caller must create the missing topics of the response. */
    public CompletionStage<StreamsHeartbeatResponse> streamsHeartbeat(StreamsHeartbeatRequest request) {
        GroupError groupError = StreamsRequestCheck.check(request);
        if (groupError != null) {
            return refused(StreamsHeartbeatResponse.failed(groupError));
        }
        return requests.submit(
                request.groupId(),
                request.sizeBytes(),
                (shard, pendingRequest, now) ->
                        claimMembers(shard, request.groupId(), now).streamsHeartbeat(request, pendingRequest, now),
                error -> StreamsHeartbeatResponse.failed(error, null));
    }

    /** Handles Heartbeat. */
    public CompletionStage<ErrorCode> heartbeat(HeartbeatRequest request) {
        if (request.groupId().isEmpty()) {
            return refused(ErrorCode.INVALID_GROUP_ID);
        }
        return requests.submit(
                request.groupId(),
                RequestSize.BASE_BYTES,
                (shard, pendingRequest, now) -> shard.heartbeat(request, pendingRequest, now),
                // While the group is being loaded, the member should continue as usual.
                error -> error == ErrorCode.COORDINATOR_LOAD_IN_PROGRESS ? ErrorCode.NONE : error);
    }

    /** Handles LeaveGroup. All members in the request cause only one rebalance. */
    public CompletionStage<LeaveResponse> leaveGroup(LeaveRequest request) {
        if (request.groupId().isEmpty()) {
            return refused(LeaveResponse.failed(ErrorCode.INVALID_GROUP_ID));
        }
        return requests.submit(
                request.groupId(),
                RequestSize.BASE_BYTES + request.members().size() * RequestSize.ELEMENT_BYTES,
                (shard, pendingRequest, now) -> shard.leave(request, pendingRequest, now),
                LeaveResponse::failed);
    }

    // ---- offsets

    /** Handles OffsetCommit. The group id may be empty, because old clients use an empty one. */
    public CompletionStage<CommitResponse> commitOffsets(CommitRequest request) {
        int count = request.offsets().size();
        if (!RecordString.fits(request.groupId())) {
            return refused(CommitResponse.failed(ErrorCode.INVALID_GROUP_ID, count));
        }
        return requests.submit(
                request.groupId(),
                request.sizeBytes(),
                (shard, pendingRequest, now) ->
                        claimOffsets(shard, request.groupId(), now).commit(request, pendingRequest, now),
                error -> CommitResponse.failed(error, count));
    }

    /**
     * Handles TxnOffsetCommit: the offsets take effect when the producer's transaction commits.
     *
     * @param isStillOpen returns whether the transaction, which the caller has verified, has received no marker since.
     *     It is called in order with {@link #endTransaction}. If it returns false, the error is CONCURRENT_TRANSACTIONS
     */
    public CompletionStage<CommitResponse> commitOffsetsInTransaction(
            CommitRequest request, long producerId, short epoch, BooleanSupplier isStillOpen) {
        int count = request.offsets().size();
        if (!RecordString.fits(request.groupId())) {
            return refused(CommitResponse.failed(ErrorCode.INVALID_GROUP_ID, count));
        }
        TransactionWrite.Pending transaction = new TransactionWrite.Pending(producerId, epoch);
        return requests.submit(
                request.groupId(),
                request.sizeBytes(),
                (shard, pendingRequest, now) -> isStillOpen.getAsBoolean()
                        ? claimOffsets(shard, request.groupId(), now)
                                .commitInTransaction(request, transaction, pendingRequest, now)
                        : Decision.respond(
                                pendingRequest, CommitResponse.failed(ErrorCode.CONCURRENT_TRANSACTIONS, count)),
                error -> CommitResponse.failed(error, count));
    }

    /**
     * Commits offsets as part of a transaction that is written in one atomic step. The checks are the same as in {@link
     * #commitOffsetsInTransaction}. The offsets and the rest of the transaction are published together, after all
     * earlier decisions for this group.
     *
     * <p>A response without an error means that the whole transaction is durable.
     */
    public CompletionStage<CommitResponse> commitOffsetsAtomically(
            CommitRequest request, TransactionWrite.Atomic atomic) {
        int count = request.offsets().size();
        if (!RecordString.fits(request.groupId())) {
            return refused(CommitResponse.failed(ErrorCode.INVALID_GROUP_ID, count));
        }
        return requests.submit(
                request.groupId(),
                request.sizeBytes(),
                (shard, pendingRequest, now) -> claimOffsets(shard, request.groupId(), now)
                        .commitInTransaction(request, atomic, pendingRequest, now),
                error -> CommitResponse.failed(error, count));
    }

    /** Ends a transaction that may have pending offsets in this partition. */
    public CompletionStage<ErrorCode> endTransaction(int partition, TransactionWrite.EndMarker endMarker) {
        return runtime.submit(
                partition,
                0,
                (shard, pendingRequest, now) -> shard.endTransaction(endMarker, pendingRequest, now),
                error -> error);
    }

    /** Handles OffsetFetch for one group. */
    public CompletionStage<FetchOffsetsResponse> fetchOffsets(FetchOffsetsRequest request) {
        List<OffsetKey> partitions = request.partitions();
        int count = partitions == null ? 0 : partitions.size();
        return requests.submit(
                request.groupId(),
                RequestSize.BASE_BYTES + count * RequestSize.ELEMENT_BYTES,
                (shard, pendingRequest, now) -> shard.fetch(request, pendingRequest),
                FetchOffsetsResponse::failed);
    }

    /** Handles OffsetDelete. Offsets of topics that members of the group subscribe to are not deleted. */
    public CompletionStage<DeleteOffsetsResponse> deleteOffsets(String groupId, List<OffsetKey> partitions) {
        return requests.submit(
                groupId,
                RequestSize.BASE_BYTES + partitions.size() * RequestSize.ELEMENT_BYTES,
                (shard, pendingRequest, now) -> shard.deleteOffsets(groupId, partitions, pendingRequest, now),
                error -> new DeleteOffsetsResponse(error, List.of()));
    }

    private static <R> CompletionStage<R> refused(R response) {
        return CompletableFuture.completedFuture(response);
    }
}
