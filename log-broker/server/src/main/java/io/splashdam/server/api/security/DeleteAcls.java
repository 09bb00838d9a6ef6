package io.splashdam.server.api.security;

import io.splashdam.broker.access.Authorizer;
import io.splashdam.broker.access.Permissions;
import io.splashdam.broker.cluster.security.Acl;
import io.splashdam.broker.cluster.security.AclFilter;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.controller.Controller;
import io.splashdam.broker.controller.Controller.Outcome;
import io.splashdam.broker.controller.SecurityChanges;
import io.splashdam.server.api.request.AuditEvents;
import io.splashdam.server.api.request.Futures;
import io.splashdam.server.api.request.Refusals;
import io.splashdam.server.api.request.RequestContext;
import io.splashdam.server.api.request.RequestHandler;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.DeleteAclsRequestData;
import org.apache.kafka.common.message.DeleteAclsResponseData;
import org.apache.kafka.common.message.DeleteAclsResponseData.DeleteAclsFilterResult;
import org.apache.kafka.common.message.DeleteAclsResponseData.DeleteAclsMatchingAcl;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * DeleteAcls (key 31), versions 1 to 3: deletes the ACLs that match filters, all at the same moment (KIP-140).
 *
 * <p>Version 2 is flexible. Version 3 adds users as resources.
 *
 * <p>Requires ALTER on the cluster.
 */
record DeleteAcls(Controller controller, Authorizer authorizer) implements RequestHandler<DeleteAclsRequestData> {
    @Override
    public CompletionStage<? extends ApiMessage> handle(DeleteAclsRequestData request, RequestContext requestContext) {
        Permissions permissions = requestContext.permissions();
        List<AclFilter> filters = request.filters().stream()
                .map(each -> new AclFilter(
                        each.resourceTypeFilter(),
                        each.resourceNameFilter(),
                        each.patternTypeFilter(),
                        each.principalFilter(),
                        each.hostFilter(),
                        each.operation(),
                        each.permissionType()))
                .toList();
        Outcome refusal = Refusals.ofAcls(authorizer, permissions, AclOperation.ALTER);
        if (refusal == null && !filters.stream().allMatch(AclFilter::isValid)) {
            refusal = DescribeAcls.UNKNOWN_CODE;
        }
        var response = new DeleteAclsResponseData();
        if (refusal != null) {
            return Futures.completed(response.setFilterResults(Collections.nCopies(filters.size(), result(refusal))));
        }
        SecurityChanges security = controller.onBehalfOf(permissions.caller()).security();
        return security.deleteAcls(filters).thenApply(deletions -> {
            for (int i = 0; i < filters.size(); i++) {
                SecurityChanges.Deletion deletion = deletions.get(i);
                if (!deletion.outcome().isDone()) {
                    AuditEvents.record(
                            permissions,
                            AuditEvents.ofRequest("DeleteAcls", filters.get(i)),
                            false,
                            deletion.outcome());
                }
                deletion.acls().forEach(acl -> permissions.audit(AuditEvents.ofAcl("acl.deleted", acl)));
                response.filterResults()
                        .add(result(deletion.outcome())
                                .setMatchingAcls(deletion.acls().stream()
                                        .map(DeleteAcls::toWire)
                                        .toList()));
            }
            return response;
        });
    }

    private static DeleteAclsFilterResult result(Outcome outcome) {
        return new DeleteAclsFilterResult()
                .setErrorCode(outcome.error().code())
                .setErrorMessage(outcome.isDone() ? null : outcome.message());
    }

    private static DeleteAclsMatchingAcl toWire(Acl acl) {
        return new DeleteAclsMatchingAcl()
                .setErrorMessage(null)
                .setResourceType(acl.type().code())
                .setResourceName(acl.name())
                .setPatternType(acl.patternCode())
                .setPrincipal(acl.principal())
                .setHost(acl.host())
                .setOperation(acl.operation().code())
                .setPermissionType(acl.permissionCode());
    }
}
