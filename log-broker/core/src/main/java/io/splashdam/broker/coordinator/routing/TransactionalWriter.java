package io.splashdam.broker.coordinator.routing;

/**
 * Identifies the producer of a transactional request.
 *
 * @param isVersion2 whether the request adds its partitions to the transaction (KIP-890)
 */
public record TransactionalWriter(String transactionalId, long producerId, short epoch, boolean isVersion2) {}
