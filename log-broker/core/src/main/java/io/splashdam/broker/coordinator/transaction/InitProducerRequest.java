package io.splashdam.broker.coordinator.transaction;

/**
 * Represents an InitProducerId request of a transactional producer.
 *
 * @param expectedProducerId the producer's current id (KIP-360); -1 if it has just started
 * @param expectedEpoch the producer's current epoch; -1 if it has just started
 */
public record InitProducerRequest(String transactionalId, int timeoutMs, long expectedProducerId, short expectedEpoch) {
    boolean isExpecting() {
        return expectedProducerId != Transaction.NO_PRODUCER_ID || expectedEpoch != Transaction.NO_EPOCH;
    }
}
