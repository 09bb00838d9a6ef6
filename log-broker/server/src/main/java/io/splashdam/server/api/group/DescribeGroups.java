package io.splashdam.server.api.group;

import io.splashdam.broker.access.Permissions;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.coordinator.group.GroupAdmin;
import io.splashdam.broker.coordinator.group.GroupDescription;
import io.splashdam.broker.coordinator.group.GroupDescription.DescribedMember;
import io.splashdam.server.api.request.AuthorizedOperations;
import io.splashdam.server.api.request.Refusals;
import io.splashdam.server.api.request.RequestContext;
import io.splashdam.server.api.request.RequestHandler;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroup;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroupMember;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * DescribeGroups (key 15), versions 0 to 6: returns the state, members and assignments of groups.
 *
 * <p>Version 1 adds the throttle time, version 3 authorized operations, and version 4 instance ids. Version 5 is
 * flexible. Version 6 returns GROUP_ID_NOT_FOUND with a message for unknown groups; older versions describe them as
 * dead, without an error (KIP-1043).
 *
 * <p>Requires DESCRIBE on each group.
 */
record DescribeGroups(GroupAdmin admin) implements RequestHandler<DescribeGroupsRequestData> {
    private static final int FIRST_WITH_NOT_FOUND = 6;

    @Override
    public CompletionStage<? extends ApiMessage> handle(
            DescribeGroupsRequestData request, RequestContext requestContext) {
        Permissions permissions = requestContext.permissions();
        Refusals.Groups ids = Refusals.ofGroups(permissions, AclOperation.DESCRIBE, request.groups());
        short version = requestContext.version();
        boolean withOperations = request.includeAuthorizedOperations();
        return admin.describeGroups(ids.allowed()).thenApply(groups -> {
            var response = toWire(groups, version, withOperations, permissions);
            ids.refused()
                    .forEach(id -> response.groups()
                            .add(new DescribedGroup()
                                    .setGroupId(id)
                                    .setErrorCode(ErrorCode.GROUP_AUTHORIZATION_FAILED.code())));
            return response;
        });
    }

    private static DescribeGroupsResponseData toWire(
            List<GroupDescription> groups, short version, boolean withOperations, Permissions permissions) {
        DescribeGroupsResponseData response = new DescribeGroupsResponseData();
        for (GroupDescription group : groups) {
            DescribedGroup described = toWire(group, version);
            if (withOperations && described.errorCode() == ErrorCode.NONE.code()) {
                described.setAuthorizedOperations(AuthorizedOperations.ofGroup(permissions, group.groupId()));
            }
            response.groups().add(described);
        }
        return response;
    }

    private static DescribedGroup toWire(GroupDescription group, short version) {
        DescribedGroup described = new DescribedGroup()
                .setErrorCode(group.error().code())
                .setGroupId(group.groupId())
                .setGroupState(group.state().kafkaName())
                .setProtocolType(group.protocolType())
                .setProtocolData(group.protocolName());
        if (group.error() == ErrorCode.GROUP_ID_NOT_FOUND) {
            if (version >= FIRST_WITH_NOT_FOUND) {
                described.setErrorMessage(group.message());
            } else {
                described.setErrorCode(ErrorCode.NONE.code());
            }
        }
        for (DescribedMember member : group.members()) {
            described
                    .members()
                    .add(new DescribedGroupMember()
                            .setMemberId(member.memberId())
                            .setGroupInstanceId(member.groupInstanceId())
                            .setClientId(member.clientId())
                            .setClientHost(member.clientHost())
                            .setMemberMetadata(member.metadata())
                            .setMemberAssignment(member.assignment()));
        }
        return described;
    }
}
