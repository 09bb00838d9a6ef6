package io.splashdam.server.api.group;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.coordinator.group.GroupCoordinator;
import io.splashdam.broker.coordinator.group.classic.JoinRequest;
import io.splashdam.broker.coordinator.group.classic.JoinResponse;
import io.splashdam.broker.coordinator.group.classic.JoinResponse.JoinedMember;
import io.splashdam.broker.coordinator.group.classic.MemberProtocol;
import io.splashdam.server.api.request.Futures;
import io.splashdam.server.api.request.RequestContext;
import io.splashdam.server.api.request.RequestHandler;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.JoinGroupResponseData.JoinGroupResponseMember;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * JoinGroup (key 11), versions 0 to 9: lets a member join the next generation of its group.
 *
 * <p>Version 1 adds the rebalance timeout; in version 0, the session timeout is used instead. From version 4, a new
 * member first receives its id, then joins with it (KIP-394). Version 5 adds static members (KIP-345). Version 6 is
 * flexible. Version 7 returns the protocol type (KIP-559). Version 8 adds the reason (KIP-800). From version 9, the
 * response can tell the leader to skip the assignment (KIP-814).
 *
 * <p>Requires READ on the group.
 */
record JoinGroup(GroupCoordinator groups) implements RequestHandler<JoinGroupRequestData> {
    private static final int FIRST_WITH_REBALANCE_TIMEOUT = 1;
    private static final int FIRST_WITH_KNOWN_MEMBER_ID = 4;
    private static final int FIRST_WITH_NULL_PROTOCOL = 7;
    private static final int FIRST_WITH_SKIPPED_ASSIGNMENT = 9;

    @Override
    public CompletionStage<? extends ApiMessage> handle(JoinGroupRequestData request, RequestContext requestContext) {
        short version = requestContext.version();
        if (!requestContext.permissions().authorizeGroup(AclOperation.READ, request.groupId())) {
            return Futures.completed(new JoinGroupResponseData()
                    .setErrorCode(ErrorCode.GROUP_AUTHORIZATION_FAILED.code())
                    .setProtocolName(version < FIRST_WITH_NULL_PROTOCOL ? "" : null));
        }

        return groups.onBehalfOf(requestContext.permissions().owner())
                .joinGroup(toCore(request, requestContext))
                .thenApply(response -> toWire(response, version));
    }

    private static JoinRequest toCore(JoinGroupRequestData request, RequestContext requestContext) {
        List<MemberProtocol> protocols = new ArrayList<>(request.protocols().size());
        for (JoinGroupRequestProtocol protocol : request.protocols()) {
            protocols.add(new MemberProtocol(protocol.name(), protocol.metadata()));
        }
        boolean hasRebalanceTimeout = requestContext.version() >= FIRST_WITH_REBALANCE_TIMEOUT;
        return new JoinRequest(
                request.groupId(),
                request.memberId(),
                request.groupInstanceId(),
                requestContext.clientId(),
                requestContext.host(),
                request.sessionTimeoutMs(),
                hasRebalanceTimeout ? request.rebalanceTimeoutMs() : request.sessionTimeoutMs(),
                request.protocolType(),
                protocols,
                requestContext.version() >= FIRST_WITH_KNOWN_MEMBER_ID,
                requestContext.version() >= FIRST_WITH_SKIPPED_ASSIGNMENT,
                orEmpty(request.reason()));
    }

    private static String orEmpty(@Nullable String text) {
        return text == null ? "" : text;
    }

    private static JoinGroupResponseData toWire(JoinResponse response, short version) {
        String protocolName = response.protocolName();
        JoinGroupResponseData data = new JoinGroupResponseData()
                .setErrorCode(response.error().code())
                .setGenerationId(response.generation())
                .setProtocolType(response.protocolType())
                .setProtocolName(protocolName == null && version < FIRST_WITH_NULL_PROTOCOL ? "" : protocolName)
                .setLeader(response.leader())
                .setMemberId(response.memberId());
        if (version >= FIRST_WITH_SKIPPED_ASSIGNMENT) {
            data.setSkipAssignment(response.skipAssignment());
        }
        for (JoinedMember member : response.members()) {
            data.members()
                    .add(new JoinGroupResponseMember()
                            .setMemberId(member.memberId())
                            .setGroupInstanceId(member.groupInstanceId())
                            .setMetadata(member.metadata()));
        }
        return data;
    }
}
