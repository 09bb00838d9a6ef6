package io.splashdam.server.forward;

import io.splashdam.broker.config.setting.ConfigChange;
import io.splashdam.broker.config.setting.ConfigChange.Op;
import io.splashdam.broker.config.setting.ConfigException;
import io.splashdam.broker.controller.ConfigUpdate;
import io.splashdam.broker.controller.Controller.Outcome;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.AlterConfigsResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.jspecify.annotations.Nullable;

/**
 * Changes settings through the controller of a cluster. An update is validated against this broker's image, which also
 * yields the canonical values. The controller then applies the individual changes to its own state, so concurrent changes of
 * other keys, or of other elements of a list, are kept. Thread-safe.
 */
final class ConfigForwarding {
    private static final short ALTER_VERSION = 2;
    private static final short INCREMENTAL_VERSION = 1;

    private final ControllerClient client;
    private final PublishedImage published;

    ConfigForwarding(ControllerClient client, PublishedImage published) {
        this.client = client;
        this.published = published;
    }

    CompletableFuture<Outcome> configure(ConfigResource resource, ConfigUpdate update, boolean validateOnly) {
        Map<String, String> result;
        try {
            result = update.result().apply(resource.settings().apply(published.current()));
        } catch (ConfigException e) {
            return CompletableFuture.completedFuture(
                    new Outcome(resource.errorIfInvalid(), String.valueOf(e.getMessage()), null));
        }
        List<ConfigChange> changes = update.changes();
        return changes == null
                ? replace(resource, result, validateOnly)
                : alter(resource, canonical(changes, result), validateOnly);
    }

    private CompletableFuture<Outcome> replace(
            ConfigResource resource, Map<String, String> settings, boolean validateOnly) {
        var wire = new AlterConfigsRequestData.AlterConfigsResource()
                .setResourceType(resource.type())
                .setResourceName(resource.name());
        settings.forEach((name, value) -> wire.configs()
                .add(new AlterConfigsRequestData.AlterableConfig().setName(name).setValue(value)));
        var request = new AlterConfigsRequestData().setValidateOnly(validateOnly);
        request.resources().add(wire);
        return client.call(request, ALTER_VERSION, AlterConfigsResponseData.class, response -> {
            var result = response.responses().get(0);
            return published.awaitChange(
                    ControllerClient.outcomeOf(result.errorCode(), result.errorMessage()),
                    validateOnly,
                    image -> resource.settings().apply(image).equals(settings));
        });
    }

    private CompletableFuture<Outcome> alter(
            ConfigResource resource, Collection<ConfigChange> changes, boolean validateOnly) {
        var wire = new AlterConfigsResource().setResourceType(resource.type()).setResourceName(resource.name());
        for (ConfigChange change : changes) {
            wire.configs()
                    .add(new AlterableConfig()
                            .setName(change.name())
                            .setConfigOperation(change.op().id())
                            .setValue(change.value()));
        }
        var request = new IncrementalAlterConfigsRequestData().setValidateOnly(validateOnly);
        request.resources().add(wire);
        return client.call(request, INCREMENTAL_VERSION, IncrementalAlterConfigsResponseData.class, response -> {
            var result = response.responses().get(0);
            return published.awaitChange(
                    ControllerClient.outcomeOf(result.errorCode(), result.errorMessage()),
                    validateOnly,
                    image -> changes.stream()
                            .allMatch(change ->
                                    isApplied(change, resource.settings().apply(image))));
        });
    }

    /** Returns one change for each key, as the protocol requires. Several changes of a key are replaced by their result. */
    private static Collection<ConfigChange> canonical(List<ConfigChange> changes, Map<String, String> result) {
        Map<String, ConfigChange> byName = new LinkedHashMap<>();
        for (ConfigChange change : changes) {
            String name = change.name();
            String value = result.get(name);
            if (value == null) {
                byName.put(name, new ConfigChange(Op.DELETE, name, null));
            } else if (change.op() == Op.SET || byName.containsKey(name)) {
                byName.put(name, new ConfigChange(Op.SET, name, value));
            } else {
                byName.put(name, new ConfigChange(change.op(), name, String.join(",", elements(change.value()))));
            }
        }
        return byName.values();
    }

    private static boolean isApplied(ConfigChange change, Map<String, String> settings) {
        String value = settings.get(change.name());
        return switch (change.op()) {
            case SET, DELETE -> Objects.equals(value, change.value());
            case APPEND -> elements(value).containsAll(elements(change.value()));
            case SUBTRACT -> value != null && Collections.disjoint(elements(value), elements(change.value()));
        };
    }

    private static List<String> elements(@Nullable String list) {
        return list == null || list.isBlank()
                ? List.of()
                : Arrays.stream(list.split(",", -1)).map(String::strip).toList();
    }
}
