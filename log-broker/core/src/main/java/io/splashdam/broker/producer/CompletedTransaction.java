package io.splashdam.broker.producer;

/**
 * Describes a transaction that was ended by a marker. Aborted transactions are added to the transaction index.
 *
 * @param firstOffset the offset of its first record in this partition
 * @param lastOffset the offset of the marker
 * @param lastStableOffset the partition's last stable offset after the marker is committed: the first offset of the
 *     oldest open transaction, or the offset after the marker
 */
public record CompletedTransaction(
        long producerId, long firstOffset, long lastOffset, boolean isAborted, long lastStableOffset) {}
