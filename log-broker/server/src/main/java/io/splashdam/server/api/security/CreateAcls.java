package io.splashdam.server.api.security;

import io.splashdam.broker.access.AddressRange;
import io.splashdam.broker.access.Authorizer;
import io.splashdam.broker.access.Permissions;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.security.Acl;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.cluster.security.ResourceType;
import io.splashdam.broker.controller.Controller.Outcome;
import io.splashdam.broker.controller.LimitedSecurityChanges;
import io.splashdam.broker.controller.SecurityChanges;
import io.splashdam.server.api.request.AuditEvents;
import io.splashdam.server.api.request.Futures;
import io.splashdam.server.api.request.Refusals;
import io.splashdam.server.api.request.RequestContext;
import io.splashdam.server.api.request.RequestHandler;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.CreateAclsResponseData;
import org.apache.kafka.common.message.CreateAclsResponseData.AclCreationResult;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * CreateAcls (key 30), versions 1 to 3 (KIP-140). All valid ACLs of a request take effect at the same moment.
 *
 * <p>Version 2 is flexible. Version 3 adds users as resources.
 *
 * <p>Requires ALTER on the cluster.
 */
record CreateAcls(LimitedSecurityChanges changes, Authorizer authorizer)
        implements RequestHandler<CreateAclsRequestData> {
    @Override
    public CompletionStage<? extends ApiMessage> handle(CreateAclsRequestData request, RequestContext requestContext) {
        Permissions permissions = requestContext.permissions();
        Outcome refusal = Refusals.ofAcls(authorizer, permissions, AclOperation.ALTER);
        var response = new CreateAclsResponseData();
        List<Acl> valid = new ArrayList<>();
        List<AclCreationResult> pending = new ArrayList<>();
        for (var each : request.creations()) {
            Acl acl = Acl.of(
                    each.resourceType(),
                    each.resourceName(),
                    each.resourcePatternType(),
                    each.principal(),
                    each.host(),
                    each.operation(),
                    each.permissionType());
            Outcome problem = refusal == null ? check(acl) : refusal;
            var result = new AclCreationResult();
            response.results().add(result);
            if (problem == null) {
                valid.add(Objects.requireNonNull(acl));
                pending.add(result);
            } else {
                report(problem, result);
            }
        }
        if (valid.isEmpty()) {
            return Futures.completed(response);
        }
        SecurityChanges security = changes.onBehalfOf(permissions.caller());
        return security.createAcls(valid).thenApply(outcomes -> {
            for (int i = 0; i < valid.size(); i++) {
                AuditEvents.record(permissions, AuditEvents.ofAcl("acl.created", valid.get(i)), false, outcomes.get(i));
                report(outcomes.get(i), pending.get(i));
            }
            return response;
        });
    }

    private static @Nullable Outcome check(@Nullable Acl acl) {
        if (acl == null) {
            return DescribeAcls.UNKNOWN_CODE;
        }
        if (acl.type() == ResourceType.CLUSTER && !acl.name().equals(ResourceType.CLUSTER_NAME)) {
            return invalid("The name of the cluster resource must be " + ResourceType.CLUSTER_NAME + ".");
        }
        if (acl.name().isEmpty()) {
            return invalid("The name of the resource is empty. Use * for all resources.");
        }
        if (!acl.principal().contains(":")) {
            return invalid("The principal needs a type, as in User:alice.");
        }
        boolean isBadHost =
                acl.host().isEmpty() || (acl.host().contains("/") && AddressRange.parse(acl.host()) == null);
        return isBadHost ? invalid("The host must be *, an IP address, or a range such as 10.0.0.0/8.") : null;
    }

    private static Outcome invalid(String message) {
        return new Outcome(ErrorCode.INVALID_REQUEST, message, null);
    }

    private static void report(Outcome outcome, AclCreationResult result) {
        result.setErrorCode(outcome.error().code()).setErrorMessage(outcome.message());
    }
}
