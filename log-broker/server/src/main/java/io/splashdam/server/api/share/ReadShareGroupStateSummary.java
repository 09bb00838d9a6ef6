package io.splashdam.server.api.share;

import io.splashdam.broker.coordinator.share.ShareCoordinator;
import io.splashdam.broker.coordinator.share.ShareState;
import io.splashdam.broker.coordinator.share.StateRequest;
import io.splashdam.server.api.request.RequestContext;
import io.splashdam.server.api.request.RequestHandler;
import io.splashdam.server.wire.ExhaustedField;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.ReadShareGroupStateSummaryRequestData;
import org.apache.kafka.common.message.ReadShareGroupStateSummaryRequestData.PartitionData;
import org.apache.kafka.common.message.ReadShareGroupStateSummaryRequestData.ReadStateSummaryData;
import org.apache.kafka.common.message.ReadShareGroupStateSummaryResponseData;
import org.apache.kafka.common.message.ReadShareGroupStateSummaryResponseData.PartitionResult;
import org.apache.kafka.common.message.ReadShareGroupStateSummaryResponseData.ReadStateSummaryResult;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * ReadShareGroupStateSummary (key 87), versions 0 and 1: returns the start offsets of share partitions. Sent by the group
 * coordinator.
 *
 * <p>Version 1 adds the delivery complete count (KIP-1226).
 *
 * <p>Requires CLUSTER_ACTION on the cluster.
 */
record ReadShareGroupStateSummary(ShareCoordinator coordinator)
        implements RequestHandler<ReadShareGroupStateSummaryRequestData> {
    @Override
    public CompletionStage<? extends ApiMessage> handle(
            ReadShareGroupStateSummaryRequestData request, RequestContext requestContext) {
        StateCalls calls = new StateCalls(coordinator, request.groupId(), requestContext);
        for (ReadStateSummaryData topic : request.topics()) {
            for (PartitionData each : topic.partitions()) {
                calls.add(topic.topicId(), each.partition(), StateRequest.ReadSummary::new);
            }
        }
        return calls.results(
                        ReadShareGroupStateSummary::encode,
                        (id, partitions) ->
                                new ReadStateSummaryResult().setTopicId(id).setPartitions(partitions))
                .thenApply(new ReadShareGroupStateSummaryResponseData()::setResults);
    }

    private static PartitionResult encode(StateCalls.PartitionResult from) {
        ShareState state = from.state();
        PartitionResult result = new PartitionResult()
                .setPartition(from.partition())
                .setErrorCode(from.errorCode())
                .setErrorMessage(from.message())
                .setStateEpoch(state.stateEpoch())
                .setLeaderEpoch(from.result().leaderEpoch())
                .setStartOffset(state.startOffset())
                .setDeliveryCompleteCount(state.deliveryCompleteCount());
        return ExhaustedField.add(result, state.exhaustedCount());
    }
}
