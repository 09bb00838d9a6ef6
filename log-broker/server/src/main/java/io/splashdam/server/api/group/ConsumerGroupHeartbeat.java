package io.splashdam.server.api.group;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.coordinator.assignor.Assignment;
import io.splashdam.broker.coordinator.group.GroupCoordinator;
import io.splashdam.broker.coordinator.group.consumer.ConsumerHeartbeatRequest;
import io.splashdam.broker.coordinator.group.consumer.ConsumerHeartbeatResponse;
import io.splashdam.server.api.request.Futures;
import io.splashdam.server.api.request.RequestContext;
import io.splashdam.server.api.request.RequestHandler;
import io.splashdam.server.api.request.TopicIds;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * ConsumerGroupHeartbeat (key 68), versions 0 and 1: lets members of the consumer protocol join a group, stay in it and
 * leave it (KIP-848).
 *
 * <p>Version 0 is flexible, and the broker generates the member id. From version 1, the client generates it, and may
 * subscribe by a regular expression.
 *
 * <p>Requires READ on the group and DESCRIBE on the subscribed topics. A regular expression only matches such topics.
 */
record ConsumerGroupHeartbeat(GroupCoordinator groups) implements RequestHandler<ConsumerGroupHeartbeatRequestData> {
    private static final int FIRST_WITH_CLIENTS_ID = 1;

    @Override
    public CompletionStage<? extends ApiMessage> handle(
            ConsumerGroupHeartbeatRequestData request, RequestContext requestContext) {
        if (!requestContext.permissions().authorizeGroup(AclOperation.READ, request.groupId())) {
            return Futures.completed(
                    new ConsumerGroupHeartbeatResponseData().setErrorCode(ErrorCode.GROUP_AUTHORIZATION_FAILED.code()));
        }
        for (String topic : Objects.requireNonNullElse(request.subscribedTopicNames(), List.<String>of())) {
            if (!requestContext.permissions().authorizeTopic(AclOperation.DESCRIBE, topic)) {
                return Futures.completed(new ConsumerGroupHeartbeatResponseData()
                        .setErrorCode(ErrorCode.TOPIC_AUTHORIZATION_FAILED.code()));
            }
        }
        return groups.onBehalfOf(requestContext.permissions().owner())
                .consumerHeartbeat(toCore(request, requestContext), requestContext.version() >= FIRST_WITH_CLIENTS_ID)
                .thenApply(ConsumerGroupHeartbeat::toWire);
    }

    private static ConsumerHeartbeatRequest toCore(
            ConsumerGroupHeartbeatRequestData request, RequestContext requestContext) {
        return new ConsumerHeartbeatRequest(
                request.groupId(),
                request.memberId(),
                request.memberEpoch(),
                request.instanceId(),
                request.rackId(),
                request.rebalanceTimeoutMs(),
                request.subscribedTopicNames(),
                request.subscribedTopicRegex(),
                request.serverAssignor(),
                owned(request.topicPartitions()),
                requestContext.clientId(),
                requestContext.host(),
                requestContext.permissions()::allowsDescribing);
    }

    private static @Nullable Assignment owned(
            @Nullable List<ConsumerGroupHeartbeatRequestData.TopicPartitions> topics) {
        if (topics == null) {
            return null;
        }
        Map<UUID, List<Integer>> owned = new HashMap<>();
        topics.forEach(topic -> owned.computeIfAbsent(TopicIds.fromWire(topic.topicId()), id -> new ArrayList<>())
                .addAll(topic.partitions()));
        return Assignment.of(owned);
    }

    private static ConsumerGroupHeartbeatResponseData toWire(ConsumerHeartbeatResponse response) {
        ConsumerGroupHeartbeatResponseData data = new ConsumerGroupHeartbeatResponseData()
                .setErrorCode(response.error().code())
                .setErrorMessage(response.message())
                .setMemberId(response.memberId().isEmpty() ? null : response.memberId())
                .setMemberEpoch(response.memberEpoch())
                .setHeartbeatIntervalMs(response.heartbeatIntervalMs());
        Assignment assignment = response.assignment();
        return assignment == null ? data : data.setAssignment(toWire(assignment));
    }

    private static ConsumerGroupHeartbeatResponseData.Assignment toWire(Assignment assignment) {
        ConsumerGroupHeartbeatResponseData.Assignment data = new ConsumerGroupHeartbeatResponseData.Assignment();
        assignment
                .partitions()
                .forEach((topicId, partitions) -> data.topicPartitions()
                        .add(new ConsumerGroupHeartbeatResponseData.TopicPartitions()
                                .setTopicId(TopicIds.toWire(topicId))
                                .setPartitions(new ArrayList<>(partitions))));
        return data;
    }
}
