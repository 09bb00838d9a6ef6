package io.splashdam.broker.share.delivery;

/** Receives the events of a share partition that operators look for. */
public interface DeliveryListener {
    /** Called for records that a member has acknowledged. */
    void onAcknowledged(AcknowledgeType type, long count);

    /** Called for records whose lock has expired. */
    void onLockExpired(long count);

    /** Called for records that have used up their deliveries. */
    void onExhausted(OffsetRange offsets, int deliveryCount);
}
