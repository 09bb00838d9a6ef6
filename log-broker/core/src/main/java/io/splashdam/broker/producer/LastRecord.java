package io.splashdam.broker.producer;

/**
 * Describes the last record of a producer, which the log cleaner must keep so that the producer can continue after a
 * restart. If no batch is left, this is its last transaction marker, which preserves the epoch.
 *
 * @param lastDataOffset the offset of the producer's last record; -1 if only a marker is left
 */
public record LastRecord(long lastDataOffset, short epoch) {}
