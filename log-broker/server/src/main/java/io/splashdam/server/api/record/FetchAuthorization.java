package io.splashdam.server.api.record;

import io.splashdam.broker.access.Permissions;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.server.api.request.PartitionLookup;
import io.splashdam.server.api.request.Refusals;
import io.splashdam.server.wire.FetchRequest;
import io.splashdam.server.wire.RequestedTopic;
import org.jspecify.annotations.Nullable;

/**
 * Authorizes the partitions of one read. Each read has a new one, so a revoked permission also affects waiting requests and fetch sessions.
 * Owned by the event loop that reads.
 */
final class FetchAuthorization {
    private final PartitionLookup lookup;
    private final Permissions permissions;
    private final boolean isReplica;
    private @Nullable RequestedTopic lastTopic;
    private ErrorCode lastError = ErrorCode.NONE;

    FetchAuthorization(PartitionLookup lookup, Permissions permissions, FetchRequest request) {
        this.lookup = lookup;
        this.permissions = permissions;
        isReplica = request.replicaId() >= 0;
    }

    /** Returns NONE if the topic may be read. */
    ErrorCode check(RequestedTopic topic) {
        if (!permissions.isUnrestricted() && !topic.equals(lastTopic)) {
            lastTopic = topic;
            lastError = decide(topic);
        }
        return lastError;
    }

    private ErrorCode decide(RequestedTopic topic) {
        if (isReplica) {
            return permissions.authorizeCluster(AclOperation.CLUSTER_ACTION)
                    ? ErrorCode.NONE
                    : ErrorCode.TOPIC_AUTHORIZATION_FAILED;
        }
        return Refusals.ofTopic(permissions, AclOperation.READ, topic.name(), lookup.topic(topic));
    }
}
