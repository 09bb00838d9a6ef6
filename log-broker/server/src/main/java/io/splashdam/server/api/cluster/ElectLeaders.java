package io.splashdam.server.api.cluster;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.server.api.request.Futures;
import io.splashdam.server.api.request.RequestContext;
import io.splashdam.server.api.request.RequestHandler;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.ElectLeadersRequestData.TopicPartitions;
import org.apache.kafka.common.message.ElectLeadersRequestData.TopicPartitionsCollection;
import org.apache.kafka.common.message.ElectLeadersResponseData;
import org.apache.kafka.common.message.ElectLeadersResponseData.PartitionResult;
import org.apache.kafka.common.message.ElectLeadersResponseData.ReplicaElectionResult;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * ElectLeaders (key 43), versions 0 to 2: starts leader elections (KIP-183, KIP-460).
 *
 * <p>Version 1 adds the type of election and an error code for the whole response. Version 2 is flexible.
 *
 * <p>With one node, each partition is led by its only replica, so an election is never needed. Partitions that the
 * request names get the error ELECTION_NOT_NEEDED. As in Kafka, the response to a request for all partitions then
 * contains only the topics.
 *
 * <p>This class serves a single node. In a cluster, the controller responds ({@link ForwardedApi}).
 *
 * <p>Requires ALTER on the cluster.
 */
record ElectLeaders(Supplier<ClusterImage> images) implements RequestHandler<ElectLeadersRequestData> {
    private static final byte PREFERRED = 0;
    private static final byte UNCLEAN = 1;

    @Override
    public CompletionStage<? extends ApiMessage> handle(
            ElectLeadersRequestData request, RequestContext requestContext) {
        ApiMessage unauthorized = ForwardedApi.authorize(request, requestContext);
        if (unauthorized != null) {
            return Futures.completed(unauthorized);
        }
        ElectLeadersResponseData response = new ElectLeadersResponseData();
        boolean isKnown = request.electionType() == PREFERRED || request.electionType() == UNCLEAN;
        TopicPartitionsCollection named = request.topicPartitions();
        if (!isKnown && (named == null || !named.isEmpty())) {
            response.setErrorCode(ErrorCode.INVALID_REQUEST.code());
        }
        if (named != null) {
            for (TopicPartitions topic : named) {
                response.replicaElectionResults()
                        .add(isKnown ? elected(topic) : refused(topic, request.electionType()));
            }
        } else if (isKnown) {
            for (TopicImage topic : images.get().topics()) {
                response.replicaElectionResults().add(new ReplicaElectionResult().setTopic(topic.name()));
            }
        }
        return Futures.completed(response);
    }

    private ReplicaElectionResult elected(TopicPartitions wanted) {
        TopicImage topic = images.get().topic(wanted.topic());
        ReplicaElectionResult result = new ReplicaElectionResult().setTopic(wanted.topic());
        for (int partition : wanted.partitions()) {
            result.partitionResult().add(elected(wanted.topic(), topic == null ? 0 : topic.partitions(), partition));
        }
        return result;
    }

    private static ReplicaElectionResult refused(TopicPartitions wanted, byte electionType) {
        ReplicaElectionResult result = new ReplicaElectionResult().setTopic(wanted.topic());
        for (int partition : wanted.partitions()) {
            result.partitionResult()
                    .add(new PartitionResult()
                            .setPartitionId(partition)
                            .setErrorCode(ErrorCode.INVALID_REQUEST.code())
                            .setErrorMessage("Unknown election type " + electionType
                                    + "; the types are 0 (preferred) and 1 (unclean)."));
        }
        return result;
    }

    private PartitionResult elected(String topic, int partitions, int partition) {
        boolean isKnown = partition >= 0 && partition < partitions;
        return new PartitionResult()
                .setPartitionId(partition)
                .setErrorCode((isKnown ? ErrorCode.ELECTION_NOT_NEEDED : ErrorCode.UNKNOWN_TOPIC_OR_PARTITION).code())
                .setErrorMessage(
                        isKnown
                                ? "Leader election is not needed: broker "
                                        + images.get().nodeId() + " has the only replica."
                                : "There is no partition " + topic + "-" + partition + ".");
    }
}
