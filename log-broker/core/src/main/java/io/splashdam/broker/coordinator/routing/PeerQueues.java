package io.splashdam.broker.coordinator.routing;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicPartition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Batches the requests of one API for each broker. One batch per broker is in flight, and the next one collects what
 * arrives meanwhile. The senders limit the queues: each transaction or client request has one entry per broker.
 *
 * <p>Thread-safe. Requests come from network and coordinator threads, so a lock guards the queues. It is not held while
 * batches are sent or results are completed.
 */
final class PeerQueues<Q> {
    private static final int MAX_REQUESTS_PER_BATCH = 1_000;

    private final Transport<Q> transport;
    private final Function<Q, Object> keyOf;
    private final Map<Integer, List<Pending<Q>>> waiting = new HashMap<>();
    private final Map<Integer, List<Pending<Q>>> inFlight = new HashMap<>();

    /** A method of {@link TransactionPeers}. */
    interface Transport<Q> {
        CompletableFuture<List<Map<TopicPartition, ErrorCode>>> send(int brokerId, List<Q> batch);
    }

    private record Pending<Q>(
            Q request, BooleanSupplier isCurrent, CompletableFuture<Map<TopicPartition, ErrorCode>> result) {
        void abandonIfObsolete() {
            if (!isCurrent.getAsBoolean()) {
                result.complete(Map.of());
            }
        }
    }

    /**
     * Creates empty queues.
     *
     * @param keyOf returns what identifies a request in the response, and therefore must be unique within a batch
     */
    PeerQueues(Transport<Q> transport, Function<Q, Object> keyOf) {
        this.transport = transport;
        this.keyOf = keyOf;
    }

    /**
     * Sends a request with the next batch.
     *
     * @param isCurrent returns whether the broker is still the right receiver
     * @return completes with the error of each partition; the map is empty if there is no response
     */
    CompletionStage<Map<TopicPartition, ErrorCode>> send(int brokerId, Q request, BooleanSupplier isCurrent) {
        Pending<Q> pending = new Pending<>(request, isCurrent, new CompletableFuture<>());
        synchronized (this) {
            waiting.computeIfAbsent(brokerId, id -> new ArrayList<>()).add(pending);
        }
        // The metadata may have changed since the caller chose the broker.
        pending.abandonIfObsolete();
        sendNextBatch(brokerId);
        return pending.result();
    }

    /** Completes the requests whose receiver has been replaced, so that they do not wait for a silent broker. */
    void abandonObsolete() {
        List<Pending<Q>> all = new ArrayList<>();
        synchronized (this) {
            waiting.values().forEach(all::addAll);
            inFlight.values().forEach(all::addAll);
        }
        all.forEach(Pending::abandonIfObsolete);
    }

    private void sendNextBatch(int brokerId) {
        List<Pending<Q>> batch = takeBatch(brokerId);
        if (batch.isEmpty()) {
            return;
        }
        CompletionStage<List<Map<TopicPartition, ErrorCode>>> response =
                transport.send(brokerId, batch.stream().map(Pending::request).toList());
        response.whenComplete((results, failure) -> {
            synchronized (this) {
                inFlight.remove(brokerId);
            }
            for (int i = 0; i < batch.size(); i++) {
                batch.get(i).result().complete(failure == null ? results.get(i) : Map.of());
            }
            sendNextBatch(brokerId);
        });
    }

    private synchronized List<Pending<Q>> takeBatch(int brokerId) {
        if (inFlight.containsKey(brokerId)) {
            return List.of();
        }
        List<Pending<Q>> batch = new ArrayList<>();
        List<Pending<Q>> later = new ArrayList<>();
        Set<Object> keys = new HashSet<>();
        for (Pending<Q> each : waiting.getOrDefault(brokerId, List.of())) {
            if (!each.result().isDone()) {
                boolean fits = batch.size() < MAX_REQUESTS_PER_BATCH && keys.add(keyOf.apply(each.request()));
                (fits ? batch : later).add(each);
            }
        }
        waiting.put(brokerId, later);
        if (!batch.isEmpty()) {
            inFlight.put(brokerId, batch);
        }
        return batch;
    }
}
