package io.splashdam.server.api.config;

import io.splashdam.broker.access.Caller;
import io.splashdam.broker.access.Permissions;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.config.TopicNames;
import io.splashdam.broker.config.setting.ConfigChange;
import io.splashdam.broker.controller.BrokerConfigChanges;
import io.splashdam.broker.controller.Controller.Outcome;
import io.splashdam.broker.controller.GroupConfigChanges;
import io.splashdam.broker.controller.Topics;
import io.splashdam.broker.observe.EventLine;
import io.splashdam.server.api.request.AuditEvents;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Changes the configs of topics, brokers and groups for {@link AlterConfigs} and {@link IncrementalAlterConfigs}.
 * Thread-safe.
 */
record ConfigChanges(Topics topics, BrokerConfigChanges brokers, GroupConfigChanges groupSettings, int nodeId) {

    /** The result of a change. The message is empty if it was successful. */
    record Result(ErrorCode error, String message) {
        static Result of(Outcome outcome) {
            return new Result(outcome.error(), outcome.message());
        }

        @Nullable
        String messageOrNull() {
            return error.isNone() ? null : message;
        }
    }

    /** Changes the given configs and leaves the others unchanged. */
    CompletableFuture<Result> alter(
            byte type, String name, List<ConfigChange> changes, boolean validateOnly, Permissions permissions) {
        Result refusal = check(type, name, permissions);
        if (refusal != null) {
            return CompletableFuture.completedFuture(refusal);
        }
        Caller caller = permissions.caller();
        CompletableFuture<Outcome> change = switch (type) {
            case ConfigResources.TOPIC -> topics.onBehalfOf(caller).alterConfigs(name, changes, validateOnly);
            case ConfigResources.BROKER -> brokers.onBehalfOf(caller).alterConfigs(name, changes, validateOnly);
            case ConfigResources.BROKER_LOGGER -> loggerOutcome(alterLoggers(name, changes, validateOnly));
            default -> groupSettings.onBehalfOf(caller).alterConfigs(name, changes, validateOnly);
        };
        EventLine event =
                event(type, name, changes.stream().map(ConfigChange::name).toList());
        return change.thenApply(outcome -> Result.of(AuditEvents.record(permissions, event, validateOnly, outcome)));
    }

    /** Replaces all configs by {@code configs}. */
    CompletableFuture<Result> replace(
            byte type, String name, Map<String, String> configs, boolean validateOnly, Permissions permissions) {
        Result refusal = check(type, name, permissions);
        if (refusal != null) {
            return CompletableFuture.completedFuture(refusal);
        }
        Caller caller = permissions.caller();
        CompletableFuture<Outcome> change = switch (type) {
            case ConfigResources.TOPIC -> topics.onBehalfOf(caller).replaceConfigs(name, configs, validateOnly);
            case ConfigResources.BROKER -> brokers.onBehalfOf(caller).replaceConfigs(name, configs, validateOnly);
            case ConfigResources.BROKER_LOGGER -> loggerOutcome("Change log levels with IncrementalAlterConfigs.");
            default -> groupSettings.onBehalfOf(caller).replaceConfigs(name, configs, validateOnly);
        };
        EventLine event = event(type, name, configs.keySet());
        return change.thenApply(outcome -> Result.of(AuditEvents.record(permissions, event, validateOnly, outcome)));
    }

    private @Nullable String alterLoggers(String broker, List<ConfigChange> changes, boolean validateOnly) {
        return broker.equals(String.valueOf(nodeId))
                ? Loggers.alter(changes, validateOnly)
                : "This is broker " + nodeId + ", which cannot change the loggers of broker '" + broker + "'.";
    }

    private static CompletableFuture<Outcome> loggerOutcome(@Nullable String problem) {
        return CompletableFuture.completedFuture(
                problem == null
                        ? new Outcome(ErrorCode.NONE, "", null)
                        : new Outcome(ErrorCode.INVALID_REQUEST, problem, null));
    }

    private static @Nullable Result check(byte type, String name, Permissions permissions) {
        Outcome refusal = ConfigResources.refusal(permissions, AclOperation.ALTER_CONFIGS, type, name);
        if (refusal != null) {
            return Result.of(refusal);
        }
        return switch (type) {
            case ConfigResources.TOPIC -> checkTopicName(name);
            case ConfigResources.BROKER, ConfigResources.BROKER_LOGGER, ConfigResources.GROUP -> null;
            default -> new Result(ErrorCode.INVALID_REQUEST, ConfigResources.unsupported(type));
        };
    }

    private static @Nullable Result checkTopicName(String name) {
        if (name.isEmpty()) {
            return new Result(
                    ErrorCode.INVALID_REQUEST,
                    "The topic name is empty. Change the broker's settings to set a default for all topics.");
        }
        String badName = TopicNames.check(name);
        return badName == null ? null : new Result(ErrorCode.INVALID_TOPIC_EXCEPTION, badName);
    }

    /** The values are left out, because they may be secrets. */
    private static EventLine event(byte type, String name, Collection<String> keys) {
        String typeName = switch (type) {
            case ConfigResources.TOPIC -> "TOPIC";
            case ConfigResources.BROKER -> "BROKER";
            case ConfigResources.BROKER_LOGGER -> "BROKER_LOGGER";
            default -> "GROUP";
        };
        return EventLine.of("config.changed")
                .with("type", typeName)
                .with("name", name)
                .with("keys", String.join(",", keys));
    }

    static CompletableFuture<Result> refused(ErrorCode error, String message) {
        return CompletableFuture.completedFuture(new Result(error, message));
    }
}
