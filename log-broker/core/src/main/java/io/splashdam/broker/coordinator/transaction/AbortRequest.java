package io.splashdam.broker.coordinator.transaction;

/**
 * Identifies the transaction that an operator wants to abort.
 *
 * @param startMs tells transactions apart that have the same epoch, as they do with transaction version 1
 */
public record AbortRequest(String transactionalId, long producerId, int epoch, long startMs) {
    boolean matches(Transaction stored) {
        return stored.state() == TransactionState.ONGOING
                && stored.producerId() == producerId
                && stored.epoch() == epoch
                && stored.startMs() == startMs;
    }
}
