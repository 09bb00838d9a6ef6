package io.splashdam.server.api.security;

import io.splashdam.broker.access.Authorizer;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.security.Acl;
import io.splashdam.broker.cluster.security.AclFilter;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.controller.Controller.Outcome;
import io.splashdam.server.api.request.Futures;
import io.splashdam.server.api.request.Refusals;
import io.splashdam.server.api.request.RequestContext;
import io.splashdam.server.api.request.RequestHandler;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.kafka.common.message.DescribeAclsRequestData;
import org.apache.kafka.common.message.DescribeAclsResponseData;
import org.apache.kafka.common.message.DescribeAclsResponseData.AclDescription;
import org.apache.kafka.common.message.DescribeAclsResponseData.DescribeAclsResource;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * DescribeAcls (key 29), versions 1 to 3: returns the ACLs that match a filter (KIP-140).
 *
 * <p>Version 2 is flexible. Version 3 adds users as resources.
 *
 * <p>Requires DESCRIBE on the cluster.
 */
record DescribeAcls(Supplier<ClusterImage> images, Authorizer authorizer)
        implements RequestHandler<DescribeAclsRequestData> {
    static final Outcome UNKNOWN_CODE = new Outcome(
            ErrorCode.INVALID_REQUEST,
            "The resource type, pattern type, operation or permission type is not valid here.",
            null);

    @Override
    public CompletionStage<? extends ApiMessage> handle(
            DescribeAclsRequestData request, RequestContext requestContext) {
        var filter = new AclFilter(
                request.resourceTypeFilter(),
                request.resourceNameFilter(),
                request.patternTypeFilter(),
                request.principalFilter(),
                request.hostFilter(),
                request.operation(),
                request.permissionType());
        Outcome refusal = Refusals.ofAcls(authorizer, requestContext.permissions(), AclOperation.DESCRIBE);
        if (refusal == null && !filter.isValid()) {
            refusal = UNKNOWN_CODE;
        }
        var response = new DescribeAclsResponseData();
        return Futures.completed(
                refusal == null
                        ? response.setResources(describe(filter))
                        : response.setErrorCode(refusal.error().code()).setErrorMessage(refusal.message()));
    }

    private List<DescribeAclsResource> describe(AclFilter filter) {
        Map<List<Object>, DescribeAclsResource> resources = new LinkedHashMap<>();
        for (Acl acl : images.get().security().acls()) {
            if (filter.matches(acl)) {
                DescribeAclsResource resource = resources.computeIfAbsent(
                        List.of(acl.type(), acl.name(), acl.isPrefixed()),
                        pattern -> new DescribeAclsResource()
                                .setResourceType(acl.type().code())
                                .setResourceName(acl.name())
                                .setPatternType(acl.patternCode()));
                resource.acls()
                        .add(new AclDescription()
                                .setPrincipal(acl.principal())
                                .setHost(acl.host())
                                .setOperation(acl.operation().code())
                                .setPermissionType(acl.permissionCode()));
            }
        }
        return List.copyOf(resources.values());
    }
}
