package io.splashdam.broker.share;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.observe.EventLine;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.share.delivery.AcknowledgeType;
import io.splashdam.broker.share.delivery.DeliveryListener;
import io.splashdam.broker.share.delivery.OffsetRange;
import io.splashdam.broker.supervision.RepeatLog;

/** Logs and counts the events of one share partition. Owned by the share thread. */
final class ShareEvents implements DeliveryListener {
    private static final RepeatLog log = RepeatLog.of(ShareEvents.class);

    private final String groupId;
    private final Partition leader;
    private final ShareMetrics metrics;

    ShareEvents(String groupId, Partition leader, ShareMetrics metrics) {
        this.groupId = groupId;
        this.leader = leader;
        this.metrics = metrics;
    }

    @Override
    public void onAcknowledged(AcknowledgeType type, long count) {
        metrics.onAcknowledged(type, count);
    }

    @Override
    public void onLockExpired(long count) {
        metrics.onLockExpired(count);
    }

    @Override
    public void onExhausted(OffsetRange offsets, int deliveryCount) {
        metrics.onExhausted(offsets.size());
        log.warn(
                "{}",
                line("share.records.exhausted")
                        .with("offsets", offsets)
                        .with("deliveries", deliveryCount)
                        .with("remedy", "read them with splashdam consume; the group does not receive them again"));
    }

    /** Called when the log no longer has offsets that the group had not completed. */
    void onDeleted(OffsetRange offsets) {
        log.warn(
                "{}",
                line("share.records.deleted")
                        .with("offsets", offsets)
                        .with("remedy", "add members, or raise the retention of the topic"));
    }

    void onLoaded(long startOffset) {
        if (startOffset > leader.endOffset()) {
            log.warn(
                    "{}",
                    line("share.start.beyond.log")
                            .with("start", startOffset)
                            .with("end", leader.endOffset())
                            .with("remedy", "reset the offsets of the group, or it skips the next records"));
        }
    }

    void onStorageFailed(ErrorCode error) {
        metrics.onStorageFailed();
        log.warn(
                "{}",
                line("share.state.failed")
                        .with("error", error)
                        .with(
                                "remedy",
                                "if this repeats, check the leaders of __share_group_state and share.coordinator.state.max.bytes"));
    }

    private EventLine line(String event) {
        return EventLine.of(event).with("group", groupId).with("partition", leader);
    }
}
