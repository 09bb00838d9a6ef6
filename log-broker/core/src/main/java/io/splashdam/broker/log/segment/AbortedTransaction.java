package io.splashdam.broker.log.segment;

import io.splashdam.broker.producer.CompletedTransaction;

/**
 * Describes an entry of the transaction index: a transaction whose abort marker is in this partition.
 *
 * @param producerId the producer of the transaction
 * @param firstOffset the offset of the first record
 * @param lastOffset the offset of the abort marker
 * @param lastStableOffset the last stable offset of the partition after the marker. A read that ends at or below it
 *     does not need later entries
 */
public record AbortedTransaction(long producerId, long firstOffset, long lastOffset, long lastStableOffset) {
    /** Returns the index entry for a transaction that has ended with an abort marker. */
    public static AbortedTransaction of(CompletedTransaction completed) {
        return new AbortedTransaction(
                completed.producerId(), completed.firstOffset(), completed.lastOffset(), completed.lastStableOffset());
    }
}
