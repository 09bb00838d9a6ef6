package io.splashdam.server.api.group;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.coordinator.group.GroupAdmin;
import io.splashdam.broker.coordinator.group.streams.StreamsGroupDescription;
import io.splashdam.broker.limit.Owner;
import io.splashdam.broker.telemetry.RemoteReports;
import io.splashdam.server.api.request.Futures;
import io.splashdam.server.api.request.RequestContext;
import io.splashdam.server.api.request.RequestHandler;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.StreamsGroupTopologyDescriptionUpdateRequestData;
import org.apache.kafka.common.message.StreamsGroupTopologyDescriptionUpdateResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.MessageUtil;
import org.jspecify.annotations.Nullable;

/**
 * StreamsGroupTopologyDescriptionUpdate (key 93), version 0: receives the processors of a streams group from a member (KIP-1331).
 *
 * <p>A broker without a console responds like Kafka without a plugin for descriptions. Requires READ on the group.
 */
record StreamsGroupTopologyDescriptionUpdate(GroupAdmin admin, RemoteReports reports)
        implements RequestHandler<StreamsGroupTopologyDescriptionUpdateRequestData> {
    @Override
    public CompletionStage<? extends ApiMessage> handle(
            StreamsGroupTopologyDescriptionUpdateRequestData request, RequestContext requestContext) {
        if (!requestContext.permissions().authorizeGroup(AclOperation.READ, request.groupId())) {
            return Futures.completed(response(ErrorCode.GROUP_AUTHORIZATION_FAILED, null));
        } else if (!reports.isEnabled()) {
            return Futures.completed(
                    response(ErrorCode.UNSUPPORTED_VERSION, "The broker has no console, so it keeps no topologies."));
        }
        // A large topology must not delay the coordinator's thread.
        return admin.describeStreamsGroups(List.of(request.groupId()))
                .thenApplyAsync(
                        groups -> update(
                                request,
                                groups.get(0),
                                requestContext.permissions().owner()),
                        requestContext.turns()::execute);
    }

    private StreamsGroupTopologyDescriptionUpdateResponseData update(
            StreamsGroupTopologyDescriptionUpdateRequestData request, StreamsGroupDescription group, Owner owner) {
        if (!group.error().isNone()) {
            return response(group.error(), group.message());
        } else if (group.members().stream()
                .noneMatch(each -> each.member().memberId().equals(request.memberId()))) {
            return response(ErrorCode.UNKNOWN_MEMBER_ID, "The member is not in the group.");
        } else if (group.topology() == null || group.topology().epoch() != request.topologyEpoch()) {
            return response(ErrorCode.INVALID_REQUEST, "The group has another topology epoch.");
        }
        var description = request.topologyDescription();
        String refusal = reports.descriptions()
                .put(
                        request.groupId(),
                        () -> DescribedNodes.of(description),
                        MessageUtil.toByteBufferAccessor(description, (short) 0).buffer(),
                        owner);
        return response(
                refusal == null ? ErrorCode.NONE : ErrorCode.STREAMS_TOPOLOGY_DESCRIPTION_UPDATE_FAILED, refusal);
    }

    private static StreamsGroupTopologyDescriptionUpdateResponseData response(
            ErrorCode error, @Nullable String message) {
        return new StreamsGroupTopologyDescriptionUpdateResponseData()
                .setErrorCode(error.code())
                .setErrorMessage(message);
    }
}
