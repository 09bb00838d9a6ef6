package io.splashdam.broker.local;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.record.BatchCheck;
import io.splashdam.broker.record.BatchCheckResult.Rejected;
import io.splashdam.broker.record.BatchRules;
import io.splashdam.broker.record.BatchView;
import java.nio.ByteBuffer;

/**
 * Validates the batches that this process appends. The log would store a batch that cannot be read, and every consumer of the partition
 * would stop at it. Thread-safe.
 */
final class AppendCheck {
    private static final BatchRules ANY_KEY = BatchRules.ofThisProcess(false);
    private static final BatchRules WITH_KEYS = BatchRules.ofThisProcess(true);

    /** A check owns a decompression buffer. */
    private final ThreadLocal<BatchCheck> checks = ThreadLocal.withInitial(BatchCheck::new);

    /**
     * Validates batches for a partition.
     *
     * @throws LocalException if a batch cannot be read, or a record of a compacted topic has no key
     */
    void require(Partition partition, ByteBuffer batches) {
        resetOffsets(batches);
        BatchRules rules = partition.log().config().compact() ? WITH_KEYS : ANY_KEY;
        // The rules have no limits for timestamps, so the current time does not matter.
        if (checks.get().check(batches, rules, 0) instanceof Rejected rejected) {
            throw refusal(partition, rejected);
        }
    }

    /** The log writes offsets into the caller's buffer, which the caller may append again if the write failed. */
    private static void resetOffsets(ByteBuffer batches) {
        BatchView batch = new BatchView();
        for (int at = batches.position();
                at < batches.limit() && batch.wrap(batches, at).isComplete(); ) {
            batch.assignOffset(0, -1);
            at += batch.sizeBytes();
        }
    }

    private static LocalException refusal(Partition partition, Rejected rejected) {
        ErrorCode error = rejected.error();
        return new LocalException(error, "Nothing was appended to " + partition + ". " + rejected.message());
    }
}
