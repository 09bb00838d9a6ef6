package io.splashdam.broker.log;

import io.splashdam.broker.log.segment.Segment;
import java.nio.ByteBuffer;

/**
 * Describes the result of {@link LogAppender#writeStaged}: consecutive batches in one segment that are not durable
 * yet. The buffers must not be changed until the journal has committed them.
 *
 * @param log the log that contains the batches
 * @param baseOffset the offset of the first record
 * @param nextOffset the offset after the last record
 * @param firstOpenTransactionOffset the start of the oldest transaction that is open at {@code nextOffset}, or -1 if
 *     none is
 * @param batches the batches in the order of their offsets, each buffer from position to limit
 * @param bytes the size of all batches
 * @param segment the segment that contains the batches
 * @param position the position of the first byte in the segment
 * @param isAtomic whether the batches are valid only together with the journal entry that contains them
 */
public record WrittenBatches(
        PartitionLog log,
        long baseOffset,
        long nextOffset,
        long firstOpenTransactionOffset,
        ByteBuffer[] batches,
        int bytes,
        Segment segment,
        int position,
        boolean isAtomic) {}
