package io.splashdam.server.api.group;

import io.splashdam.broker.access.Permissions;
import io.splashdam.broker.cluster.BrokerImage;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.Node;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.cluster.security.ResourceType;
import io.splashdam.broker.controller.Controller.Outcome;
import io.splashdam.broker.controller.Topics;
import io.splashdam.broker.coordinator.ShardPartitioner;
import io.splashdam.broker.coordinator.group.GroupCoordinator;
import io.splashdam.broker.coordinator.share.ShareCoordinator;
import io.splashdam.broker.coordinator.transaction.TransactionCoordinator;
import io.splashdam.server.api.request.AdvertisedListener;
import io.splashdam.server.api.request.Futures;
import io.splashdam.server.api.request.Refusals;
import io.splashdam.server.api.request.RequestContext;
import io.splashdam.server.api.request.RequestHandler;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.regex.Pattern;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.FindCoordinatorResponseData.Coordinator;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * FindCoordinator (key 10), versions 0 to 6: returns the coordinator of a group, a transactional id or a share
 * partition. It is the leader of the key's partition of the internal topic.
 *
 * <p>Version 0 supports only groups. Version 1 adds key types. Version 3 is flexible. Version 4 supports several keys
 * in one request (KIP-699). Version 5 adds TRANSACTION_ABORTABLE, and version 6 share partitions.
 *
 * <p>The first request creates the topic that stores the coordinator's state.
 *
 * <p>Requires DESCRIBE on each group or transactional id, and CLUSTER_ACTION on the cluster for share partitions.
 */
