package io.splashdam.broker.coordinator.routing;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.coordinator.share.SharePartitionKey;
import io.splashdam.broker.coordinator.share.SharePersister.Result;
import io.splashdam.broker.coordinator.share.StateRequest;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/** Sends requests to the share coordinators of other brokers, with one message for each group in a batch. Thread-safe. */
final class RemoteShareCoordinators {
    private static final Result NO_RESPONSE = Result.of(ErrorCode.COORDINATOR_NOT_AVAILABLE);

    private final SharePeers peers;
    private final Map<Class<?>, PeerQueues<StateRequest, Result>> queuesByApi = new ConcurrentHashMap<>();

    RemoteShareCoordinators(SharePeers peers) {
        this.peers = peers;
    }

    /** Sends a request with the next batch. See {@link PeerQueues#send}. */
    CompletionStage<Result> send(int brokerId, StateRequest request, BooleanSupplier isCurrent) {
        return queuesByApi
                .computeIfAbsent(
                        request.getClass(), api -> new PeerQueues<>(this::sendBatch, StateRequest::key, NO_RESPONSE))
                .send(brokerId, request, isCurrent);
    }

    /** Ends the requests that wait for a broker that is no longer their coordinator. */
    void abandonObsolete() {
        queuesByApi.values().forEach(PeerQueues::abandonObsolete);
    }

    private CompletableFuture<List<Result>> sendBatch(int brokerId, List<StateRequest> batch) {
        Map<String, List<StateRequest>> byGroup = batch.stream()
                .collect(Collectors.groupingBy(request -> request.key().groupId()));
        Map<SharePartitionKey, Result> results = new ConcurrentHashMap<>();
        CompletableFuture<?>[] responses = byGroup.values().stream()
                .map(requests -> peers.sendShareState(brokerId, requests).thenAccept(results::putAll))
                .toArray(CompletableFuture<?>[]::new);
        return CompletableFuture.allOf(responses)
                .handle((done, failure) -> batch.stream()
                        .map(request -> results.getOrDefault(request.key(), NO_RESPONSE))
                        .toList());
    }
}
