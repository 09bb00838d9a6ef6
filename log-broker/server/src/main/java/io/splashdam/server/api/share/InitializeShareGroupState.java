package io.splashdam.server.api.share;

import io.splashdam.broker.coordinator.share.ShareCoordinator;
import io.splashdam.broker.coordinator.share.StateRequest;
import io.splashdam.broker.limit.Owner;
import io.splashdam.server.api.request.RequestContext;
import io.splashdam.server.api.request.RequestHandler;
import io.splashdam.server.wire.TaggedFields;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.InitializeShareGroupStateRequestData;
import org.apache.kafka.common.message.InitializeShareGroupStateRequestData.InitializeStateData;
import org.apache.kafka.common.message.InitializeShareGroupStateRequestData.PartitionData;
import org.apache.kafka.common.message.InitializeShareGroupStateResponseData;
import org.apache.kafka.common.message.InitializeShareGroupStateResponseData.InitializeStateResult;
import org.apache.kafka.common.message.InitializeShareGroupStateResponseData.PartitionResult;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * InitializeShareGroupState (key 83), version 0: creates or resets the state of share partitions. Sent by the group
 * coordinator.
 *
 * <p>Requires CLUSTER_ACTION on the cluster.
 */
record InitializeShareGroupState(ShareCoordinator coordinator)
        implements RequestHandler<InitializeShareGroupStateRequestData> {
    @Override
    public CompletionStage<? extends ApiMessage> handle(
            InitializeShareGroupStateRequestData request, RequestContext requestContext) {
        StateCalls calls = new StateCalls(coordinator, request.groupId(), requestContext);
        for (InitializeStateData topic : request.topics()) {
            for (PartitionData each : topic.partitions()) {
                calls.add(
                        topic.topicId(),
                        each.partition(),
                        key -> new StateRequest.Initialize(key, each.stateEpoch(), each.startOffset(), ownerOf(each)));
            }
        }
        return calls.results(
                        InitializeShareGroupState::encode,
                        (id, partitions) ->
                                new InitializeStateResult().setTopicId(id).setPartitions(partitions))
                .thenApply(new InitializeShareGroupStateResponseData()::setResults);
    }

    private static Owner ownerOf(PartitionData partition) {
        return TaggedFields.find(partition, StateRequest.Initialize.OWNER_TAG)
                .filter(field -> field.length == Long.BYTES)
                .map(field -> Owner.stored(ByteBuffer.wrap(field).getLong(), 0))
                .orElse(Owner.NONE);
    }

    private static PartitionResult encode(StateCalls.PartitionResult from) {
        return new PartitionResult()
                .setPartition(from.partition())
                .setErrorCode(from.errorCode())
                .setErrorMessage(from.message());
    }
}