record FindCoordinator(
        AdvertisedListener listener,
        Supplier<ClusterImage> images,
        Topics topics,
        GroupCoordinator groups,
        TransactionCoordinator transactions,
        ShareCoordinator shares)
        implements RequestHandler<FindCoordinatorRequestData> {
    private static final int FIRST_WITH_BATCHES = 4;
    private static final int FIRST_WITH_SHARE_KEYS = 6;
    private static final byte GROUP = 0;
    private static final byte TRANSACTION = 1;
    private static final byte SHARE = 2;

    /** The form of {@link SharePartitionKey#coordinatorKey}. The group id may contain colons. */
    private static final Pattern SHARE_KEY = Pattern.compile("(?s).+:[\\w-]{22}:-?\\d{1,10}");

    /**
     * Describes the coordinators of one key type.
     *
     * @param refusalOf returns the response for a key that is refused, and otherwise null
     */
    private record KeyType(
            String topic,
            Supplier<CompletableFuture<Outcome>> findOrCreateTopic,
            ToIntFunction<String> partitionFor,
            Function<String, @Nullable Coordinator> refusalOf) {}

    @Override
    public CompletionStage<? extends ApiMessage> handle(
            FindCoordinatorRequestData request, RequestContext requestContext) {
        boolean isBatch = requestContext.version() >= FIRST_WITH_BATCHES;
        KeyType type = keyType(request.keyType(), requestContext);
        if (type == null) {
            String message = "Version " + requestContext.version() + " has no key type " + request.keyType() + ".";
            return Futures.completed(response(request, isBatch, key -> failed(ErrorCode.INVALID_REQUEST, message)));
        }
        Set<String> keys = new HashSet<>(isBatch ? request.coordinatorKeys() : List.of(request.key()));
        Map<String, Coordinator> refusals = new HashMap<>();
        keys.forEach(key -> refusals.computeIfAbsent(key, type.refusalOf()));
        CompletableFuture<Outcome> topic = refusals.size() == keys.size()
                ? CompletableFuture.completedFuture(new Outcome(ErrorCode.NONE, "", null))
                : type.findOrCreateTopic().get();
        return topic.thenApply(outcome -> response(request, isBatch, key -> {
            Coordinator refusal = refusals.get(key);
            return refusal == null ? find(type, key, outcome) : refusal.duplicate();
        }));
    }

    private @Nullable KeyType keyType(byte id, RequestContext requestContext) {
        Permissions permissions = requestContext.permissions();
        if (id == GROUP) {
            return new KeyType(
                    ClusterImage.OFFSETS_TOPIC,
                    topics::findOrCreateOffsets,
                    groups::partitionFor,
                    key -> checkGroup(key, permissions));
        }
        if (id == TRANSACTION) {
            return new KeyType(
                    ClusterImage.TRANSACTIONS_TOPIC,
                    topics::findOrCreateTransactions,
                    transactions::partitionFor,
                    key -> checkTransactionalId(key, permissions));
        }
        if (id == SHARE && requestContext.version() >= FIRST_WITH_SHARE_KEYS) {
            return new KeyType(
                    ClusterImage.SHARE_STATE_TOPIC,
                    topics::findOrCreateShareState,
                    shares::partitionFor,
                    key -> checkShareKey(key, permissions));
        }
        return null;
    }

    private static @Nullable Coordinator checkGroup(String key, Permissions permissions) {
        return permissions.authorize(AclOperation.DESCRIBE, ResourceType.GROUP, key)
                ? null
                : failed(ErrorCode.GROUP_AUTHORIZATION_FAILED, Refusals.message(AclOperation.DESCRIBE, "group"));
    }

    private static @Nullable Coordinator checkTransactionalId(String key, Permissions permissions) {
        return permissions.authorize(AclOperation.DESCRIBE, ResourceType.TRANSACTIONAL_ID, key)
                ? null
                : failed(
                        ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED,
                        Refusals.message(AclOperation.DESCRIBE, "transactional id"));
    }

    private static @Nullable Coordinator checkShareKey(String key, Permissions permissions) {
        if (!permissions.authorizeCluster(AclOperation.CLUSTER_ACTION)) {
            return failed(
                    ErrorCode.CLUSTER_AUTHORIZATION_FAILED, Refusals.message(AclOperation.CLUSTER_ACTION, "cluster"));
        }
        return SHARE_KEY.matcher(key).matches()
                ? null
                : failed(ErrorCode.INVALID_REQUEST, "The key of a share partition must be GROUP:TOPIC_ID:PARTITION.");
    }

    private Coordinator find(KeyType type, String key, Outcome topic) {
        if (!topic.isDone()) {
            return failed(
                    ErrorCode.COORDINATOR_NOT_AVAILABLE, "Cannot create the coordinator's topic: " + topic.message());
        }
        Node node = leaderOf(type.topic(), type.partitionFor().applyAsInt(key));
        return node == null
                ? failed(
                        ErrorCode.COORDINATOR_NOT_AVAILABLE,
                        "The coordinator's partition has no leader with the listener " + listener.name() + ".")
                : new Coordinator().setNodeId(node.id()).setHost(node.host()).setPort(node.port());
    }

    /** Returns the leader's address for the listener of the request, or null if there is none. */
    private @Nullable Node leaderOf(String internalTopic, int partition) {
        ClusterImage image = images.get();
        if (!image.isCluster()) {
            return listener.node();
        }
        TopicImage topic = image.topic(internalTopic);
        if (topic == null || partition == ShardPartitioner.NO_PARTITION) {
            return null;
        }
        BrokerImage leader = image.broker(image.partition(topic, partition).leader());
        return leader == null || leader.isFenced() ? null : leader.listeners().get(listener.name());
    }

    private static Coordinator failed(ErrorCode error, String message) {
        return new Coordinator()
                .setNodeId(-1)
                .setHost("")
                .setPort(-1)
                .setErrorCode(error.code())
                .setErrorMessage(message);
    }

    private static FindCoordinatorResponseData response(
            FindCoordinatorRequestData request, boolean isBatch, Function<String, Coordinator> find) {
        FindCoordinatorResponseData response = new FindCoordinatorResponseData();
        if (isBatch) {
            request.coordinatorKeys()
                    .forEach(key -> response.coordinators().add(find.apply(key).setKey(key)));
            return response;
        }
        Coordinator only = find.apply(request.key());
        // Before version 4, Kafka's message of a success is the name of the error code.
        boolean isFound = only.errorCode() == ErrorCode.NONE.code();
        return response.setErrorCode(only.errorCode())
                .setErrorMessage(isFound ? ErrorCode.NONE.name() : only.errorMessage())
                .setNodeId(only.nodeId())
                .setHost(only.host())
                .setPort(only.port());
    }
}
