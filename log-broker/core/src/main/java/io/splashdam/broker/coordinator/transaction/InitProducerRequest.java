package io.splashdam.broker.coordinator.transaction;

import io.splashdam.broker.limit.Owner;

/**
 * Represents an InitProducerId request of a transactional producer.
 *
 * @param expectedProducerId the producer's current id (KIP-360); -1 if it has just started
 * @param expectedEpoch the producer's current epoch; -1 if it has just started
 * @param owner the user for whom a new transactional id is counted
 */
public record InitProducerRequest(
        String transactionalId, int timeoutMs, long expectedProducerId, short expectedEpoch, Owner owner) {
    /** Creates a request of the broker's own process. */
    public InitProducerRequest(String transactionalId, int timeoutMs, long expectedProducerId, short expectedEpoch) {
        this(transactionalId, timeoutMs, expectedProducerId, expectedEpoch, Owner.NONE);
    }

    boolean isExpecting() {
        return expectedProducerId != Transaction.NO_PRODUCER_ID || expectedEpoch != Transaction.NO_EPOCH;
    }
}
