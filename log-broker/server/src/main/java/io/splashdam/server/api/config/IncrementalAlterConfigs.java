package io.splashdam.server.api.config;

import io.splashdam.broker.access.Permissions;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.config.setting.ConfigChange;
import io.splashdam.server.api.request.Futures;
import io.splashdam.server.api.request.RequestContext;
import io.splashdam.server.api.request.RequestHandler;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData.AlterConfigsResourceResponse;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * IncrementalAlterConfigs (key 44), versions 0 and 1: changes individual configs of topics, brokers and groups
 * (KIP-339). The other configs stay unchanged.
 *
 * <p>Version 1 is flexible.
 *
 * <p>Requires ALTER_CONFIGS on each topic or group, and on the cluster for brokers.
 */
record IncrementalAlterConfigs(ConfigChanges changes) implements RequestHandler<IncrementalAlterConfigsRequestData> {

    @Override
    public CompletionStage<? extends ApiMessage> handle(
            IncrementalAlterConfigsRequestData request, RequestContext requestContext) {
        List<CompletionStage<AlterConfigsResourceResponse>> parts = new ArrayList<>();
        Map<String, Long> counts = request.resources().stream()
                .collect(Collectors.groupingBy(IncrementalAlterConfigs::keyOf, Collectors.counting()));
        for (AlterConfigsResource resource : request.resources()) {
            boolean isTwice = counts.getOrDefault(keyOf(resource), 0L) > 1;
            CompletableFuture<ConfigChanges.Result> change = isTwice
                    ? refused("Resource '" + resource.resourceName() + "' is listed more than once.")
                    : alter(resource, request.validateOnly(), requestContext.permissions());
            parts.add(change.thenApply(result -> new AlterConfigsResourceResponse()
                    .setResourceType(resource.resourceType())
                    .setResourceName(resource.resourceName())
                    .setErrorCode(result.error().code())
                    .setErrorMessage(result.messageOrNull())));
        }
        return Futures.combine(parts, responses -> new IncrementalAlterConfigsResponseData().setResponses(responses));
    }

    private static String keyOf(AlterConfigsResource resource) {
        return resource.resourceType() + ":" + resource.resourceName();
    }

    private CompletableFuture<ConfigChanges.Result> alter(
            AlterConfigsResource resource, boolean validateOnly, Permissions permissions) {
        Set<String> named = new HashSet<>();
        List<ConfigChange> wanted = new ArrayList<>();
        for (AlterableConfig config : resource.configs()) {
            ConfigChange.Op op = ConfigChange.Op.of(config.configOperation());
            if (op == null) {
                return refused("Unknown operation " + config.configOperation() + ".");
            }
            if (!named.add(config.name())) {
                return refused("The config " + config.name() + " is listed more than once.");
            }
            if (config.value() == null && op != ConfigChange.Op.DELETE) {
                return refused(config.name() + "=null: set a value, or delete the config.");
            }
            wanted.add(new ConfigChange(op, config.name(), config.value()));
        }
        return changes.alter(resource.resourceType(), resource.resourceName(), wanted, validateOnly, permissions);
    }

    private static CompletableFuture<ConfigChanges.Result> refused(String problem) {
        return ConfigChanges.refused(ErrorCode.INVALID_REQUEST, problem);
    }
}
