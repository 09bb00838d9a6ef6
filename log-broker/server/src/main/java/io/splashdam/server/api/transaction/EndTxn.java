package io.splashdam.server.api.transaction;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.coordinator.transaction.EndTransactionRequest;
import io.splashdam.broker.coordinator.transaction.TransactionCoordinator;
import io.splashdam.server.api.request.Futures;
import io.splashdam.server.api.request.RequestContext;
import io.splashdam.server.api.request.RequestHandler;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * EndTxn (key 26), versions 0 to 5: commits or aborts a transaction. The response is sent when the decision has been
 * persisted; the transaction markers are written afterwards.
 *
 * <p>Version 2 returns PRODUCER_FENCED instead of INVALID_PRODUCER_EPOCH. Version 3 is flexible. Version 4 adds
 * TRANSACTION_ABORTABLE. Version 5 increases the producer epoch with each transaction, and returns it with the producer
 * id (KIP-890).
 *
 * <p>Requires WRITE on the transactional id.
 */
record EndTxn(TransactionCoordinator transactions) implements RequestHandler<EndTxnRequestData> {
    private static final int FIRST_WITH_FENCED = 2;
    private static final int FIRST_OF_VERSION_2 = 5;

    @Override
    public CompletionStage<? extends ApiMessage> handle(EndTxnRequestData request, RequestContext requestContext) {
        if (!requestContext.permissions().authorizeTransaction(AclOperation.WRITE, request.transactionalId())) {
            return Futures.completed(
                    new EndTxnResponseData().setErrorCode(ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED.code()));
        }

        boolean isVersion2 = requestContext.version() >= FIRST_OF_VERSION_2;
        EndTransactionRequest end = new EndTransactionRequest(
                request.transactionalId(),
                request.producerId(),
                request.producerEpoch(),
                request.committed(),
                isVersion2);
        return transactions.endTransaction(end).thenApply(result -> {
            ErrorCode error =
                    result.error() == ErrorCode.PRODUCER_FENCED && requestContext.version() < FIRST_WITH_FENCED
                            ? ErrorCode.INVALID_PRODUCER_EPOCH
                            : result.error();
            EndTxnResponseData response = new EndTxnResponseData().setErrorCode(error.code());
            return isVersion2 ? response.setProducerId(result.producerId()).setProducerEpoch(result.epoch()) : response;
        });
    }
}
