package io.splashdam.server.api.group;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.coordinator.group.GroupAdmin;
import io.splashdam.server.api.request.AuditEvents;
import io.splashdam.server.api.request.Refusals;
import io.splashdam.server.api.request.RequestContext;
import io.splashdam.server.api.request.RequestHandler;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DeleteGroupsResponseData;
import org.apache.kafka.common.message.DeleteGroupsResponseData.DeletableGroupResult;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * DeleteGroups (key 42), versions 0 to 3: deletes empty groups of all types, with their offsets or share state.
 *
 * <p>Version 1 adds the throttle time. Version 2 is flexible. Version 3 adds error messages.
 *
 * <p>Requires DELETE on each group.
 */
record DeleteGroups(GroupAdmin admin) implements RequestHandler<DeleteGroupsRequestData> {
    private static final int FIRST_WITH_MESSAGE = 3;

    @Override
    public CompletionStage<? extends ApiMessage> handle(
            DeleteGroupsRequestData request, RequestContext requestContext) {
        Refusals.Groups ids = Refusals.ofGroups(
                requestContext.permissions(), AclOperation.DELETE, new LinkedHashSet<>(request.groupsNames()));
        List<String> groups = ids.allowed();
        return admin.deleteGroups(groups).thenApply(errors -> {
            DeleteGroupsResponseData response = new DeleteGroupsResponseData();
            for (int i = 0; i < groups.size(); i++) {
                if (errors.get(i).isNone()) {
                    requestContext.permissions().audit(AuditEvents.ofRequest("DeleteGroups", groups.get(i)));
                }
                response.results().add(result(groups.get(i), errors.get(i), requestContext.version()));
            }
            ids.refused()
                    .forEach(id -> response.results()
                            .add(result(id, ErrorCode.GROUP_AUTHORIZATION_FAILED, requestContext.version())));
            return response;
        });
    }

    private static DeletableGroupResult result(String group, ErrorCode error, short version) {
        DeletableGroupResult result =
                new DeletableGroupResult().setGroupId(group).setErrorCode(error.code());
        if (version >= FIRST_WITH_MESSAGE && error == ErrorCode.GROUP_ID_NOT_FOUND) {
            result.setErrorMessage("Group " + group + " not found.");
        }
        return result;
    }
}
