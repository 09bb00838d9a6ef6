package io.splashdam.broker.coordinator.share;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.config.ShareCoordinatorConfig;
import io.splashdam.broker.coordinator.Coordinator;
import io.splashdam.broker.coordinator.CoordinatorRuntime;
import io.splashdam.broker.coordinator.CoordinatorRuntimeConfig;
import io.splashdam.broker.coordinator.RecordString;
import io.splashdam.broker.coordinator.ShardPartitioner;
import io.splashdam.broker.coordinator.share.SharePersister.Result;
import io.splashdam.broker.limit.Budget;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;

/**
 * Implements the share coordinator, for the partitions of {@code __share_group_state} that this broker leads. All methods
 * can be called by any thread, and none blocks.
 */
public final class ShareCoordinator extends Coordinator {
    /** The maximum size of all requests that wait. Further requests fail with a retriable error. */
    public static final long MAX_PENDING_BYTES = 8 << 20;

    private final ShardPartitioner partitioner;
    private final CoordinatorRuntime<ShareShard> runtime;
    private final LongAdder writes = new LongAdder();

    /**
     * Creates a coordinator without shards.
     *
     * @param maxBatchBytes {@code max.message.bytes} of the state topic
     * @param image returns the published metadata
     */
    public ShareCoordinator(
            ShareCoordinatorConfig config, int maxBatchBytes, Supplier<ClusterImage> image, Budget budget) {
        super("splashdam-share-coordinator");
        this.partitioner = ShardPartitioner.ofCluster(image, ClusterImage.SHARE_STATE_TOPIC);
        this.runtime = new CoordinatorRuntime<>(
                new CoordinatorRuntimeConfig(
                        MAX_PENDING_BYTES, maxBatchBytes, CoordinatorRuntimeConfig.RELOAD_BACKOFF_MS),
                () -> new ShareShard(config, image, budget));
    }

    @Override
    protected CoordinatorRuntime<?> runtime() {
        return runtime;
    }

    /**
     * Returns the partition of the state topic for a {@link SharePartitionKey#coordinatorKey}, or {@link
     * ShardPartitioner#NO_PARTITION} while the topic does not exist.
     */
    public int partitionFor(String coordinatorKey) {
        return partitioner.partitionFor(coordinatorKey);
    }

    /** Handles a request. The result is complete when all records that it depends on are committed. */
    public CompletionStage<Result> handle(StateRequest request) {
        SharePartitionKey key = request.key();
        if (key.partition() < 0 || !RecordString.fits(key.groupId()) || !request.isValid()) {
            return CompletableFuture.completedFuture(Result.of(ErrorCode.INVALID_REQUEST));
        }
        if (request instanceof StateRequest.Write) {
            writes.increment();
        }
        return runtime.submit(
                partitionFor(key.coordinatorKey()),
                request.sizeBytes(),
                (shard, pendingRequest, now) -> shard.handle(request, pendingRequest, now),
                Result::of);
    }

    /** Deletes the state of topics that the metadata no longer has. A shard that is being loaded does that by itself. */
    public void onTopicDeleted() {
        runtime.<ErrorCode>submitToAll(
                0, (shard, pendingRequest, now) -> shard.onTopicDeleted(pendingRequest), error -> error);
    }

    /** Returns the number of write requests so far. */
    public long writes() {
        return writes.sum();
    }
}
