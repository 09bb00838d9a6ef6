package io.splashdam.broker.share;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.coordinator.share.SharePartitionKey;
import io.splashdam.broker.limit.Budget;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Takes a request through its steps: the session, the acknowledgements, and the fetch. Owned by the share thread.
 *
 * <p>A fetch begins when the acknowledgements of its request are durable. Its records are therefore not locked while
 * the response waits for the disk.
 */
final class ShareRequests {
    /** The longest delay of a refusal. Clients repeat their request as soon as they are answered. */
    private static final int MAX_REFUSAL_DELAY_MS = 1_000;

    private final ShareContext context;
    private final PartitionQueues queues;
    private final ShareSessions sessions;

    ShareRequests(ShareContext context, Budget sessionBudget) {
        this.context = context;
        queues = new PartitionQueues(context);
        sessions = new ShareSessions(queues, sessionBudget, context.memory());
    }

    void handle(ShareRequest request, CompletableFuture<ShareResponse> response) {
        try {
            ErrorCode error = sessions.admit(request);
            if (error.isNone()) {
                serve(sessions.of(request), request, response);
            } else {
                refuse(request, error, response);
            }
        } catch (RuntimeException unexpected) {
            response.completeExceptionally(unexpected);
        }
    }

    private void refuse(ShareRequest request, ErrorCode error, CompletableFuture<ShareResponse> response) {
        ShareRequest.Fetch fetch = request.fetch();
        int delayMs = fetch != null && error == ErrorCode.SHARE_SESSION_LIMIT_REACHED
                ? Math.min(fetch.maxWaitMs(), MAX_REFUSAL_DELAY_MS)
                : 0;
        context.thread().schedule(() -> response.complete(ShareResponse.failed(error)), delayMs);
    }

    private void serve(ShareSession session, ShareRequest request, CompletableFuture<ShareResponse> response) {
        long arrivalMs = context.nowMs();
        Map<SharePartitionKey, ErrorCode> acknowledged = new LinkedHashMap<>();
        CompletableFuture<Void> stored = acknowledge(request, acknowledged);

        ShareRequest.Fetch fetch = request.fetch();
        if (request.sessionEpoch() == ShareRequest.CLOSE) {
            sessions.close(session);
        } else if (fetch != null) {
            sessions.update(session, fetch);
        }

        var _ = stored.thenCompose(done -> fetch(session, request, arrivalMs))
                .thenAccept(
                        deliveries -> response.complete(new ShareResponse(ErrorCode.NONE, acknowledged, deliveries)))
                .exceptionally(unexpected -> {
                    response.completeExceptionally(unexpected);
                    return null;
                });
    }

    /** Applies the acknowledgements. The result is completed on this thread, when all errors have been added. */
    private CompletableFuture<Void> acknowledge(ShareRequest request, Map<SharePartitionKey, ErrorCode> errors) {
        List<CompletableFuture<?>> parts = new ArrayList<>();
        request.acknowledgements()
                .forEach((key, acknowledgements) ->
                        parts.add(queues.acknowledge(key, request.memberId(), acknowledgements)
                                .thenAccept(error -> errors.put(key, error))));
        return CompletableFuture.allOf(parts.toArray(CompletableFuture[]::new));
    }

    private CompletionStage<List<ShareResponse.Delivery>> fetch(
            ShareSession session, ShareRequest request, long arrivalMs) {
        ShareRequest.Fetch fetch = request.fetch();
        if (fetch == null || session.isClosed() || !fetch.mayAcquire()) {
            if (request.sessionEpoch() == ShareRequest.OPEN) {
                // As in Kafka, only the first response lists the partitions with which a session is opened.
                var _ = session.report(List.of());
            }
            return CompletableFuture.completedFuture(List.of());
        }
        var waiting = new WaitingFetch(context, request.memberId(), request.client(), fetch);
        session.replaceFetch(waiting);
        return waiting.start(session.partitionsInTurn(), arrivalMs + fetch.maxWaitMs())
                .thenApply(session::report);
    }

    void onClose(Object connection) {
        sessions.closeAll(connection);
    }

    void completeWaitingFetches() {
        sessions.all().forEach(session -> session.replaceFetch(null));
    }
}
