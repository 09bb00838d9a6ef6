package io.splashdam.server.api.config;

import io.splashdam.broker.access.Permissions;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.server.api.request.Futures;
import io.splashdam.server.api.request.RequestContext;
import io.splashdam.server.api.request.RequestHandler;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.AlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.AlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.message.AlterConfigsResponseData;
import org.apache.kafka.common.message.AlterConfigsResponseData.AlterConfigsResourceResponse;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * AlterConfigs (key 33), versions 0 to 2: replaces all configs of topics, brokers and groups. Configs that are not in
 * the request are reset to their defaults. Clients should use {@link IncrementalAlterConfigs} instead.
 *
 * <p>Version 2 is flexible.
 *
 * <p>Requires ALTER_CONFIGS on each topic or group, and on the cluster for brokers.
 */
record AlterConfigs(ConfigChanges changes) implements RequestHandler<AlterConfigsRequestData> {

    @Override
    public CompletionStage<? extends ApiMessage> handle(
            AlterConfigsRequestData request, RequestContext requestContext) {
        List<CompletionStage<AlterConfigsResourceResponse>> parts = new ArrayList<>();
        for (AlterConfigsResource resource : request.resources()) {
            parts.add(alter(resource, request.validateOnly(), requestContext.permissions()));
        }
        return Futures.combine(parts, responses -> new AlterConfigsResponseData().setResponses(responses));
    }

    private CompletionStage<AlterConfigsResourceResponse> alter(
            AlterConfigsResource resource, boolean validateOnly, Permissions permissions) {
        return replace(resource, validateOnly, permissions)
                .thenApply(result -> new AlterConfigsResourceResponse()
                        .setResourceType(resource.resourceType())
                        .setResourceName(resource.resourceName())
                        .setErrorCode(result.error().code())
                        .setErrorMessage(result.messageOrNull()));
    }

    private CompletableFuture<ConfigChanges.Result> replace(
            AlterConfigsResource resource, boolean validateOnly, Permissions permissions) {
        Map<String, String> configs = new HashMap<>();
        for (AlterableConfig config : resource.configs()) {
            if (config.value() == null) {
                return ConfigChanges.refused(
                        ErrorCode.INVALID_REQUEST, config.name() + "=null: set a value, or leave the config out.");
            }
            if (configs.put(config.name(), config.value()) != null) {
                return ConfigChanges.refused(
                        ErrorCode.INVALID_REQUEST, "The config " + config.name() + " is listed more than once.");
            }
        }
        return changes.replace(resource.resourceType(), resource.resourceName(), configs, validateOnly, permissions);
    }
}
