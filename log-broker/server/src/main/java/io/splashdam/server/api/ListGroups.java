package io.splashdam.server.api;

import io.splashdam.broker.access.Permissions;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.cluster.security.ResourceType;
import io.splashdam.broker.coordinator.group.GroupAdmin;
import io.splashdam.broker.coordinator.group.ListGroupsResponse;
import java.util.HashSet;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.message.ListGroupsResponseData.ListedGroup;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * ListGroups (key 16), versions 0 to 5: returns all groups.
 *
 * <p>Version 1 adds the throttle time. Version 3 is flexible. Version 4 returns states and can filter by them
 * (KIP-518). Version 5 does the same for group types (KIP-848).
 *
 * <p>Without DESCRIBE on the cluster, it only returns the groups on which the client has DESCRIBE.
 */
record ListGroups(GroupAdmin admin) implements RequestHandler<ListGroupsRequestData> {

    @Override
    public CompletionStage<? extends ApiMessage> handle(ListGroupsRequestData request, RequestContext requestContext) {
        return admin.listGroups(new HashSet<>(request.statesFilter()), new HashSet<>(request.typesFilter()))
                .thenApply(response -> toWire(response, requestContext.permissions()));
    }

    private static ListGroupsResponseData toWire(ListGroupsResponse response, Permissions permissions) {
        ListGroupsResponseData data =
                new ListGroupsResponseData().setErrorCode(response.error().code());
        response.groups()
                .forEach(group -> data.groups()
                        .add(new ListedGroup()
                                .setGroupId(group.groupId())
                                .setProtocolType(group.protocolType())
                                .setGroupState(group.state())
                                .setGroupType(group.type())));
        if (!permissions.allowsCluster(AclOperation.DESCRIBE)) {
            data.groups()
                    .removeIf(group -> !permissions.allows(AclOperation.DESCRIBE, ResourceType.GROUP, group.groupId()));
        }
        return data;
    }
}
