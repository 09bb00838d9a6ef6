package io.splashdam.broker.coordinator.transaction;

import io.splashdam.broker.cluster.ErrorCode;

/**
 * Represents the response to a producer: the producer id and epoch to continue with. Both are -1 if there is an error.
 *
 * @param needsProducerId whether nothing was decided and the request must be repeated with a new producer id
 */
public record ProducerIdResponse(ErrorCode error, long producerId, short epoch, boolean needsProducerId) {
    static final ProducerIdResponse NEEDS_PRODUCER_ID =
            new ProducerIdResponse(ErrorCode.NONE, Transaction.NO_PRODUCER_ID, Transaction.NO_EPOCH, true);

    /** Returns the response for an error. */
    public static ProducerIdResponse failed(ErrorCode error) {
        return new ProducerIdResponse(error, Transaction.NO_PRODUCER_ID, Transaction.NO_EPOCH, false);
    }

    static ProducerIdResponse of(Transaction transaction) {
        return new ProducerIdResponse(ErrorCode.NONE, transaction.producerId(), transaction.epoch(), false);
    }
}
