package io.splashdam.server.api.group;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.coordinator.group.GroupCoordinator;
import io.splashdam.broker.coordinator.group.classic.LeaveRequest;
import io.splashdam.broker.coordinator.group.classic.LeaveRequest.LeavingMember;
import io.splashdam.broker.coordinator.group.classic.LeaveResponse;
import io.splashdam.broker.coordinator.group.classic.LeaveResponse.LeftMember;
import io.splashdam.server.api.request.Futures;
import io.splashdam.server.api.request.RequestContext;
import io.splashdam.server.api.request.RequestHandler;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData.MemberIdentity;
import org.apache.kafka.common.message.LeaveGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupResponseData.MemberResponse;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * LeaveGroup (key 13), versions 0 to 5: removes members from a group. Sent by the members themselves or by an
 * administrator.
 *
 * <p>Version 1 adds the throttle time. From version 3, a request removes several members by member id or instance id
 * (KIP-345); before, it removes one. Version 4 is flexible. Version 5 adds the reason (KIP-800).
 *
 * <p>Requires READ on the group.
 */
record LeaveGroup(GroupCoordinator groups) implements RequestHandler<LeaveGroupRequestData> {
    private static final int FIRST_WITH_BATCHES = 3;

    @Override
    public CompletionStage<? extends ApiMessage> handle(LeaveGroupRequestData request, RequestContext requestContext) {
        if (!requestContext.permissions().authorizeGroup(AclOperation.READ, request.groupId())) {
            return Futures.completed(
                    new LeaveGroupResponseData().setErrorCode(ErrorCode.GROUP_AUTHORIZATION_FAILED.code()));
        }

        boolean isBatch = requestContext.version() >= FIRST_WITH_BATCHES;
        List<LeavingMember> members =
                isBatch ? members(request) : List.of(new LeavingMember(request.memberId(), null, ""));
        return groups.leaveGroup(new LeaveRequest(request.groupId(), members))
                .thenApply(isBatch ? LeaveGroup::toWire : LeaveGroup::toSingle);
    }

    private static List<LeavingMember> members(LeaveGroupRequestData request) {
        List<LeavingMember> members = new ArrayList<>(request.members().size());
        for (MemberIdentity member : request.members()) {
            members.add(new LeavingMember(member.memberId(), member.groupInstanceId(), orEmpty(member.reason())));
        }
        return members;
    }

    private static String orEmpty(@Nullable String text) {
        return text == null ? "" : text;
    }

    private static LeaveGroupResponseData toWire(LeaveResponse response) {
        LeaveGroupResponseData data =
                new LeaveGroupResponseData().setErrorCode(response.error().code());
        for (LeftMember member : response.members()) {
            data.members()
                    .add(new MemberResponse()
                            .setMemberId(member.memberId())
                            .setGroupInstanceId(member.groupInstanceId())
                            .setErrorCode(member.error().code()));
        }
        return data;
    }

    /** Encodes a response of older versions, which has one error code for the request and its only member. */
    private static LeaveGroupResponseData toSingle(LeaveResponse response) {
        ErrorCode error = response.error();
        if (error.isNone() && !response.members().isEmpty()) {
            error = response.members().get(0).error();
        }
        return new LeaveGroupResponseData().setErrorCode(error.code());
    }
}
