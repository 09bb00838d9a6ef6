package io.splashdam.broker.share.delivery;

/** Counts what has happened in a test of share partitions. */
final class DeliveryCounts implements DeliveryListener {
    long delivered;
    long refused;
    long renewed;
    long expired;
    long exhausted;

    @Override
    public void onAcknowledged(AcknowledgeType type, long count) {
        renewed += type == AcknowledgeType.RENEW ? count : 0;
    }

    @Override
    public void onLockExpired(long count) {
        expired += count;
    }

    @Override
    public void onExhausted(OffsetRange offsets, int deliveryCount) {
        exhausted += offsets.size();
    }
}
