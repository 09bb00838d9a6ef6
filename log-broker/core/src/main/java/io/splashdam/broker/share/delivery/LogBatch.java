package io.splashdam.broker.share.delivery;

/**
 * Describes a batch of the log.
 *
 * @param isDeliverable false for a transaction marker, an empty batch, and aborted records that the group must not see
 */
public record LogBatch(OffsetRange offsets, int bytes, boolean isDeliverable) {}
