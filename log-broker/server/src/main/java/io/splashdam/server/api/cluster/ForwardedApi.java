package io.splashdam.server.api.cluster;

import io.splashdam.broker.access.Caller;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.controller.Controller.Outcome;
import io.splashdam.broker.observe.EventLine;
import io.splashdam.server.api.request.Futures;
import io.splashdam.server.api.request.Refusals;
import io.splashdam.server.api.request.RequestContext;
import io.splashdam.server.api.request.RequestHandler;
import io.splashdam.server.forward.ControllerClient;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import org.apache.kafka.common.message.AddRaftVoterResponseData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.ApiMessageType;
import org.apache.kafka.common.message.DescribeQuorumRequestData;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.ElectLeadersResponseData;
import org.apache.kafka.common.message.ElectLeadersResponseData.PartitionResult;
import org.apache.kafka.common.message.ElectLeadersResponseData.ReplicaElectionResult;
import org.apache.kafka.common.message.ListPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.RemoveRaftVoterResponseData;
import org.apache.kafka.common.message.UnregisterBrokerResponseData;
import org.apache.kafka.common.message.UnregisterControllerResponseData;
import org.apache.kafka.common.message.UpdateFeaturesResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * The APIs that a broker in a cluster passes to the active controller unchanged (KIP-590): ElectLeaders (key 43),
 * AlterPartitionReassignments (45), ListPartitionReassignments (46), DescribeQuorum (55), UpdateFeatures (57),
 * UnregisterBroker (64), AddRaftVoter (80), RemoveRaftVoter (81) and UnregisterController (94).
 *
 * <p>If no controller responds, the error is REQUEST_TIMED_OUT, as in Kafka. The change may still take effect.
 *
 * <p>DescribeQuorum and ListPartitionReassignments require DESCRIBE on the cluster, and the others ALTER.
 */
final class ForwardedApi implements RequestHandler<ApiMessage> {
    static final List<Integer> KEYS = List.of(43, 45, 46, 55, 57, 64, 80, 81, 94);

    private final BiFunction<ByteBuffer, @Nullable Caller, CompletableFuture<ByteBuffer>> forward;

    ForwardedApi(BiFunction<ByteBuffer, @Nullable Caller, CompletableFuture<ByteBuffer>> forward) {
        this.forward = forward;
    }

    @Override
    public CompletionStage<? extends ApiMessage> handle(ApiMessage request, RequestContext requestContext) {
        ApiMessage unauthorized = authorize(request, requestContext);
        if (unauthorized != null) {
            return Futures.completed(unauthorized);
        }
        Caller caller = requestContext.permissions().caller();
        return new ControllerClient(bytes -> forward.apply(bytes, caller))
                .send(request, requestContext.version(), requestContext.clientId())
                .exceptionally(
                        failure -> failed(request, requestContext.version(), ControllerClient.outcomeOf(failure)));
    }

    /** Returns the refusal of one of these APIs, or null if it is allowed. A single node uses this too. */
    static @Nullable ApiMessage authorize(ApiMessage request, RequestContext requestContext) {
        boolean isRead = request instanceof DescribeQuorumRequestData
                || request instanceof ListPartitionReassignmentsRequestData;
        Outcome refusal =
                Refusals.ofCluster(requestContext.permissions(), isRead ? AclOperation.DESCRIBE : AclOperation.ALTER);
        if (refusal == null && !isRead) {
            String name = request.getClass().getSimpleName().replace("RequestData", "");
            requestContext
                    .permissions()
                    .audit(EventLine.of("admin.requested").with("request", name).with("content", request));
        }
        return refusal == null ? null : failed(request, requestContext.version(), refusal);
    }

    private static ApiMessage failed(ApiMessage request, short version, Outcome outcome) {
        short error = outcome.error().code();
        String text = outcome.message();
        return switch (ApiMessageType.fromApiKey(request.apiKey())) {
            case ELECT_LEADERS -> failedElection((ElectLeadersRequestData) request, version, error, text);
            case ALTER_PARTITION_REASSIGNMENTS ->
                Reassignments.failed((AlterPartitionReassignmentsRequestData) request, error, text);
            case LIST_PARTITION_REASSIGNMENTS ->
                Reassignments.failed((ListPartitionReassignmentsRequestData) request, error, text);
            case DESCRIBE_QUORUM ->
                new DescribeQuorumResponseData().setErrorCode(error).setErrorMessage(text);
            case UPDATE_FEATURES ->
                new UpdateFeaturesResponseData().setErrorCode(error).setErrorMessage(text);
            case UNREGISTER_BROKER ->
                new UnregisterBrokerResponseData().setErrorCode(error).setErrorMessage(text);
            case ADD_RAFT_VOTER ->
                new AddRaftVoterResponseData().setErrorCode(error).setErrorMessage(text);
            case REMOVE_RAFT_VOTER ->
                new RemoveRaftVoterResponseData().setErrorCode(error).setErrorMessage(text);
            case UNREGISTER_CONTROLLER ->
                new UnregisterControllerResponseData().setErrorCode(error).setErrorMessage(text);

            default -> throw new IllegalStateException("Expected a forwarded API, but got key " + request.apiKey());
        };
    }

    /** Returns the error for each partition, because version 0 has no error code for the whole response. */
    private static ApiMessage failedElection(ElectLeadersRequestData request, short version, short error, String text) {
        ElectLeadersResponseData response = new ElectLeadersResponseData().setErrorCode(version == 0 ? 0 : error);
        if (request.topicPartitions() == null) {
            return response;
        }
        for (ElectLeadersRequestData.TopicPartitions topic : request.topicPartitions()) {
            List<PartitionResult> partitions = topic.partitions().stream()
                    .map(number -> new PartitionResult()
                            .setPartitionId(number)
                            .setErrorCode(error)
                            .setErrorMessage(text))
                    .toList();
            response.replicaElectionResults()
                    .add(new ReplicaElectionResult().setTopic(topic.topic()).setPartitionResult(partitions));
        }
        return response;
    }
}
