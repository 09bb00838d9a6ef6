package io.splashdam.server.api.transaction;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.controller.Controller;
import io.splashdam.broker.coordinator.transaction.InitProducerRequest;
import io.splashdam.broker.coordinator.transaction.TransactionCoordinator;
import io.splashdam.broker.supervision.RepeatLog;
import io.splashdam.server.api.request.Futures;
import io.splashdam.server.api.request.RequestContext;
import io.splashdam.server.api.request.RequestHandler;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * InitProducerId (key 22), versions 0 to 5: returns a producer id and epoch, for idempotent and for transactional
 * producers.
 *
 * <p>Version 2 is flexible. From version 3, a producer sends its current id and epoch (KIP-360); without a
 * transactional id, it nevertheless gets a new id. Version 4 returns PRODUCER_FENCED instead of INVALID_PRODUCER_EPOCH.
 * Version 5 adds TRANSACTION_ABORTABLE. Version 6, two-phase commit (KIP-939), is not supported, because it is not
 * stable yet.
 *
 * <p>Requires WRITE on the transactional id. Without one, it requires WRITE on any topic or IDEMPOTENT_WRITE on the
 * cluster.
 */
record InitProducerId(Controller controller, TransactionCoordinator transactions)
        implements RequestHandler<InitProducerIdRequestData> {
    private static final short FIRST_EPOCH = 0;
    private static final short NO_EPOCH = -1;
    private static final long NO_PRODUCER_ID = -1;
    private static final int FIRST_WITH_FENCED = 4;

    private static final RepeatLog log = RepeatLog.of(InitProducerId.class);

    @Override
    public CompletionStage<? extends ApiMessage> handle(
            InitProducerIdRequestData request, RequestContext requestContext) {
        String transactionalId = request.transactionalId();
        if (transactionalId == null && !requestContext.permissions().authorizeIdempotence()) {
            return Futures.completed(refused(ErrorCode.CLUSTER_AUTHORIZATION_FAILED));
        }
        if (transactionalId != null
                && !requestContext.permissions().authorizeTransaction(AclOperation.WRITE, transactionalId)) {
            return Futures.completed(refused(ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED));
        }
        if ((request.producerId() == NO_PRODUCER_ID) != (request.producerEpoch() == NO_EPOCH)) {
            // The request has a producer id without an epoch, or an epoch without an id.
            return Futures.completed(refused(ErrorCode.INVALID_REQUEST));
        }
        if (transactionalId != null) {
            return transactional(transactionalId, request, requestContext);
        }
        return controller.nextProducerId().handle((id, failure) -> {
            if (failure != null) {
                log.error("Cannot generate a producer id", failure);
                return refused(ErrorCode.COORDINATOR_NOT_AVAILABLE);
            }
            return new InitProducerIdResponseData().setProducerId(id).setProducerEpoch(FIRST_EPOCH);
        });
    }

    private CompletionStage<InitProducerIdResponseData> transactional(
            String transactionalId, InitProducerIdRequestData request, RequestContext requestContext) {
        InitProducerRequest requested = new InitProducerRequest(
                transactionalId,
                request.transactionTimeoutMs(),
                request.producerId(),
                request.producerEpoch(),
                requestContext.permissions().owner());
        return transactions.initProducer(requested).thenApply(result -> {
            ErrorCode error =
                    result.error() == ErrorCode.PRODUCER_FENCED && requestContext.version() < FIRST_WITH_FENCED
                            ? ErrorCode.INVALID_PRODUCER_EPOCH
                            : result.error();
            return new InitProducerIdResponseData()
                    .setErrorCode(error.code())
                    .setProducerId(result.producerId())
                    .setProducerEpoch(result.epoch());
        });
    }

    private static InitProducerIdResponseData refused(ErrorCode error) {
        return new InitProducerIdResponseData().setErrorCode(error.code()).setProducerEpoch(NO_EPOCH);
    }
}
