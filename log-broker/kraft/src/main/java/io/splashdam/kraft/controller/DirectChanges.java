package io.splashdam.kraft.controller;

import io.splashdam.broker.access.Permissions;
import io.splashdam.broker.cluster.security.AclOperation;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;

/** Keeps users from adding topics and settings without a broker, because brokers enforce {@code topics.max.bytes}. */
final class DirectChanges {
    static final ApiError REFUSED = new ApiError(
            Errors.POLICY_VIOLATION,
            "Only nodes and administrators may send this request to a controller. Send it to a broker.");

    private DirectChanges() {}

    static boolean isRefused(Request request, Permissions permissions) {
        return !request.isForwarded()
                && !permissions.allowsCluster(AclOperation.CLUSTER_ACTION)
                && !permissions.allowsCluster(AclOperation.ALTER)
                && !permissions.allowsCluster(AclOperation.ALTER_CONFIGS);
    }
}
