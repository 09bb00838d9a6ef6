package io.splashdam.broker.coordinator.routing;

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
 * arrives meanwhile. The senders limit the queues.
 *
 * <p>Thread-safe. Requests come from network and coordinator threads, so a lock guards the queues. It is not held while
 * batches are sent or results are completed.
 */
final class PeerQueues<Q, R> {
    private static final int MAX_REQUESTS_PER_BATCH = 1_000;

    private final Transport<Q, R> transport;
    private final Function<Q, Object> keyOf;
    private final R noResponse;
    private final Map<Integer, List<Pending<Q, R>>> waiting = new HashMap<>();
    private final Map<Integer, List<Pending<Q, R>>> inFlight = new HashMap<>();

    /** Sends a batch. The result has one element for each request, in the same order. */
    interface Transport<Q, R> {
        CompletableFuture<List<R>> send(int brokerId, List<Q> batch);
    }

    private record Pending<Q, R>(Q request, BooleanSupplier isCurrent, CompletableFuture<R> result) {
        void abandonIfObsolete(R noResponse) {
            if (!isCurrent.getAsBoolean()) {
                result.complete(noResponse);
            }
        }
    }

    /**
     * Creates empty queues.
     *
     * @param keyOf returns what identifies a request in the response, and therefore must be unique within a batch
     * @param noResponse the result of a request that the broker has not answered
     */
    PeerQueues(Transport<Q, R> transport, Function<Q, Object> keyOf, R noResponse) {
        this.transport = transport;
        this.keyOf = keyOf;
        this.noResponse = noResponse;
    }

    /**
     * Sends a request with the next batch.
     *
     * @param isCurrent returns whether the broker is still the right receiver
     */
    CompletionStage<R> send(int brokerId, Q request, BooleanSupplier isCurrent) {
        Pending<Q, R> pending = new Pending<>(request, isCurrent, new CompletableFuture<>());
        synchronized (this) {
            waiting.computeIfAbsent(brokerId, id -> new ArrayList<>()).add(pending);
        }
        // The metadata may have changed since the caller chose the broker.
        pending.abandonIfObsolete(noResponse);
        sendNextBatch(brokerId);
        return pending.result();
    }

    /** Completes the requests whose receiver has been replaced, so that they do not wait for a silent broker. */
    void abandonObsolete() {
        List<Pending<Q, R>> all = new ArrayList<>();
        synchronized (this) {
            waiting.values().forEach(all::addAll);
            inFlight.values().forEach(all::addAll);
        }
        all.forEach(each -> each.abandonIfObsolete(noResponse));
    }

    private void sendNextBatch(int brokerId) {
        List<Pending<Q, R>> batch = takeBatch(brokerId);
        if (batch.isEmpty()) {
            return;
        }
        CompletionStage<List<R>> response =
                transport.send(brokerId, batch.stream().map(Pending::request).toList());
        response.whenComplete((results, failure) -> {
            synchronized (this) {
                inFlight.remove(brokerId);
            }
            for (int i = 0; i < batch.size(); i++) {
                batch.get(i).result().complete(failure == null ? results.get(i) : noResponse);
            }
            sendNextBatch(brokerId);
        });
    }

    private synchronized List<Pending<Q, R>> takeBatch(int brokerId) {
        if (inFlight.containsKey(brokerId)) {
            return List.of();
        }
        List<Pending<Q, R>> batch = new ArrayList<>();
        List<Pending<Q, R>> later = new ArrayList<>();
        Set<Object> keys = new HashSet<>();
        for (Pending<Q, R> each : waiting.getOrDefault(brokerId, List.of())) {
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
