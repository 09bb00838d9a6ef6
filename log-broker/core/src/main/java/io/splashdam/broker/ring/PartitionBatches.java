package io.splashdam.broker.ring;

import io.splashdam.broker.partition.AppendRule;
import io.splashdam.broker.partition.Partition;
import java.nio.ByteBuffer;

/**
 * Holds batches that are appended to one partition.
 *
 * @param batches whole batches, from position to limit. An idempotent producer may send only one batch
 * @param rule the checks that apply to them
 */
public record PartitionBatches(Partition partition, ByteBuffer batches, AppendRule rule) {
    /** Creates batches that do not belong to a transaction. */
    public PartitionBatches(Partition partition, ByteBuffer batches) {
        this(partition, batches, AppendRule.ACKS_LEADER);
    }
}
