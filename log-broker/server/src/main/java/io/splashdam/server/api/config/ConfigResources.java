package io.splashdam.server.api.config;

import io.splashdam.broker.access.Permissions;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.controller.Controller.Outcome;
import io.splashdam.server.api.request.Refusals;
import org.jspecify.annotations.Nullable;

/** The types of resources that have configs, with the codes that the protocol uses. */
final class ConfigResources {
    static final byte TOPIC = 2;
    static final byte BROKER = 4;
    static final byte BROKER_LOGGER = 8;
    static final byte CLIENT_METRICS = 16;
    static final byte GROUP = 32;

    private ConfigResources() {}

    /** Returns the refusal of an operation on the configs of a resource, or null if it is allowed. */
    static @Nullable Outcome refusal(Permissions permissions, AclOperation operation, byte type, String name) {
        return switch (type) {
            case TOPIC ->
                permissions.authorizeTopic(operation, name)
                        ? null
                        : new Outcome(ErrorCode.TOPIC_AUTHORIZATION_FAILED, Refusals.message(operation, "topic"), null);
            case GROUP ->
                permissions.authorizeGroup(operation, name)
                        ? null
                        : new Outcome(ErrorCode.GROUP_AUTHORIZATION_FAILED, Refusals.message(operation, "group"), null);
            default -> Refusals.ofCluster(permissions, operation);
        };
    }

    static String unsupported(byte type) {
        return "Splashdam does not support configs of resource type " + type
                + ", only those of topics (2), brokers (4) and groups (32).";
    }
}
