package io.splashdam.server.api.cluster;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.server.api.request.Futures;
import io.splashdam.server.api.request.RequestContext;
import io.splashdam.server.api.request.RequestHandler;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignablePartition;
import org.apache.kafka.common.message.AlterPartitionReassignmentsResponseData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsResponseData.ReassignablePartitionResponse;
import org.apache.kafka.common.message.AlterPartitionReassignmentsResponseData.ReassignableTopicResponse;
import org.apache.kafka.common.message.ListPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.ListPartitionReassignmentsResponseData;
import org.apache.kafka.common.message.ListPartitionReassignmentsResponseData.OngoingPartitionReassignment;
import org.apache.kafka.common.message.ListPartitionReassignmentsResponseData.OngoingTopicReassignment;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * AlterPartitionReassignments (key 45), versions 0 and 1, and ListPartitionReassignments (key 46), version 0 (KIP-455).
 *
 * <p>This class serves a single node, where the only valid assignment is the present one. In a cluster, the controller
 * responds ({@link ForwardedApi}).
 *
 * <p>Requires ALTER on the cluster, or DESCRIBE for the list.
 */
record Reassignments(Supplier<ClusterImage> images) implements RequestHandler<ApiMessage> {
    @Override
    public CompletionStage<? extends ApiMessage> handle(ApiMessage request, RequestContext requestContext) {
        ApiMessage unauthorized = ForwardedApi.authorize(request, requestContext);
        if (unauthorized != null) {
            return Futures.completed(unauthorized);
        }
        return Futures.completed(
                request instanceof AlterPartitionReassignmentsRequestData alter
                        ? altered(alter, images.get())
                        : new ListPartitionReassignmentsResponseData().setErrorMessage(null));
    }

    /** Repeats the error for each partition, as Kafka does. */
    static ApiMessage failed(AlterPartitionReassignmentsRequestData request, short error, String text) {
        return respond(
                        request,
                        (topic, wanted) -> new ReassignablePartitionResponse()
                                .setPartitionIndex(wanted.partitionIndex())
                                .setErrorCode(error)
                                .setErrorMessage(null))
                .setErrorCode(error)
                .setErrorMessage(text);
    }

    /** Repeats the requested partitions, as Kafka does. */
    static ApiMessage failed(ListPartitionReassignmentsRequestData request, short error, String text) {
        var response =
                new ListPartitionReassignmentsResponseData().setErrorCode(error).setErrorMessage(text);
        if (request.topics() != null) {
            for (var topic : request.topics()) {
                var partitions = topic.partitionIndexes().stream()
                        .map(number -> new OngoingPartitionReassignment().setPartitionIndex(number))
                        .toList();
                response.topics()
                        .add(new OngoingTopicReassignment()
                                .setName(topic.name())
                                .setPartitions(partitions));
            }
        }
        return response;
    }

    private static ApiMessage altered(AlterPartitionReassignmentsRequestData request, ClusterImage image) {
        return respond(request, (topic, wanted) -> altered(topic, wanted, image))
                .setAllowReplicationFactorChange(request.allowReplicationFactorChange())
                .setErrorMessage(null);
    }

    private static ReassignablePartitionResponse altered(
            String name, ReassignablePartition wanted, ClusterImage image) {
        var result = new ReassignablePartitionResponse().setPartitionIndex(wanted.partitionIndex());
        TopicImage topic = image.topic(name);
        if (topic == null || wanted.partitionIndex() < 0 || wanted.partitionIndex() >= topic.partitions()) {
            return result.setErrorCode(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code())
                    .setErrorMessage("There is no such partition.");
        }
        if (wanted.replicas() == null) {
            return result.setErrorCode(ErrorCode.NO_REASSIGNMENT_IN_PROGRESS.code())
                    .setErrorMessage("There is no reassignment to cancel.");
        }
        return wanted.replicas().equals(List.of(image.nodeId()))
                ? result.setErrorMessage(null)
                : result.setErrorCode(ErrorCode.INVALID_REPLICA_ASSIGNMENT.code())
                        .setErrorMessage("Broker " + image.nodeId()
                                + " is a single node, so it has the only replica. Grow it to a cluster first.");
    }

    private static AlterPartitionReassignmentsResponseData respond(
            AlterPartitionReassignmentsRequestData request,
            BiFunction<String, ReassignablePartition, ReassignablePartitionResponse> result) {
        var response = new AlterPartitionReassignmentsResponseData();
        for (var topic : request.topics()) {
            var partitions = topic.partitions().stream()
                    .map(partition -> result.apply(topic.name(), partition))
                    .toList();
            response.responses()
                    .add(new ReassignableTopicResponse().setName(topic.name()).setPartitions(partitions));
        }
        return response;
    }
}
