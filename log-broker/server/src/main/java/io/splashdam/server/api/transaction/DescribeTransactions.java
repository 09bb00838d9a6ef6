package io.splashdam.server.api.transaction;

import io.splashdam.broker.access.Permissions;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.coordinator.Slices;
import io.splashdam.broker.coordinator.transaction.DescribedTransaction;
import io.splashdam.broker.coordinator.transaction.Transaction;
import io.splashdam.broker.coordinator.transaction.TransactionCoordinator;
import io.splashdam.server.api.request.Futures;
import io.splashdam.server.api.request.RequestContext;
import io.splashdam.server.api.request.RequestHandler;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData.TopicData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData.TransactionState;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * DescribeTransactions (key 65), version 0: returns the state of transactional ids and the partitions of their open
 * transactions (KIP-664).
 *
 * <p>Requires DESCRIBE on each transactional id. Topics are left out unless the client has DESCRIBE on them.
 */
record DescribeTransactions(TransactionCoordinator transactions)
        implements RequestHandler<DescribeTransactionsRequestData> {

    @Override
    public CompletionStage<? extends ApiMessage> handle(
            DescribeTransactionsRequestData request, RequestContext requestContext) {
        Permissions permissions = requestContext.permissions();
        // A repeated id would multiply the response.
        List<String> ids = request.transactionalIds().stream().distinct().toList();
        return Slices.map(ids, id -> describe(id, permissions))
                .thenApply(all -> new DescribeTransactionsResponseData().setTransactionStates(all));
    }

    private CompletionStage<TransactionState> describe(String transactionalId, Permissions permissions) {
        return permissions.authorizeTransaction(AclOperation.DESCRIBE, transactionalId)
                ? transactions.describe(transactionalId).thenApply(found -> toWire(found, permissions))
                : Futures.completed(new TransactionState()
                        .setTransactionalId(transactionalId)
                        .setErrorCode(ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED.code()));
    }

    private static TransactionState toWire(DescribedTransaction described, Permissions permissions) {
        TransactionState state = new TransactionState()
                .setTransactionalId(described.transactionalId())
                .setErrorCode(described.error().code());
        Transaction transaction = described.transaction();
        if (transaction == null) {
            return state;
        }
        for (TopicPartition each : transaction.partitions()) {
            if (!permissions.allowsDescribing(each.topic())) {
                continue;
            }
            TopicData topic = state.topics().find(each.topic());
            if (topic == null) {
                topic = new TopicData().setTopic(each.topic());
                state.topics().add(topic);
            }
            topic.partitions().add(each.partition());
        }
        return state.setTransactionState(transaction.state().kafkaName())
                .setTransactionTimeoutMs(transaction.timeoutMs())
                .setTransactionStartTimeMs(transaction.startMs())
                .setProducerId(transaction.producerId())
                .setProducerEpoch(transaction.epoch());
    }
}
