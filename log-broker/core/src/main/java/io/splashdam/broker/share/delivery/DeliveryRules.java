package io.splashdam.broker.share.delivery;

/**
 * Holds the settings of a share group that decide about deliveries.
 *
 * @param lockDurationMs {@code share.record.lock.duration.ms}
 * @param deliveryCountLimit {@code share.delivery.count.limit}
 * @param maxRecordLocks {@code share.partition.max.record.locks}: no new records are delivered while this many offsets
 *     are in flight, counted from the start offset
 * @param isRenewalEnabled {@code share.renew.acknowledge.enable}
 */
public record DeliveryRules(int lockDurationMs, int deliveryCountLimit, int maxRecordLocks, boolean isRenewalEnabled) {
    /** Returns the delivery count from which records are delivered in ever smaller sets. It is 3 for a limit of 5. */
    int throttledFromCount() {
        return Math.max(2, (deliveryCountLimit + 1) / 2);
    }

    /** Returns whether the next delivery of a record is its last one, and must contain no other record. */
    boolean isDeliveredAlone(int deliveryCount) {
        return deliveryCountLimit > 2 && deliveryCount == deliveryCountLimit - 1;
    }
}
