package io.splashdam.kraft.controller;

import io.splashdam.broker.access.Permissions;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.config.SettingCatalog;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.AlterConfigsResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.controller.Controller;
import org.jspecify.annotations.Nullable;

/** Handles AlterConfigs and IncrementalAlterConfigs. */
record ConfigApis(Controller controller, ControllerAccess access) {
    private static final ApiError INVALID_CHANGE =
            new ApiError(Errors.INVALID_REQUEST, "Each change needs a known operation, and a value unless it deletes.");

    /** Returns a value as it is stored. Units are converted, because Kafka's controller and brokers cannot read them. */
    static @Nullable String stored(String name, @Nullable String value) {
        return value == null ? null : SettingCatalog.inKafkaNotation(name, value);
    }

    CompletableFuture<AlterConfigsResponseData> replace(Request request) {
        var given = request.data(AlterConfigsRequestData.class);
        var changes = new Changes<String>();
        for (var entry : given.resources()) {
            ConfigResource resource = changes.begin(entry.resourceType(), entry.resourceName());
            for (var config : entry.configs()) {
                changes.add(resource, config.name(), stored(config.name(), config.value()));
            }
        }
        return controller
                .legacyAlterConfigs(
                        request.context(),
                        changes.accepted(request, access.permissionsOf(request)),
                        given.validateOnly(),
                        request.isForwarded())
                .thenApply(results -> {
                    var response = new AlterConfigsResponseData();
                    changes.report(
                            results,
                            (resource, error) -> response.responses()
                                    .add(new AlterConfigsResponseData.AlterConfigsResourceResponse()
                                            .setResourceType(resource.type().id())
                                            .setResourceName(resource.name())
                                            .setErrorCode(error.error().code())
                                            .setErrorMessage(error.message())));
                    return response;
                });
    }

    CompletableFuture<IncrementalAlterConfigsResponseData> alter(Request request) {
        var given = request.data(IncrementalAlterConfigsRequestData.class);
        var changes = new Changes<Map.Entry<OpType, String>>();
        for (var entry : given.resources()) {
            ConfigResource resource = changes.begin(entry.resourceType(), entry.resourceName());
            for (var config : entry.configs()) {
                OpType operation = OpType.forId(config.configOperation());
                String value = operation == OpType.DELETE ? "" : stored(config.name(), config.value());
                changes.add(
                        resource,
                        config.name(),
                        operation == null || value == null ? null : Map.entry(operation, value));
            }
        }
        return controller
                .incrementalAlterConfigs(
                        request.context(),
                        changes.accepted(request, access.permissionsOf(request)),
                        given.validateOnly(),
                        request.isForwarded())
                .thenApply(results -> {
                    var response = new IncrementalAlterConfigsResponseData();
                    changes.report(
                            results,
                            (resource, error) -> response.responses()
                                    .add(new IncrementalAlterConfigsResponseData.AlterConfigsResourceResponse()
                                            .setResourceType(resource.type().id())
                                            .setResourceName(resource.name())
                                            .setErrorCode(error.error().code())
                                            .setErrorMessage(error.message())));
                    return response;
                });
    }

    private static Errors authorize(Permissions permissions, ConfigResource resource) {
        AclOperation alter = AclOperation.ALTER_CONFIGS;
        return switch (resource.type()) {
            case TOPIC ->
                permissions.authorizeTopic(alter, resource.name()) ? Errors.NONE : Errors.TOPIC_AUTHORIZATION_FAILED;
            case GROUP ->
                permissions.authorizeGroup(alter, resource.name()) ? Errors.NONE : Errors.GROUP_AUTHORIZATION_FAILED;
            default -> permissions.authorizeCluster(alter) ? Errors.NONE : Errors.CLUSTER_AUTHORIZATION_FAILED;
        };
    }

    /** Collects the changes of a request. A resource with a malformed change is rejected as a whole. */
    private static final class Changes<T> {
        private final Map<ConfigResource, Map<String, T>> changes = new LinkedHashMap<>();
        private final Map<ConfigResource, ApiError> rejected = new LinkedHashMap<>();

        ConfigResource begin(byte type, String name) {
            var resource = new ConfigResource(ConfigResource.Type.forId(type), name);
            if (changes.put(resource, new HashMap<>()) != null) {
                rejected.put(resource, Duplicates.ERROR);
            }
            return resource;
        }

        void add(ConfigResource resource, String name, @Nullable T change) {
            if (change == null) {
                rejected.put(resource, INVALID_CHANGE);
            } else if (Objects.requireNonNull(changes.get(resource)).put(name, change) != null) {
                rejected.put(resource, Duplicates.ERROR);
            }
        }

        Map<ConfigResource, Map<String, T>> accepted(Request request, Permissions permissions) {
            for (ConfigResource resource : changes.keySet()) {
                Errors error = authorize(permissions, resource);
                if (error != Errors.NONE) {
                    rejected.put(resource, new ApiError(error));
                } else if (DirectChanges.isRefused(request, permissions)) {
                    rejected.put(resource, DirectChanges.REFUSED);
                }
            }
            changes.keySet().removeAll(rejected.keySet());
            return changes;
        }

        void report(Map<ConfigResource, ApiError> results, BiConsumer<ConfigResource, ApiError> response) {
            results.forEach(response);
            rejected.forEach(response);
        }
    }
}
