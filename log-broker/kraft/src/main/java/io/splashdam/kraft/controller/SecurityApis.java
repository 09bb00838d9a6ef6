package io.splashdam.kraft.controller;

import io.splashdam.broker.cluster.security.ResourceType;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.AlterClientQuotasResponseData;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.CreateAclsResponseData;
import org.apache.kafka.common.message.DeleteAclsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AlterClientQuotasRequest;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.requests.CreateAclsRequest;
import org.apache.kafka.common.requests.DeleteAclsRequest;
import org.apache.kafka.common.requests.DeleteAclsResponse;
import org.apache.kafka.controller.Controller;

/** Handles CreateAcls, DeleteAcls and AlterClientQuotas. */
final class SecurityApis {
    private SecurityApis() {}

    static CompletableFuture<CreateAclsResponseData> createAcls(Controller controller, Request request) {
        var creations = request.data(CreateAclsRequestData.class).creations();
        for (var each : creations) {
            if (each.resourceType() == ResourceType.CLUSTER.code()
                    && !each.resourceName().equals(ResourceType.CLUSTER_NAME)) {
                throw Errors.INVALID_REQUEST.exception(
                        "The name of the cluster resource must be " + ResourceType.CLUSTER_NAME + ".");
            }
        }
        var bindings = creations.stream().map(CreateAclsRequest::aclBinding).toList();
        return controller.createAcls(request.context(), bindings).thenApply(results -> {
            var response = new CreateAclsResponseData();
            for (var result : results) {
                ApiError error = result.exception().map(ApiError::fromThrowable).orElse(ApiError.NONE);
                response.results()
                        .add(new CreateAclsResponseData.AclCreationResult()
                                .setErrorCode(error.error().code())
                                .setErrorMessage(error.message()));
            }
            return response;
        });
    }

    static CompletableFuture<DeleteAclsResponseData> deleteAcls(Controller controller, Request request) {
        return controller
                .deleteAcls(request.context(), ((DeleteAclsRequest) request.body()).filters())
                .thenApply(results -> new DeleteAclsResponseData()
                        .setFilterResults(results.stream()
                                .map(DeleteAclsResponse::filterResult)
                                .toList()));
    }

    static CompletableFuture<AlterClientQuotasResponseData> alterQuotas(Controller controller, Request request) {
        var given = (AlterClientQuotasRequest) request.body();
        return controller
                .alterClientQuotas(request.context(), given.entries(), given.validateOnly())
                .thenApply(results -> {
                    var response = new AlterClientQuotasResponseData();
                    results.forEach((entity, error) -> response.entries().add(result(entity.entries(), error)));
                    return response;
                });
    }

    private static AlterClientQuotasResponseData.EntryData result(Map<String, String> entity, ApiError error) {
        var entry = new AlterClientQuotasResponseData.EntryData()
                .setErrorCode(error.error().code())
                .setErrorMessage(error.message());
        entity.forEach((type, name) -> entry.entity()
                .add(new AlterClientQuotasResponseData.EntityData()
                        .setEntityType(type)
                        .setEntityName(name)));
        return entry;
    }
}
