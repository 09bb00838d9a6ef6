package io.splashdam.server.api.group;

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
import io.splashdam.broker.coordinator.transaction.TransactionCoordinator;
import io.splashdam.server.api.request.AdvertisedListener;
import io.splashdam.server.api.request.Futures;
import io.splashdam.server.api.request.Refusals;
import io.splashdam.server.api.request.RequestContext;
import io.splashdam.server.api.request.RequestHandler;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.FindCoordinatorResponseData.Coordinator;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * FindCoordinator (key 10), versions 0 to 6: returns the coordinator of a group or a transactional id. It is the leader
 * of the key's partition of the internal topic.
 *
 * <p>Version 0 supports only groups. Version 1 adds key types. Version 3 is flexible. Version 4 supports several keys
 * in one request (KIP-699). Version 5 adds TRANSACTION_ABORTABLE, and version 6 share groups.
 *
 * <p>The first request creates the topic that stores the coordinator's state. Share groups are not supported yet. They
 * return INVALID_REQUEST with a message, which clients report immediately instead of retrying.
 *
 * <p>Requires DESCRIBE on each group or transactional id.
 */
record FindCoordinator(
        AdvertisedListener listener,
        Supplier<ClusterImage> images,
        Topics topics,
        GroupCoordinator groups,
        TransactionCoordinator transactions)
        implements RequestHandler<FindCoordinatorRequestData> {
    private static final int FIRST_WITH_BATCHES = 4;
    private static final byte GROUP = 0;
    private static final byte TRANSACTION = 1;

    @Override
    public CompletionStage<? extends ApiMessage> handle(
            FindCoordinatorRequestData request, RequestContext requestContext) {
        boolean isBatch = requestContext.version() >= FIRST_WITH_BATCHES;
        byte keyType = request.keyType();
        if (keyType != GROUP && keyType != TRANSACTION) {
            String message = "Splashdam does not support coordinators of key type " + keyType + ".";
            return Futures.completed(refused(request, isBatch, ErrorCode.INVALID_REQUEST, message));
        }
        ResourceType type = keyType == GROUP ? ResourceType.GROUP : ResourceType.TRANSACTIONAL_ID;
        ErrorCode refusal = keyType == GROUP
                ? ErrorCode.GROUP_AUTHORIZATION_FAILED
                : ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED;
        String reason = Refusals.message(AclOperation.DESCRIBE, keyType == GROUP ? "group" : "transactional id");
        Set<String> allowed = new HashSet<>(isBatch ? request.coordinatorKeys() : List.of(request.key()));
        allowed.removeIf(key -> !requestContext.permissions().authorize(AclOperation.DESCRIBE, type, key));
        if (allowed.isEmpty()) {
            return Futures.completed(refused(request, isBatch, refusal, reason));
        }
        CompletableFuture<Outcome> topic =
                keyType == GROUP ? topics.findOrCreateOffsets() : topics.findOrCreateTransactions();
        return topic.thenApply(outcome -> response(
                request,
                isBatch,
                key -> allowed.contains(key) ? find(keyType, key, outcome) : failed(refusal, reason)));
    }

    private Coordinator find(byte keyType, String key, Outcome topic) {
        if (!topic.isDone()) {
            return failed(
                    ErrorCode.COORDINATOR_NOT_AVAILABLE, "Cannot create the coordinator's topic: " + topic.message());
        }
        Node node = keyType == GROUP
                ? leaderOf(ClusterImage.OFFSETS_TOPIC, groups.partitionFor(key))
                : leaderOf(ClusterImage.TRANSACTIONS_TOPIC, transactions.partitionFor(key));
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

    private static FindCoordinatorResponseData refused(
            FindCoordinatorRequestData request, boolean isBatch, ErrorCode error, String message) {
        return response(request, isBatch, key -> failed(error, message));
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
