package io.splashdam.broker.local;

import io.splashdam.broker.log.segment.AbortedTransaction;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Holds batches that were read from a partition.
 *
 * @param batches a writable buffer on the heap, with batches from index 0 to its limit. The last one may be incomplete.
 * @param aborted the aborted transactions within the batches. Only their producers and first offsets have to be known.
 */
public record FetchedBatches(ByteBuffer batches, List<AbortedTransaction> aborted) {}
