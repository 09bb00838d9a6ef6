package io.splashdam.broker.share;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.config.ShareGroupConfig;
import io.splashdam.broker.config.ShareOffsetReset;
import io.splashdam.broker.coordinator.share.SharePartitionKey;
import io.splashdam.broker.coordinator.share.SharePersister;
import io.splashdam.broker.limit.Budget;
import io.splashdam.broker.partition.IsolationLevel;
import io.splashdam.broker.partition.Partitions;
import io.splashdam.broker.share.delivery.DeliveryRules;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Holds what all share partitions of a broker use.
 *
 * @param image returns the published metadata
 * @param memory counts the bytes of sessions and of records in flight
 */
record ShareContext(
        ShareGroupConfig config,
        Supplier<ClusterImage> image,
        Partitions partitions,
        SharePersister persister,
        ShareThread thread,
        Budget.Ledger memory,
        ShareMetrics metrics) {

    DeliveryRules rulesOf(String groupId) {
        Map<String, String> own = image.get().groupConfigs(groupId);
        return new DeliveryRules(
                config.recordLockDurationMs().effective(own),
                config.deliveryCountLimit().effective(own),
                config.maxRecordLocks().effective(own),
                config.isRenewalEnabled(own));
    }

    IsolationLevel isolationOf(String groupId) {
        return config.isReadCommitted(image.get().groupConfigs(groupId))
                ? IsolationLevel.READ_COMMITTED
                : IsolationLevel.READ_UNCOMMITTED;
    }

    ShareOffsetReset offsetResetOf(String groupId) {
        return config.offsetReset(image.get().groupConfigs(groupId));
    }

    /** Returns the error for a partition that this broker does not lead. */
    ErrorCode errorOfMissing(SharePartitionKey key) {
        TopicImage topic = image.get().topic(key.topicId());
        if (topic == null) {
            return ErrorCode.UNKNOWN_TOPIC_ID;
        }
        return key.partition() >= 0 && key.partition() < topic.partitions()
                ? ErrorCode.NOT_LEADER_OR_FOLLOWER
                : ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
    }

    long nowMs() {
        return thread.now().nowMs();
    }
}
