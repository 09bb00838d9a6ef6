package io.splashdam.broker.coordinator.transaction;

import io.splashdam.broker.cluster.ErrorCode;
import org.jspecify.annotations.Nullable;

/**
 * Handles EndTxn requests in each state of a transaction.
 *
 * <p>With transaction version 2 the epoch shows whether a request is a retry (KIP-890): a retry has the epoch before
 * the current one, a new request has the current epoch.
 *
 * <pre>
 *  version 2        abort, retried   abort, new   commit, retried   commit, new
 *  Empty            fenced           next epoch   fenced            invalid
 *  CompleteAbort    success          next epoch   invalid           invalid
 *  CompleteCommit   invalid          next epoch   success           invalid
 * </pre>
 *
 * <p>While the markers of a transaction are being written, every request fails with CONCURRENT_TRANSACTIONS and the
 * client retries. The producer already has the response for this transaction, and may try to end the next one, possibly
 * an empty one.
 */
final class EndTransaction {
    private EndTransaction() {}

    /**
     * The result of an EndTxn request.
     *
     * @param error NONE if the transaction is ended now or was already ended
     * @param prepared the state to append; null if nothing is appended
     * @param needsProducerId whether the request must be repeated with a new producer id
     */
    record Result(ErrorCode error, @Nullable Transaction prepared, boolean needsProducerId) {
        private static final Result DONE = new Result(ErrorCode.NONE, null, false);
        private static final Result INVALID = refused(ErrorCode.INVALID_TXN_STATE);
        private static final Result FENCED = refused(ErrorCode.PRODUCER_FENCED);
        private static final Result BUSY = refused(ErrorCode.CONCURRENT_TRANSACTIONS);

        private static Result refused(ErrorCode error) {
            return new Result(error, null, false);
        }
    }

    /**
     * Decides how to handle a request.
     *
     * @param newProducerId replaces the producer id if its epochs are exhausted; -1 if none was requested yet
     */
    static Result decide(Transaction now, EndTransactionRequest request, long newProducerId, long wallMs) {
        if (now.state().isPrepared()) {
            return Result.BUSY;
        }
        return request.isVersion2()
                ? decideVersion2(now, request, newProducerId, wallMs)
                : decideVersion1(now, request, wallMs);
    }

    private static Result decideVersion1(Transaction now, EndTransactionRequest request, long wallMs) {
        if (now.producerId() != request.producerId()) {
            return Result.refused(ErrorCode.INVALID_PRODUCER_ID_MAPPING);
        }
        if (now.epoch() != request.epoch()) {
            return Result.FENCED;
        }
        return switch (now.state()) {
            case ONGOING -> new Result(ErrorCode.NONE, now.prepared(request.isCommit(), wallMs), false);
            case COMPLETE_COMMIT -> request.isCommit() ? Result.DONE : Result.INVALID;
            case COMPLETE_ABORT -> request.isCommit() ? Result.INVALID : Result.DONE;
            case PREPARE_COMMIT, PREPARE_ABORT -> Result.BUSY;
            case EMPTY, DEAD, PREPARE_EPOCH_FENCE -> Result.INVALID;
        };
    }

    private static Result decideVersion2(
            Transaction now, EndTransactionRequest request, long newProducerId, long wallMs) {
        boolean isRetryAfterRotation = now.previousProducerId() == request.producerId()
                && request.epoch() == Short.MAX_VALUE - 1
                && now.epoch() == 0;
        // Epoch Short.MAX_VALUE is only used to fence a producer. No client ever receives it.
        boolean isRetry = isRetryAfterRotation || now.epoch() == request.epoch() + 1 && now.epoch() != Short.MAX_VALUE;
        if (now.producerId() != request.producerId() && !isRetryAfterRotation) {
            return Result.refused(ErrorCode.INVALID_PRODUCER_ID_MAPPING);
        }
        boolean isCurrent = now.epoch() == request.epoch();
        return switch (now.state()) {
            case ONGOING -> isCurrent ? prepared(now, request, newProducerId, wallMs) : Result.FENCED;
            case EMPTY -> isCurrent ? withoutOpenTransaction(now, request, newProducerId, wallMs) : Result.FENCED;
            case PREPARE_COMMIT, PREPARE_ABORT -> Result.BUSY;
            case COMPLETE_COMMIT, COMPLETE_ABORT -> {
                if (isRetry) {
                    boolean isSame = request.isCommit() == (now.state() == TransactionState.COMPLETE_COMMIT);
                    yield isSame ? Result.DONE : Result.INVALID;
                }
                yield isCurrent ? withoutOpenTransaction(now, request, newProducerId, wallMs) : Result.FENCED;
            }
            case DEAD, PREPARE_EPOCH_FENCE -> Result.INVALID;
        };
    }

    /**
     * Handles a request without an open transaction. A commit is invalid. An abort raises the epoch, so that delayed
     * requests of earlier transactions are rejected.
     */
    private static Result withoutOpenTransaction(
            Transaction now, EndTransactionRequest request, long newProducerId, long wallMs) {
        return request.isCommit() ? Result.INVALID : prepared(now, request, newProducerId, wallMs);
    }

    private static Result prepared(Transaction now, EndTransactionRequest request, long newProducerId, long wallMs) {
        boolean isExhausted = now.isExhausted();
        if (isExhausted && newProducerId == Transaction.NO_PRODUCER_ID) {
            return new Result(ErrorCode.NONE, null, true);
        }
        long next = isExhausted ? newProducerId : Transaction.NO_PRODUCER_ID;
        return new Result(ErrorCode.NONE, now.preparedWithNextEpoch(request.isCommit(), next, wallMs), false);
    }
}
