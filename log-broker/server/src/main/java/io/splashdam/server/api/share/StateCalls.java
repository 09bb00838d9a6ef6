package io.splashdam.server.api.share;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.coordinator.share.ShareCoordinator;
import io.splashdam.broker.coordinator.share.SharePartitionKey;
import io.splashdam.broker.coordinator.share.SharePersister.Result;
import io.splashdam.broker.coordinator.share.ShareState;
import io.splashdam.broker.coordinator.share.StateRequest;
import io.splashdam.server.api.request.Futures;
import io.splashdam.server.api.request.RequestContext;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * Passes the partitions of one request to the share coordinator, and collects their results. Requires CLUSTER_ACTION on
 * the cluster, because only brokers send these requests. Used once, by the thread that handles the request.
 */
final class StateCalls {
    private final ShareCoordinator coordinator;
    private final String groupId;
    private final boolean isAllowed;
    private final List<CompletionStage<PartitionResult>> calls = new ArrayList<>();

    /** Holds the result for one partition. */
    record PartitionResult(Uuid topicId, int partition, Result result) {
        short errorCode() {
            return result.error().code();
        }

        /** Returns the state, with the defaults of the protocol if there is an error. */
        ShareState state() {
            return result.error().isNone() ? result.state() : new ShareState(0, 0, ShareState.UNKNOWN, 0, List.of());
        }

        @Nullable
        String message() {
            return switch (result.error()) {
                case NONE -> null;
                case INVALID_REQUEST -> "The share partition is not initialized, or a field is out of range.";
                case POLICY_VIOLATION -> "The limit share.coordinator.state.max.bytes of the broker is reached.";
                default -> "The share coordinator has refused the request: " + result.error() + ".";
            };
        }
    }

    StateCalls(ShareCoordinator coordinator, String groupId, RequestContext requestContext) {
        this.coordinator = coordinator;
        this.groupId = groupId;
        this.isAllowed = requestContext.permissions().authorizeCluster(AclOperation.CLUSTER_ACTION);
    }

    /**
     * Passes one partition to the coordinator. As in Kafka, the response to an empty group id has no partitions.
     *
     * @param decode may throw an {@link IllegalArgumentException}, which becomes INVALID_REQUEST
     */
    void add(Uuid topicId, int partition, Function<SharePartitionKey, StateRequest> decode) {
        if (isAllowed && groupId.isEmpty()) {
            return;
        }
        UUID id = new UUID(topicId.getMostSignificantBits(), topicId.getLeastSignificantBits());
        calls.add(call(new SharePartitionKey(groupId, id, partition), decode)
                .thenApply(result -> new PartitionResult(topicId, partition, result)));
    }

    private CompletionStage<Result> call(SharePartitionKey key, Function<SharePartitionKey, StateRequest> decode) {
        if (!isAllowed) {
            return Futures.completed(Result.of(ErrorCode.CLUSTER_AUTHORIZATION_FAILED));
        }
        StateRequest request;
        try {
            request = decode.apply(key);
        } catch (IllegalArgumentException e) {
            return Futures.completed(Result.of(ErrorCode.INVALID_REQUEST));
        }
        return coordinator.handle(request);
    }

    /** Completes with one element for each topic, when all partitions have their results. */
    <P, T> CompletionStage<List<T>> results(
            Function<PartitionResult, P> encodePartition, BiFunction<Uuid, List<P>, T> encodeTopic) {
        return Futures.combine(calls, results -> {
            Map<Uuid, List<P>> byTopic = new LinkedHashMap<>();
            for (PartitionResult each : results) {
                byTopic.computeIfAbsent(each.topicId(), id -> new ArrayList<>()).add(encodePartition.apply(each));
            }
            List<T> topics = new ArrayList<>();
            byTopic.forEach((id, partitions) -> topics.add(encodeTopic.apply(id, partitions)));
            return topics;
        });
    }
}
