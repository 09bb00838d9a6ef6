package io.splashdam.server.api.topic;

import io.splashdam.broker.access.Permissions;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.controller.Topics;
import io.splashdam.server.api.request.AuditEvents;
import io.splashdam.server.api.request.Futures;
import io.splashdam.server.api.request.Refusals;
import io.splashdam.server.api.request.RequestContext;
import io.splashdam.server.api.request.RequestHandler;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsAssignment;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreatePartitionsResponseData;
import org.apache.kafka.common.message.CreatePartitionsResponseData.CreatePartitionsTopicResult;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * CreatePartitions (key 37), versions 0 to 3: adds partitions to topics (KIP-195).
 *
 * <p>Version 2 is flexible. Version 3 adds THROTTLING_QUOTA_EXCEEDED (KIP-599).
 *
 * <p>On a single node, replica assignments must consist of this node alone. The timeout of the request is ignored: the
 * response is sent when this broker has applied the change, or when no controller has responded.
 *
 * <p>Requires ALTER on each topic.
 */
record CreatePartitions(Supplier<ClusterImage> images, Topics topics)
        implements RequestHandler<CreatePartitionsRequestData> {
    private static final int FIRST_WITH_THROTTLING = 3;

    @Override
    public CompletionStage<? extends ApiMessage> handle(
            CreatePartitionsRequestData request, RequestContext requestContext) {
        Map<String, Long> counts =
                request.topics().stream().collect(Collectors.groupingBy(topic -> topic.name(), Collectors.counting()));
        List<CompletionStage<CreatePartitionsTopicResult>> parts = new ArrayList<>();
        for (CreatePartitionsTopic topic : request.topics()) {
            Long count = counts.remove(topic.name());
            if (count != null) {
                boolean isTwice = count > 1;
                parts.add(
                        isTwice
                                ? Futures.completed(
                                        result(topic, ErrorCode.INVALID_REQUEST, "The request names this topic twice."))
                                : grow(topic, request.validateOnly(), requestContext));
            }
        }
        return Futures.combine(parts, results -> new CreatePartitionsResponseData().setResults(results));
    }

    private CompletionStage<CreatePartitionsTopicResult> grow(
            CreatePartitionsTopic topic, boolean validateOnly, RequestContext requestContext) {
        Permissions permissions = requestContext.permissions();
        if (!permissions.authorizeTopic(AclOperation.ALTER, topic.name())) {
            return Futures.completed(
                    result(topic, ErrorCode.TOPIC_AUTHORIZATION_FAILED, Refusals.message(AclOperation.ALTER, "topic")));
        }
        TopicImage known = images.get().topic(topic.name());
        // In a cluster, the topic may exist although this broker does not know it yet.
        long partitions = validateOnly ? 0 : (long) topic.count() - (known == null ? 0 : known.partitions());
        List<CreatePartitionsAssignment> assignments = topic.assignments();
        return requestContext
                .throttle()
                .mutate(
                        partitions,
                        requestContext.version() >= FIRST_WITH_THROTTLING,
                        () -> topics.onBehalfOf(permissions.caller())
                                .addPartitions(
                                        topic.name(),
                                        topic.count(),
                                        assignments == null ? null : brokers(assignments),
                                        validateOnly))
                .thenApply(outcome -> AuditEvents.record(
                        permissions, AuditEvents.ofRequest("CreatePartitions", topic.name()), validateOnly, outcome))
                .thenApply(outcome ->
                        result(topic, outcome.error(), outcome.error().isNone() ? null : outcome.message()));
    }

    private static List<List<Integer>> brokers(List<CreatePartitionsAssignment> assignments) {
        return assignments.stream().map(CreatePartitionsAssignment::brokerIds).toList();
    }

    private static CreatePartitionsTopicResult result(
            CreatePartitionsTopic topic, ErrorCode error, @Nullable String message) {
        return new CreatePartitionsTopicResult()
                .setName(topic.name())
                .setErrorCode(error.code())
                .setErrorMessage(message);
    }
}
