package io.splashdam.kraft.controller;

import io.splashdam.broker.access.AuditLog;
import io.splashdam.broker.access.Authorizer;
import io.splashdam.broker.access.Caller;
import io.splashdam.broker.access.Permissions;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.cluster.security.SecurityImage;
import io.splashdam.broker.config.security.AuthorizerConfig;
import io.splashdam.broker.observe.EventLine;
import io.splashdam.kraft.metadata.SecurityConverter;
import io.splashdam.kraft.raft.LatestImage;
import io.splashdam.server.wire.RequestDecoder;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.image.MetadataImage;
import org.jspecify.annotations.Nullable;

/** Authorizes the requests of the controller listener, with the ACLs that this node has replayed. Thread-safe. */
final class ControllerAccess {
    static final ApiError TOPIC_REFUSED = new ApiError(Errors.TOPIC_AUTHORIZATION_FAILED);

    /** For the requests of nodes, which are trusted. */
    static final long UNLIMITED = Long.MAX_VALUE;

    /** For a request that will be refused. It is decoded only because its response may repeat its partitions. */
    static final long MAX_REFUSED_BYTES = 1 << 20;

    /** For a request whose resources are authorized one by one. The controller's thread must not be busy for long. */
    private static final long MAX_RESTRICTED_BYTES = Math.min(8 << 20, RequestDecoder.MAX_HEAP_BYTES);

    private final LatestImage image;
    private final SecurityConverter converter = new SecurityConverter();
    private final Authorizer authorizer;

    ControllerAccess(AuthorizerConfig config, LatestImage image, AuditLog audit) {
        this.image = image;
        authorizer = new Authorizer(config, this::security, audit);
    }

    private @Nullable SecurityImage security() {
        MetadataImage current = image.get();
        return current.features().metadataVersion().isPresent() ? converter.convert(current) : null;
    }

    Permissions permissionsOf(Request request) {
        return authorizer.permissionsOf(request.caller());
    }

    /** Returns how much heap a request may need. It is decided before the request is decoded. */
    long maxHeapBytes(ApiKeys key, Caller caller) {
        AclOperation operation = requiredOnCluster(key);
        Permissions permissions = authorizer.permissionsOf(caller);
        if (operation == null) {
            return permissions.isUnrestricted() ? RequestDecoder.MAX_HEAP_BYTES : MAX_RESTRICTED_BYTES;
        } else if (!permissions.allowsCluster(operation)) {
            return MAX_REFUSED_BYTES;
        }
        return operation == AclOperation.CLUSTER_ACTION ? UNLIMITED : RequestDecoder.MAX_HEAP_BYTES;
    }

    /** Throws Kafka's exception unless the client has the permission on the cluster that the API requires. */
    void check(Request request) {
        ApiKeys key = request.header().apiKey();
        AclOperation operation = requiredOnCluster(key);
        boolean isLoaded = image.get().features().metadataVersion().isPresent();
        if (operation != null && !permissionsOf(request).authorizeCluster(operation)) {
            // An ACL that is not loaded yet may allow the request.
            throw isLoaded
                    ? Errors.CLUSTER_AUTHORIZATION_FAILED.exception(
                            "Not authorized: this requires " + operation + " on the cluster.")
                    : ControllerApis.notStarted(key);
        }
        if (!authorizer.isEnabled() && (key == ApiKeys.CREATE_ACLS || key == ApiKeys.DELETE_ACLS)) {
            throw Errors.SECURITY_DISABLED.exception(
                    "ACLs are not enabled on the controller. Set authorizer.class.name on all nodes.");
        }
    }

    /** Records an administrative request that no broker has recorded, if a part of it may have succeeded. */
    void audit(Request request, ApiMessage response) {
        ApiKeys key = request.header().apiKey();
        if (!authorizer.isEnabled() || request.isForwarded() || !key.forwardable) {
            return;
        }
        AclOperation operation = requiredOnCluster(key);
        if (operation == AclOperation.DESCRIBE || operation == AclOperation.CLUSTER_ACTION) {
            return;
        }
        var parsed = AbstractResponse.parseResponse(ResponseBytes.of(request.header(), response), request.header());
        if (operation != null || parsed.errorCounts().containsKey(Errors.NONE)) {
            // Other requests may contain secrets, and their responses name the resources.
            boolean isDescribedByRequest = operation != null && key != ApiKeys.ALTER_USER_SCRAM_CREDENTIALS;
            permissionsOf(request)
                    .audit(EventLine.of("admin.requested")
                            .with("request", key.name)
                            .with(
                                    "content",
                                    isDescribedByRequest ? request.body().data() : response));
        }
    }

    /** Returns null for the APIs that authorize each resource. A new API is reserved for nodes until it is listed here. */
    private static @Nullable AclOperation requiredOnCluster(ApiKeys key) {
        return switch (key) {
            case CREATE_TOPICS, CREATE_PARTITIONS, DELETE_TOPICS, ALTER_CONFIGS, INCREMENTAL_ALTER_CONFIGS -> null;
            case DESCRIBE_QUORUM, LIST_PARTITION_REASSIGNMENTS -> AclOperation.DESCRIBE;
            case ALTER_CLIENT_QUOTAS -> AclOperation.ALTER_CONFIGS;
            case ELECT_LEADERS,
                    ALTER_PARTITION_REASSIGNMENTS,
                    UPDATE_FEATURES,
                    UNREGISTER_BROKER,
                    UNREGISTER_CONTROLLER,
                    ADD_RAFT_VOTER,
                    REMOVE_RAFT_VOTER,
                    DESCRIBE_CLUSTER,
                    CREATE_ACLS,
                    DELETE_ACLS,
                    ALTER_USER_SCRAM_CREDENTIALS -> AclOperation.ALTER;
            default -> AclOperation.CLUSTER_ACTION;
        };
    }
}
