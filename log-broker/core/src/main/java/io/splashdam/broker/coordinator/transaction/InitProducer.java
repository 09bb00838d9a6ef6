package io.splashdam.broker.coordinator.transaction;

import io.splashdam.broker.cluster.ErrorCode;
import org.jspecify.annotations.Nullable;

/**
 * Handles InitProducerId requests: a producer starts, or continues after an error (KIP-360). The next epoch fences any
 * other producer with the same transactional id. If that producer has an open transaction, the transaction is aborted
 * first and the new producer must retry.
 */
final class InitProducer {
    private InitProducer() {}

    /**
     * The result of an InitProducerId request.
     *
     * @param next the state to append; null if nothing is appended
     * @param lastEpoch the epoch to remember for a producer that continues, to recognize a retry of its request
     * @param needsProducerId whether the request must be repeated with a new producer id
     */
    record Result(ErrorCode error, @Nullable Transaction next, short lastEpoch, boolean needsProducerId) {
        private static Result refused(ErrorCode error) {
            return new Result(error, null, Transaction.NO_EPOCH, false);
        }

        private static Result initialized(Transaction next, short lastEpoch) {
            return new Result(ErrorCode.NONE, next, lastEpoch, false);
        }

        private static final Result NEEDS_PRODUCER_ID = new Result(ErrorCode.NONE, null, Transaction.NO_EPOCH, true);
    }

    /**
     * Decides how to handle a request.
     *
     * @param now the current state; null if the transactional id is new
     * @param lastEpoch see {@link TransactionEntry#lastEpoch}
     * @param isVersion2 whether the broker uses transaction version 2
     * @param newProducerId a new producer id; -1 if none was requested yet
     */
    static Result decide(
            @Nullable Transaction now,
            short lastEpoch,
            InitProducerRequest request,
            boolean isVersion2,
            long newProducerId,
            long wallMs) {
        if (now == null) {
            return newProducerId == Transaction.NO_PRODUCER_ID
                    ? Result.NEEDS_PRODUCER_ID
                    : Result.initialized(
                            Transaction.first(newProducerId, request.timeoutMs(), wallMs), Transaction.NO_EPOCH);
        }
        if (now.state().isPrepared()) {
            return Result.refused(ErrorCode.CONCURRENT_TRANSACTIONS);
        }
        if (request.isExpecting() && !isKnown(now, request)) {
            return Result.refused(ErrorCode.PRODUCER_FENCED);
        }
        return switch (now.state()) {
            case PREPARE_COMMIT, PREPARE_ABORT -> Result.refused(ErrorCode.CONCURRENT_TRANSACTIONS);
            case ONGOING -> fence(now, isVersion2, newProducerId, wallMs);
            case EMPTY, COMPLETE_COMMIT, COMPLETE_ABORT -> bump(now, lastEpoch, request, newProducerId, wallMs);
            case DEAD, PREPARE_EPOCH_FENCE -> Result.refused(ErrorCode.INVALID_TXN_STATE);
        };
    }

    /**
     * Aborts the open transaction and fences its producer. With transaction version 2 the fenced producer can still ask
     * for the outcome of its transaction.
     */
    private static Result fence(Transaction now, boolean isVersion2, long newProducerId, long wallMs) {
        boolean isRotating = isVersion2 && now.isExhausted();
        if (isRotating && newProducerId == Transaction.NO_PRODUCER_ID) {
            return Result.NEEDS_PRODUCER_ID;
        }
        Transaction fenced = now.fenced(isVersion2, isRotating ? newProducerId : Transaction.NO_PRODUCER_ID, wallMs);
        short lastEpoch = isVersion2 ? now.epoch() : Transaction.NO_EPOCH;
        return new Result(ErrorCode.CONCURRENT_TRANSACTIONS, fenced, lastEpoch, false);
    }

    /**
     * Returns whether the producer id in the request is the current one, or the previous one whose epochs are
     * exhausted.
     */
    private static boolean isKnown(Transaction now, InitProducerRequest request) {
        return request.expectedProducerId() == now.producerId()
                || request.expectedProducerId() == now.previousProducerId()
                        && Transaction.isExhausted(request.expectedEpoch());
    }

    private static Result bump(
            Transaction now, short lastEpoch, InitProducerRequest request, long newProducerId, long wallMs) {
        boolean isCurrent = !request.isExpecting() || request.expectedEpoch() == now.epoch();
        short remembered = request.isExpecting() ? now.epoch() : Transaction.NO_EPOCH;
        if (!isCurrent && !(now.isExhausted() && request.expectedEpoch() == lastEpoch)) {
            // The producer retries because it did not receive the response. No other producer has started since then,
            // because that would have reset the last epoch.
            return request.expectedEpoch() == lastEpoch
                    ? Result.initialized(now.initialized(now.epoch(), request.timeoutMs(), wallMs), lastEpoch)
                    : Result.refused(ErrorCode.PRODUCER_FENCED);
        }
        if (!now.isExhausted()) {
            return Result.initialized(now.initialized(now.nextEpoch(), request.timeoutMs(), wallMs), remembered);
        }
        return newProducerId == Transaction.NO_PRODUCER_ID
                ? Result.NEEDS_PRODUCER_ID
                : Result.initialized(now.rotated(newProducerId, request.timeoutMs(), wallMs), remembered);
    }
}
