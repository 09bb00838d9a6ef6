package io.splashdam.server.api.share;

import io.splashdam.broker.coordinator.share.DeliveryState;
import io.splashdam.broker.coordinator.share.ShareCoordinator;
import io.splashdam.broker.coordinator.share.SharePartitionKey;
import io.splashdam.broker.coordinator.share.ShareState;
import io.splashdam.broker.coordinator.share.StateBatch;
import io.splashdam.broker.coordinator.share.StateRequest;
import io.splashdam.server.api.request.RequestContext;
import io.splashdam.server.api.request.RequestHandler;
import io.splashdam.server.wire.ExhaustedField;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.WriteShareGroupStateRequestData;
import org.apache.kafka.common.message.WriteShareGroupStateRequestData.PartitionData;
import org.apache.kafka.common.message.WriteShareGroupStateRequestData.WriteStateData;
import org.apache.kafka.common.message.WriteShareGroupStateResponseData;
import org.apache.kafka.common.message.WriteShareGroupStateResponseData.PartitionResult;
import org.apache.kafka.common.message.WriteShareGroupStateResponseData.WriteStateResult;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * WriteShareGroupState (key 85), versions 0 and 1: stores changes of share partitions for their leader. The response is
 * sent when they are committed.
 *
 * <p>Version 1 adds the delivery complete count (KIP-1226). Unlike Kafka, the coordinator refuses a batch without offsets
 * or with an unknown state.
 *
 * <p>Requires CLUSTER_ACTION on the cluster.
 */
record WriteShareGroupState(ShareCoordinator coordinator) implements RequestHandler<WriteShareGroupStateRequestData> {
    @Override
    public CompletionStage<? extends ApiMessage> handle(
            WriteShareGroupStateRequestData request, RequestContext requestContext) {
        StateCalls calls = new StateCalls(coordinator, request.groupId(), requestContext);
        for (WriteStateData topic : request.topics()) {
            for (PartitionData each : topic.partitions()) {
                calls.add(topic.topicId(), each.partition(), key -> decode(key, each));
            }
        }
        return calls.results(
                        WriteShareGroupState::encode,
                        (id, partitions) ->
                                new WriteStateResult().setTopicId(id).setPartitions(partitions))
                .thenApply(new WriteShareGroupStateResponseData()::setResults);
    }

    private static StateRequest decode(SharePartitionKey key, PartitionData from) {
        List<StateBatch> batches = from.stateBatches().stream()
                .map(batch -> new StateBatch(
                        batch.firstOffset(),
                        batch.lastOffset(),
                        DeliveryState.of(batch.deliveryState()),
                        batch.deliveryCount()))
                .toList();
        ShareState change = new ShareState(
                from.stateEpoch(),
                from.startOffset(),
                from.deliveryCompleteCount(),
                ExhaustedField.read(from),
                batches);
        return new StateRequest.Write(key, from.leaderEpoch(), change);
    }

    private static PartitionResult encode(StateCalls.PartitionResult from) {
        return new PartitionResult()
                .setPartition(from.partition())
                .setErrorCode(from.errorCode())
                .setErrorMessage(from.message());
    }
}
