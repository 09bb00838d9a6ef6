package io.splashdam.broker.coordinator.transaction;

/** Receives events that are of interest to operators. Called by the coordinator's thread; must not block. */
public interface TransactionListener {
    /** A listener that ignores all events. */
    TransactionListener NONE = new TransactionListener() {};

    /**
     * Called when a producer did not end its transaction in time. The producer is fenced and the transaction is
     * aborted.
     */
    default void onTimedOut(String transactionalId, long producerId, int timeoutMs) {}

    /** Called when an id is removed after {@code transactional.id.expiration.ms}, or earlier if it is abandoned. */
    default void onExpired(String transactionalId) {}

    /**
     * Called when an EndTxn request is rejected because it does not match the coordinator's state: no transaction is
     * open, or it ended with the other outcome.
     */
    default void onEndRejected(
            EndTransactionRequest request, TransactionState known, long knownProducerId, short knownEpoch) {}
}
