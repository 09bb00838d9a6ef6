package io.splashdam.broker.coordinator.share;

import java.util.List;

/**
 * Holds the stored state of a share partition, or a change of that state.
 *
 * @param stateEpoch grows when the group coordinator initializes the partition, for example for a reset of its offset
 * @param startOffset all records before it are complete; {@link #UNKNOWN} until the first fetch has chosen it
 * @param deliveryCompleteCount the number of offsets from the start offset on that are acknowledged or archived, or
 *     {@link #UNKNOWN}
 * @param exhaustedCount the number of records that have used up their deliveries since the state was initialized. Kafka
 *     does not have this number. Records and messages carry it in the tagged field {@link #EXHAUSTED_TAG}, which is
 *     omitted if the number is 0. A change contains the total, and not the difference
 * @param batches sorted by offset. Records without a batch are available, and were never delivered
 */
public record ShareState(
        int stateEpoch, long startOffset, int deliveryCompleteCount, long exhaustedCount, List<StateBatch> batches) {
    /** Stands for a number that is not known. */
    public static final int UNKNOWN = -1;

    /** The tag of the field with {@code exhaustedCount}, which has eight bytes. Kafka ignores it. */
    public static final int EXHAUSTED_TAG = 21_330;

    /** The state in the result of a request that has failed. */
    public static final ShareState NONE = new ShareState(0, UNKNOWN, UNKNOWN, 0, List.of());

    /** Returns this state with a change applied. The result of several changes does not depend on their order. */
    ShareState with(ShareState change) {
        long start = Math.max(startOffset, change.startOffset);
        return new ShareState(
                stateEpoch,
                start,
                completeCountWith(change),
                Math.max(exhaustedCount, change.exhaustedCount),
                StateBatches.combine(batches, change.batches, start));
    }

    /** The count belongs to its start offset. For the same start offset it only grows. */
    private int completeCountWith(ShareState change) {
        if (change.startOffset == startOffset) {
            return Math.max(deliveryCompleteCount, change.deliveryCompleteCount);
        }
        return change.startOffset > startOffset ? change.deliveryCompleteCount : deliveryCompleteCount;
    }

    ShareState withBatches(List<StateBatch> others) {
        return new ShareState(stateEpoch, startOffset, deliveryCompleteCount, exhaustedCount, others);
    }
}
