package io.splashdam.server.api.share;

import io.splashdam.broker.coordinator.share.ShareCoordinator;
import io.splashdam.broker.coordinator.share.StateRequest;
import io.splashdam.server.api.request.RequestContext;
import io.splashdam.server.api.request.RequestHandler;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.DeleteShareGroupStateRequestData;
import org.apache.kafka.common.message.DeleteShareGroupStateRequestData.DeleteStateData;
import org.apache.kafka.common.message.DeleteShareGroupStateRequestData.PartitionData;
import org.apache.kafka.common.message.DeleteShareGroupStateResponseData;
import org.apache.kafka.common.message.DeleteShareGroupStateResponseData.DeleteStateResult;
import org.apache.kafka.common.message.DeleteShareGroupStateResponseData.PartitionResult;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * DeleteShareGroupState (key 86), version 0: deletes the state of share partitions. Sent by the group coordinator.
 *
 * <p>Requires CLUSTER_ACTION on the cluster.
 */
record DeleteShareGroupState(ShareCoordinator coordinator) implements RequestHandler<DeleteShareGroupStateRequestData> {
    @Override
    public CompletionStage<? extends ApiMessage> handle(
            DeleteShareGroupStateRequestData request, RequestContext requestContext) {
        StateCalls calls = new StateCalls(coordinator, request.groupId(), requestContext);
        for (DeleteStateData topic : request.topics()) {
            for (PartitionData each : topic.partitions()) {
                calls.add(topic.topicId(), each.partition(), StateRequest.Delete::new);
            }
        }
        return calls.results(
                        DeleteShareGroupState::encode,
                        (id, partitions) ->
                                new DeleteStateResult().setTopicId(id).setPartitions(partitions))
                .thenApply(new DeleteShareGroupStateResponseData()::setResults);
    }

    private static PartitionResult encode(StateCalls.PartitionResult from) {
        return new PartitionResult()
                .setPartition(from.partition())
                .setErrorCode(from.errorCode())
                .setErrorMessage(from.message());
    }
}
