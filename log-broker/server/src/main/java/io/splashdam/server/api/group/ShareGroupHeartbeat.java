package io.splashdam.server.api.group;

import io.splashdam.broker.access.Permissions;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.coordinator.assignor.Assignment;
import io.splashdam.broker.coordinator.group.GroupCoordinator;
import io.splashdam.broker.coordinator.group.ShareGroupRequests;
import io.splashdam.broker.coordinator.group.share.ShareHeartbeatRequest;
import io.splashdam.broker.coordinator.group.share.ShareHeartbeatResponse;
import io.splashdam.broker.coordinator.host.ShareGroupActivation;
import io.splashdam.server.api.request.Futures;
import io.splashdam.server.api.request.RequestContext;
import io.splashdam.server.api.request.RequestHandler;
import io.splashdam.server.api.request.TopicIds;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * ShareGroupHeartbeat (key 76), version 1: lets members join a share group, stay in it and leave it (KIP-932).
 *
 * <p>Version 0 belonged to the early access of Kafka 4.0, and is not supported.
 *
 * <p>Requires READ on the group and DESCRIBE on the subscribed topics.
 */
record ShareGroupHeartbeat(ShareGroupActivation activation, GroupCoordinator groups)
        implements RequestHandler<ShareGroupHeartbeatRequestData> {

    @Override
    public CompletionStage<? extends ApiMessage> handle(
            ShareGroupHeartbeatRequestData request, RequestContext requestContext) {
        var heartbeat = new ShareHeartbeatRequest(
                request.groupId(),
                request.memberId(),
                request.memberEpoch(),
                request.rackId(),
                request.subscribedTopicNames(),
                requestContext.clientId(),
                requestContext.host());
        return answer(heartbeat, requestContext.permissions()).thenApply(ShareGroupHeartbeat::toWire);
    }

    private CompletionStage<ShareHeartbeatResponse> answer(ShareHeartbeatRequest request, Permissions permissions) {
        if (!permissions.authorizeGroup(AclOperation.READ, request.groupId())) {
            return refused(ErrorCode.GROUP_AUTHORIZATION_FAILED, null);
        }
        for (String topic : Objects.requireNonNullElse(request.topicNames(), List.<String>of())) {
            if (!permissions.authorizeTopic(AclOperation.DESCRIBE, topic)) {
                return refused(ErrorCode.TOPIC_AUTHORIZATION_FAILED, null);
            }
        }
        ShareGroupRequests shares = groups.onBehalfOf(permissions.owner()).shares();
        if (!request.isJoining() || request.defect() != null) {
            return shares.heartbeat(request);
        }
        return activation
                .ensure()
                .thenCompose(outcome ->
                        outcome.isDone() ? shares.heartbeat(request) : refused(outcome.error(), outcome.message()));
    }

    private static CompletionStage<ShareHeartbeatResponse> refused(ErrorCode error, @Nullable String message) {
        return Futures.completed(ShareHeartbeatResponse.failed(error, message));
    }

    private static ShareGroupHeartbeatResponseData toWire(ShareHeartbeatResponse response) {
        Assignment assignment = response.assignment();
        return new ShareGroupHeartbeatResponseData()
                .setErrorCode(response.error().code())
                .setErrorMessage(response.message())
                .setMemberId(response.memberId())
                .setMemberEpoch(response.memberEpoch())
                .setHeartbeatIntervalMs(response.heartbeatIntervalMs())
                .setAssignment(assignment == null ? null : toWire(assignment));
    }

    private static ShareGroupHeartbeatResponseData.Assignment toWire(Assignment assignment) {
        var data = new ShareGroupHeartbeatResponseData.Assignment();
        assignment
                .partitions()
                .forEach((topicId, partitions) -> data.topicPartitions()
                        .add(new ShareGroupHeartbeatResponseData.TopicPartitions()
                                .setTopicId(TopicIds.toWire(topicId))
                                .setPartitions(new ArrayList<>(partitions))));
        return data;
    }
}
