package io.splashdam.broker.coordinator.routing;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.PartitionImage;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.coordinator.share.ShareCoordinator;
import io.splashdam.broker.coordinator.share.SharePartitionKey;
import io.splashdam.broker.coordinator.share.SharePersister;
import io.splashdam.broker.coordinator.share.ShareState;
import io.splashdam.broker.coordinator.share.StateRequest;
import io.splashdam.broker.limit.Owner;
import io.splashdam.broker.supervision.RepeatLog;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Passes each request to the share coordinator of its key, on this broker or on another one. Creates the state topic
 * for the first request, and repeats a request while the coordinator is being elected or loaded. Thread-safe.
 */
public final class ShareStateRouter implements SharePersister {
    /** The maximum size of all requests in progress. Further requests fail with a retriable error. */
    static final long MAX_PENDING_BYTES = 8 << 20;

    /** With the backoffs below, the last attempt follows the first one after about six seconds. */
    static final int MAX_ATTEMPTS = 18;

    private static final long FIRST_BACKOFF_MS = 5;
    private static final long MAX_BACKOFF_MS = 500;
    private static final RepeatLog LOG = RepeatLog.of(ShareStateRouter.class);
    private static final Result NOT_AVAILABLE = Result.of(ErrorCode.COORDINATOR_NOT_AVAILABLE);

    private final Leaders leaders;
    private final ShareCoordinator local;
    private final @Nullable RemoteShareCoordinators remote;
    private final Supplier<? extends CompletionStage<?>> createTopic;
    private final LongFunction<Executor> delay;
    private final AtomicLong pendingBytes = new AtomicLong();
    private volatile boolean isClosed;

    /**
     * Creates a router.
     *
     * @param peers null on a single node
     * @param createTopic creates the state topic unless it exists
     * @param delay returns an executor that runs a task after this number of milliseconds
     */
    public ShareStateRouter(
            Leaders leaders,
            ShareCoordinator local,
            @Nullable SharePeers peers,
            Supplier<? extends CompletionStage<?>> createTopic,
            LongFunction<Executor> delay) {
        this.leaders = leaders;
        this.local = local;
        this.remote = peers == null ? null : new RemoteShareCoordinators(peers);
        this.createTopic = createTopic;
        this.delay = delay;
    }

    @Override
    public CompletionStage<ErrorCode> initialize(SharePartitionKey key, int stateEpoch, long startOffset, Owner owner) {
        return send(new StateRequest.Initialize(key, stateEpoch, startOffset, owner))
                .thenApply(Result::error);
    }

    @Override
    public CompletionStage<Result> read(SharePartitionKey key, int leaderEpoch) {
        return send(new StateRequest.Read(key, leaderEpoch));
    }

    @Override
    public CompletionStage<ErrorCode> write(SharePartitionKey key, int leaderEpoch, ShareState change) {
        return send(new StateRequest.Write(key, leaderEpoch, change)).thenApply(Result::error);
    }

    @Override
    public CompletionStage<Result> readSummary(SharePartitionKey key) {
        return send(new StateRequest.ReadSummary(key));
    }

    @Override
    public CompletionStage<ErrorCode> delete(SharePartitionKey key) {
        return send(new StateRequest.Delete(key)).thenApply(Result::error);
    }

    private CompletionStage<Result> send(StateRequest request) {
        if (pendingBytes.addAndGet(request.sizeBytes()) > MAX_PENDING_BYTES) {
            pendingBytes.addAndGet(-request.sizeBytes());
            return CompletableFuture.completedFuture(NOT_AVAILABLE);
        }
        CompletableFuture<Result> response = new CompletableFuture<>();
        attempt(request, 1, response);
        return response;
    }

    private void attempt(StateRequest request, int number, CompletableFuture<Result> response) {
        sendOnce(request).whenComplete((received, failure) -> {
            Result result = failure == null ? received : NOT_AVAILABLE;
            if (isClosed || !isRetriable(request, result.error())) {
                complete(request, response, result);
            } else if (number < MAX_ATTEMPTS) {
                long backoffMs = Math.min(MAX_BACKOFF_MS, FIRST_BACKOFF_MS << (number - 1));
                delay.apply(backoffMs).execute(() -> attempt(request, number + 1, response));
            } else {
                LOG.warn(
                        "The share coordinator of {} is not available: {}",
                        request.key().coordinatorKey(),
                        result.error());
                complete(request, response, NOT_AVAILABLE);
            }
        });
    }

    private void complete(StateRequest request, CompletableFuture<Result> response, Result result) {
        pendingBytes.addAndGet(-request.sizeBytes());
        response.complete(result);
    }

    private CompletionStage<Result> sendOnce(StateRequest request) {
        if (isClosed) {
            return CompletableFuture.completedFuture(NOT_AVAILABLE);
        }
        int shard = local.partitionFor(request.key().coordinatorKey());
        TopicPartition statePartition = new TopicPartition(ClusterImage.SHARE_STATE_TOPIC, shard);
        PartitionImage state = leaders.stateOf(statePartition);
        if (state == null) {
            return createTopic.get().thenApply(created -> NOT_AVAILABLE);
        }
        int leader = state.leader();
        if (remote == null || leaders.isThisBroker(leader)) {
            return local.handle(request);
        }
        return leader == PartitionImage.NO_LEADER
                ? CompletableFuture.completedFuture(NOT_AVAILABLE)
                : remote.send(leader, request, () -> leaders.isLeader(leader, statePartition));
    }

    private boolean isRetriable(StateRequest request, ErrorCode error) {
        return switch (error) {
            case NOT_COORDINATOR, COORDINATOR_NOT_AVAILABLE, COORDINATOR_LOAD_IN_PROGRESS -> true;
            // The metadata of the coordinator may be older than that of this broker.
            case UNKNOWN_TOPIC_OR_PARTITION -> leaders.exists(request.key());
            default -> false;
        };
    }

    /** Ends the attempts that wait for a broker that is no longer the coordinator. */
    public void onMetadataChanged() {
        if (remote != null) {
            remote.abandonObsolete();
        }
    }

    /** Stops repeating requests, and refuses new ones. */
    public void close() {
        isClosed = true;
    }
}
