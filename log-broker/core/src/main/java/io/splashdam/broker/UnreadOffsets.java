package io.splashdam.broker;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.coordinator.group.GroupCoordinator;
import io.splashdam.broker.peer.Peers;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Finds the offsets from which retention and the log cleaner have to keep records for applications. Thread-safe. */
final class UnreadOffsets {
    private final Supplier<ClusterImage> image;
    private final GroupCoordinator groups;
    private final @Nullable Peers peers;

    UnreadOffsets(Supplier<ClusterImage> image, GroupCoordinator groups, @Nullable Peers peers) {
        this.image = image;
        this.groups = groups;
        this.peers = peers;
    }

    /** Asks all group coordinators for the first offset that an application has not read. It is 0 if one of them fails. */
    CompletionStage<Long> first(String topic, int partition) {
        ClusterImage now = image.get();
        TopicImage offsets = now.topic(ClusterImage.OFFSETS_TOPIC);
        CompletionStage<Long> lowest = CompletableFuture.completedFuture(Long.MAX_VALUE);
        if (offsets == null) {
            return lowest;
        }
        var byLeader = IntStream.range(0, offsets.partitions())
                .boxed()
                .collect(Collectors.groupingBy(
                        shard -> now.partition(offsets, shard).leader()));
        for (var shards : byLeader.entrySet()) {
            CompletionStage<Long> part = peers == null || shards.getKey() == now.nodeId()
                    ? groups.admin().lowestPermanentOffset(shards.getValue(), topic, partition)
                    : peers.lowestPermanentOffset(shards.getKey(), shards.getValue(), topic, partition);
            lowest = lowest.thenCombine(part, Math::min);
        }
        return lowest.exceptionally(failure -> 0L);
    }
}
