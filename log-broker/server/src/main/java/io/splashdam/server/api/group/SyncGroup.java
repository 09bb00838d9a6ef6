package io.splashdam.server.api.group;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.coordinator.group.GroupCoordinator;
import io.splashdam.broker.coordinator.group.classic.SyncRequest;
import io.splashdam.broker.coordinator.group.classic.SyncRequest.MemberAssignment;
import io.splashdam.broker.coordinator.group.classic.SyncResponse;
import io.splashdam.server.api.request.Futures;
import io.splashdam.server.api.request.RequestContext;
import io.splashdam.server.api.request.RequestHandler;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData.SyncGroupRequestAssignment;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * SyncGroup (key 14), versions 0 to 5: receives the assignments from the group's leader, and returns each member its
 * own.
 *
 * <p>Version 1 adds the throttle time, and version 3 static members. Version 4 is flexible. Version 5 verifies and
 * returns the protocol type and name (KIP-559).
 *
 * <p>Requires READ on the group.
 */
record SyncGroup(GroupCoordinator groups) implements RequestHandler<SyncGroupRequestData> {
    /** First version in which members send the protocol type and name (KIP-559). */
    private static final short FIRST_WITH_PROTOCOL = 5;

    @Override
    public CompletionStage<? extends ApiMessage> handle(SyncGroupRequestData request, RequestContext requestContext) {
        if (requestContext.version() >= FIRST_WITH_PROTOCOL
                && (request.protocolType() == null || request.protocolName() == null)) {
            return Futures.completed(
                    new SyncGroupResponseData().setErrorCode(ErrorCode.INCONSISTENT_GROUP_PROTOCOL.code()));
        }
        if (!requestContext.permissions().authorizeGroup(AclOperation.READ, request.groupId())) {
            return Futures.completed(
                    new SyncGroupResponseData().setErrorCode(ErrorCode.GROUP_AUTHORIZATION_FAILED.code()));
        }
        List<MemberAssignment> assignments =
                new ArrayList<>(request.assignments().size());
        for (SyncGroupRequestAssignment each : request.assignments()) {
            assignments.add(new MemberAssignment(each.memberId(), each.assignment()));
        }
        return groups.onBehalfOf(requestContext.permissions().owner())
                .syncGroup(new SyncRequest(
                        request.groupId(),
                        request.generationId(),
                        request.memberId(),
                        request.groupInstanceId(),
                        request.protocolType(),
                        request.protocolName(),
                        assignments))
                .thenApply(SyncGroup::toWire);
    }

    private static SyncGroupResponseData toWire(SyncResponse response) {
        return new SyncGroupResponseData()
                .setErrorCode(response.error().code())
                .setProtocolType(response.protocolType())
                .setProtocolName(response.protocolName())
                .setAssignment(response.assignment());
    }
}
