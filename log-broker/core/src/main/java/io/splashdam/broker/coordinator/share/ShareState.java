package io.splashdam.broker.coordinator.share;

import java.util.List;

/**
 * Holds the stored state of a share partition, or a change of that state.
 *
 * @param stateEpoch grows when the group coordinator initializes the partition, for example for a reset of its offset
 * @param startOffset all records before it are complete; {@link #UNKNOWN} until the first fetch has chosen it
 * @param deliveryCompleteCount the number of offsets from the start offset on that are acknowledged or archived, or
 *     {@link #UNKNOWN}
 * @param batches sorted by offset. Records without a batch are available, and were never delivered
 */
public record ShareState(int stateEpoch, long startOffset, int deliveryCompleteCount, List<StateBatch> batches) {
    /** Stands for a number that is not known. */
    public static final int UNKNOWN = -1;

    /** The state in the result of a request that has failed. */
    public static final ShareState NONE = new ShareState(0, UNKNOWN, UNKNOWN, List.of());
}
