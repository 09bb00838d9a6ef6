package io.splashdam.server.api.transaction;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.controller.Topics;
import io.splashdam.broker.coordinator.ShardPartitioner;
import io.splashdam.broker.coordinator.group.GroupCoordinator;
import io.splashdam.broker.coordinator.transaction.AddPartitionsRequest;
import io.splashdam.broker.coordinator.transaction.TransactionCoordinator;
import io.splashdam.server.api.request.Futures;
import io.splashdam.server.api.request.Refusals;
import io.splashdam.server.api.request.RequestContext;
import io.splashdam.server.api.request.RequestHandler;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddOffsetsToTxnResponseData;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * AddOffsetsToTxn (key 25), versions 0 to 4: adds the offsets of a consumer group to a producer's transaction.
 *
 * <p>Version 2 returns PRODUCER_FENCED instead of INVALID_PRODUCER_EPOCH. Version 3 is flexible. Version 4 adds
 * TRANSACTION_ABORTABLE. Clients with {@code transaction.version=2} do not need this request, see {@link
 * TxnOffsetCommit}.
 *
 * <p>Requires WRITE on the transactional id and READ on the group.
 */
record AddOffsetsToTxn(Topics topics, GroupCoordinator groups, TransactionCoordinator transactions)
        implements RequestHandler<AddOffsetsToTxnRequestData> {
    private static final int FIRST_WITH_FENCED = 2;

    @Override
    public CompletionStage<? extends ApiMessage> handle(
            AddOffsetsToTxnRequestData request, RequestContext requestContext) {
        ErrorCode refusal = Refusals.ofTransactionalOffsets(
                requestContext.permissions(), request.transactionalId(), request.groupId());
        if (!refusal.isNone()) {
            return Futures.completed(response(refusal, requestContext.version()));
        }
        return topics.findOrCreateOffsets()
                .thenCompose(offsets -> offsets.isDone()
                        ? add(request).thenApply(error -> response(error, requestContext.version()))
                        : Futures.completed(response(ErrorCode.COORDINATOR_NOT_AVAILABLE, requestContext.version())));
    }

    private CompletionStage<ErrorCode> add(AddOffsetsToTxnRequestData request) {
        TopicPartition offsets = new TopicPartition(ClusterImage.OFFSETS_TOPIC, groups.partitionFor(request.groupId()));
        if (offsets.partition() == ShardPartitioner.NO_PARTITION) {
            // Another broker has created the topic, and the metadata of this one does not have it yet.
            return Futures.completed(ErrorCode.COORDINATOR_NOT_AVAILABLE);
        }
        AddPartitionsRequest add = new AddPartitionsRequest(
                request.transactionalId(), request.producerId(), request.producerEpoch(), Set.of(offsets), false);
        return transactions.add(add).thenApply(result -> result.of(offsets));
    }

    private static AddOffsetsToTxnResponseData response(ErrorCode error, short version) {
        ErrorCode returned = error == ErrorCode.PRODUCER_FENCED && version < FIRST_WITH_FENCED
                ? ErrorCode.INVALID_PRODUCER_EPOCH
                : error;
        return new AddOffsetsToTxnResponseData().setErrorCode(returned.code());
    }
}
