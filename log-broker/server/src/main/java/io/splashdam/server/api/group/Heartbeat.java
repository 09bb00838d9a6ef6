package io.splashdam.server.api.group;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.coordinator.group.GroupCoordinator;
import io.splashdam.broker.coordinator.group.classic.HeartbeatRequest;
import io.splashdam.server.api.request.Futures;
import io.splashdam.server.api.request.RequestContext;
import io.splashdam.server.api.request.RequestHandler;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * Heartbeat (key 12), versions 0 to 4: keeps a member in its group. The response tells the member when the group
 * rebalances.
 *
 * <p>Version 1 adds the throttle time, and version 3 static members. Version 4 is flexible.
 *
 * <p>Requires READ on the group.
 */
record Heartbeat(GroupCoordinator groups) implements RequestHandler<HeartbeatRequestData> {

    @Override
    public CompletionStage<? extends ApiMessage> handle(HeartbeatRequestData request, RequestContext requestContext) {
        if (!requestContext.permissions().authorizeGroup(AclOperation.READ, request.groupId())) {
            return Futures.completed(
                    new HeartbeatResponseData().setErrorCode(ErrorCode.GROUP_AUTHORIZATION_FAILED.code()));
        }

        return groups.heartbeat(new HeartbeatRequest(
                        request.groupId(), request.generationId(), request.memberId(), request.groupInstanceId()))
                .thenApply(error -> new HeartbeatResponseData().setErrorCode(error.code()));
    }
}
