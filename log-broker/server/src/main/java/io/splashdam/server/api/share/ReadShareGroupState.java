package io.splashdam.server.api.share;

import io.splashdam.broker.coordinator.share.ShareCoordinator;
import io.splashdam.broker.coordinator.share.ShareState;
import io.splashdam.broker.coordinator.share.StateBatch;
import io.splashdam.broker.coordinator.share.StateRequest;
import io.splashdam.server.api.request.RequestContext;
import io.splashdam.server.api.request.RequestHandler;
import io.splashdam.server.wire.ExhaustedField;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.ReadShareGroupStateRequestData;
import org.apache.kafka.common.message.ReadShareGroupStateRequestData.PartitionData;
import org.apache.kafka.common.message.ReadShareGroupStateRequestData.ReadStateData;
import org.apache.kafka.common.message.ReadShareGroupStateResponseData;
import org.apache.kafka.common.message.ReadShareGroupStateResponseData.PartitionResult;
import org.apache.kafka.common.message.ReadShareGroupStateResponseData.ReadStateResult;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * ReadShareGroupState (key 84), version 0: returns the state of share partitions to their leader, and fences earlier
 * leaders.
 *
 * <p>Requires CLUSTER_ACTION on the cluster.
 */
record ReadShareGroupState(ShareCoordinator coordinator) implements RequestHandler<ReadShareGroupStateRequestData> {
    @Override
    public CompletionStage<? extends ApiMessage> handle(
            ReadShareGroupStateRequestData request, RequestContext requestContext) {
        StateCalls calls = new StateCalls(coordinator, request.groupId(), requestContext);
        for (ReadStateData topic : request.topics()) {
            for (PartitionData each : topic.partitions()) {
                calls.add(topic.topicId(), each.partition(), key -> new StateRequest.Read(key, each.leaderEpoch()));
            }
        }
        return calls.results(
                        ReadShareGroupState::encode,
                        (id, partitions) -> new ReadStateResult().setTopicId(id).setPartitions(partitions))
                .thenApply(new ReadShareGroupStateResponseData()::setResults);
    }

    private static PartitionResult encode(StateCalls.PartitionResult from) {
        ShareState state = from.state();
        PartitionResult result = new PartitionResult()
                .setPartition(from.partition())
                .setErrorCode(from.errorCode())
                .setErrorMessage(from.message())
                .setStateEpoch(state.stateEpoch())
                .setStartOffset(state.startOffset());
        for (StateBatch batch : state.batches()) {
            result.stateBatches()
                    .add(new ReadShareGroupStateResponseData.StateBatch()
                            .setFirstOffset(batch.firstOffset())
                            .setLastOffset(batch.lastOffset())
                            .setDeliveryState(batch.state().code())
                            .setDeliveryCount((short) batch.deliveryCount()));
        }
        return ExhaustedField.add(result, state.exhaustedCount());
    }
}
