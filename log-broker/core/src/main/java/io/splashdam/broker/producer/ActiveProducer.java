package io.splashdam.broker.producer;

/**
 * Describes the state of one producer in a partition, as returned by DescribeProducers (KIP-664).
 *
 * @param lastSequence the sequence number of its last record; -1 if it has written none with its current epoch
 * @param lastTimestampMs the timestamp of its last batch
 * @param coordinatorEpoch the epoch of the coordinator that wrote its last transaction marker; -1 if there is none
 * @param transactionStartOffset the first offset of its open transaction; -1 if none is open
 */
public record ActiveProducer(
        long producerId,
        short epoch,
        int lastSequence,
        long lastTimestampMs,
        int coordinatorEpoch,
        long transactionStartOffset) {}
