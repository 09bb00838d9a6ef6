package io.splashdam.broker.coordinator.transaction;

/**
 * Represents an EndTxn request, which commits or aborts a transaction.
 *
 * @param isVersion2 whether the client expects a new epoch after each transaction (KIP-890)
 */
public record EndTransactionRequest(
        String transactionalId, long producerId, short epoch, boolean isCommit, boolean isVersion2) {}
