package io.splashdam.broker.share;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.coordinator.share.SharePartitionKey;
import io.splashdam.broker.limit.Owner;
import io.splashdam.broker.share.delivery.Acknowledgement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Holds the share partitions that are in use: a session includes them, a record is locked, or a change is being stored.
 * Owned by the share thread.
 */
final class PartitionQueues {
    private final Map<SharePartitionKey, PartitionQueue> queues = new HashMap<>();
    private final ShareContext context;

    PartitionQueues(ShareContext context) {
        this.context = context;
    }

    /** Returns a partition for a session, which must call {@link PartitionQueue#leave} when it no longer includes it. */
    PartitionQueue join(SharePartitionKey key, Owner owner) {
        PartitionQueue queue = queues.computeIfAbsent(
                key, unused -> new PartitionQueue(context, key, owner, idle -> queues.remove(key, idle)));
        queue.join();
        return queue;
    }

    /** Applies acknowledgements. The result is completed on the share thread, when they are durable or have failed. */
    CompletableFuture<ErrorCode> acknowledge(
            SharePartitionKey key, String memberId, List<Acknowledgement> acknowledgements) {
        if (context.partitions().leader(key.topicId(), key.partition()) == null) {
            return CompletableFuture.completedFuture(context.errorOfMissing(key));
        }
        PartitionQueue queue = queues.get(key);
        return queue == null
                ? CompletableFuture.completedFuture(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION)
                : queue.acknowledge(memberId, acknowledgements);
    }

    /** Releases the records of a member, also in partitions that its session no longer includes. */
    void releaseAll(String groupId, String memberId) {
        List<PartitionQueue> ofGroup = queues.values().stream()
                .filter(queue -> queue.key().groupId().equals(groupId))
                .toList();
        ofGroup.forEach(queue -> queue.releaseAll(memberId));
    }
}
