package io.splashdam.broker.share.delivery;

import java.util.List;

/**
 * Holds the records that a member would acquire. It is valid until its share partition changes.
 *
 * @param newBatches the offsets that come into flight
 * @param skipped the offsets that have no deliverable record
 * @param lastOffset the greatest offset that is acquired or skipped
 */
public record Selection(
        List<OffsetRange> newBatches, List<AcquiredRecords> acquired, List<OffsetRange> skipped, long lastOffset) {

    /** Returns the number of acquired offsets. */
    public long recordCount() {
        return acquired.stream().mapToLong(each -> each.offsets().size()).sum();
    }

    /** Returns by how many bytes {@link SharePartition#reservedBytes} can grow for records that were never delivered. */
    public long newBytes() {
        return acquired.stream()
                .filter(each -> each.deliveryCount() == 1)
                .mapToLong(each -> each.offsets().size() * SharePartition.RANGE_BYTES)
                .sum();
    }
}
