package io.splashdam.broker.coordinator.routing;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.coordinator.share.SharePartitionKey;
import io.splashdam.broker.coordinator.share.SharePersister.Result;
import io.splashdam.broker.coordinator.share.StateRequest;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

/**
 * Sends requests to the share coordinators of other brokers, in as few messages as possible. Thread-safe.
 *
 * <p>A message has one group, and names each share partition once. The writes of one share partition are merged, so
 * that they share one commit.
 */
final class RemoteShareCoordinators {
    private static final Result NO_RESPONSE = Result.of(ErrorCode.COORDINATOR_NOT_AVAILABLE);

    private final SharePeers peers;
    private final Map<Class<?>, PeerQueues<StateRequest, Result>> queuesByApi = new ConcurrentHashMap<>();

    /** Identifies the requests that fit into one message. */
    private record Message(String groupId, int number) {}

    /** Identifies the writes that can be merged. */
    private record Writer(SharePartitionKey key, int leaderEpoch, int stateEpoch) {}

    RemoteShareCoordinators(SharePeers peers) {
        this.peers = peers;
    }

    /** Sends a request with the next batch. See {@link PeerQueues#send}. */
    CompletionStage<Result> send(int brokerId, StateRequest request, BooleanSupplier isCurrent) {
        // Any requests can be in one batch, because it is divided into messages.
        return queuesByApi
                .computeIfAbsent(
                        request.getClass(), api -> new PeerQueues<>(this::sendBatch, any -> new Object(), NO_RESPONSE))
                .send(brokerId, request, isCurrent);
    }

    /** Ends the requests that wait for a broker that is no longer their coordinator. */
    void abandonObsolete() {
        queuesByApi.values().forEach(PeerQueues::abandonObsolete);
    }

    private CompletableFuture<List<Result>> sendBatch(int brokerId, List<StateRequest> batch) {
        Map<Object, StateRequest> merged = new LinkedHashMap<>();
        batch.forEach(request -> merged.merge(mergeKeyOf(request), request, RemoteShareCoordinators::merge));
        Map<Object, Result> results = new ConcurrentHashMap<>();
        List<CompletableFuture<?>> responses = new ArrayList<>();
        for (List<StateRequest> message : divide(merged.values())) {
            responses.add(peers.sendShareState(brokerId, message).thenAccept(response -> {
                message.forEach(each -> results.put(mergeKeyOf(each), response.getOrDefault(each.key(), NO_RESPONSE)));
            }));
        }
        return CompletableFuture.allOf(responses.toArray(CompletableFuture[]::new))
                .handle((done, failure) -> batch.stream()
                        .map(request -> results.getOrDefault(mergeKeyOf(request), NO_RESPONSE))
                        .toList());
    }

    private static Object mergeKeyOf(StateRequest request) {
        return request instanceof StateRequest.Write write
                ? new Writer(write.key(), write.leaderEpoch(), write.change().stateEpoch())
                : request;
    }

    /** Other requests than writes are merged only if they are equal. */
    private static StateRequest merge(StateRequest earlier, StateRequest later) {
        return earlier instanceof StateRequest.Write first && later instanceof StateRequest.Write second
                ? new StateRequest.Write(
                        first.key(), first.leaderEpoch(), first.change().with(second.change()))
                : earlier;
    }

    /** The second request of a share partition goes into the second message of its group, and so on. */
    private static Collection<List<StateRequest>> divide(Collection<StateRequest> requests) {
        Map<SharePartitionKey, Integer> counts = new HashMap<>();
        Map<Message, List<StateRequest>> messages = new LinkedHashMap<>();
        for (StateRequest request : requests) {
            Message message = new Message(request.key().groupId(), counts.merge(request.key(), 1, Integer::sum));
            messages.computeIfAbsent(message, any -> new ArrayList<>()).add(request);
        }
        return messages.values();
    }
}
