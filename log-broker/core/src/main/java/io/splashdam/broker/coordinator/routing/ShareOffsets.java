package io.splashdam.broker.coordinator.routing;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.coordinator.Slices;
import io.splashdam.broker.coordinator.share.SharePartitionKey;
import io.splashdam.broker.coordinator.share.SharePersister;
import io.splashdam.broker.coordinator.share.ShareState;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.partition.Partitions;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/**
 * Finds out how far share groups have come, from the share coordinator and from the leader of each partition (KIP-1226).
 *
 * <p>Thread-safe; no method blocks.
 */
public final class ShareOffsets {
    private final Supplier<ClusterImage> images;
    private final Partitions partitions;
    private final SharePersister persister;
    private final RemoteLeaders remote;

    /** Asks the leaders on other brokers. */
    public interface RemoteLeaders {
        /** Returns the high watermark of a partition, or fails. */
        CompletionStage<Long> highWatermark(int brokerId, TopicPartition partition);
    }

    /**
     * Holds the progress of a share partition. Unknown numbers are {@link ShareState#UNKNOWN}.
     *
     * @param startOffset all records before it are complete. It is unknown until the first fetch or a reset
     * @param lag the number of offsets up to the high watermark that are not complete
     * @param exhaustedCount the number of records that have used up their deliveries
     */
    public record Position(
            SharePartitionKey key, ErrorCode error, long startOffset, int leaderEpoch, long lag, long exhaustedCount) {
        /** Returns a position of which nothing is known. */
        public static Position unknown(SharePartitionKey key, ErrorCode error) {
            return new Position(key, error, ShareState.UNKNOWN, 0, ShareState.UNKNOWN, 0);
        }
    }

    /** Creates a view without state of its own. */
    public ShareOffsets(
            Supplier<ClusterImage> images, Partitions partitions, SharePersister persister, RemoteLeaders remote) {
        this.images = images;
        this.partitions = partitions;
        this.persister = persister;
        this.remote = remote;
    }

    /** Returns the positions of initialized share partitions, in the order of the keys. */
    public CompletionStage<List<Position>> of(List<SharePartitionKey> keys) {
        return Slices.map(keys, key -> persister.readSummary(key).thenCompose(summary -> positionOf(key, summary)));
    }

    /** The high watermark is read after the state, so that it covers all records that the state counts. */
    private CompletionStage<Position> positionOf(SharePartitionKey key, SharePersister.Result summary) {
        ShareState state = summary.state();
        LongFunction<Position> withLag = lag -> new Position(
                key, summary.error(), state.startOffset(), summary.leaderEpoch(), lag, state.exhaustedCount());
        if (state.startOffset() == ShareState.UNKNOWN || state.deliveryCompleteCount() == ShareState.UNKNOWN) {
            return CompletableFuture.completedFuture(withLag.apply(ShareState.UNKNOWN));
        }
        return highWatermark(key)
                .thenApply(end -> Math.max(0, end - state.startOffset() - state.deliveryCompleteCount()))
                .exceptionally(leaderUnavailable -> (long) ShareState.UNKNOWN)
                .thenApply(withLag::apply);
    }

    private CompletionStage<Long> highWatermark(SharePartitionKey key) {
        Partition local = partitions.leader(key.topicId(), key.partition());
        if (local != null) {
            return CompletableFuture.completedFuture(local.highWatermark());
        }
        ClusterImage image = images.get();
        TopicImage topic = image.topic(key.topicId());
        if (topic == null || !image.isCluster()) {
            return CompletableFuture.failedFuture(new IllegalStateException("The topic of " + key + " was deleted"));
        }
        return remote.highWatermark(
                image.partition(topic, key.partition()).leader(), new TopicPartition(topic.name(), key.partition()));
    }
}
