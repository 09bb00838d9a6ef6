package io.splashdam.broker.share;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.coordinator.share.SharePartitionKey;
import io.splashdam.broker.share.delivery.Demand;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Represents a fetch that waits in the queues of its partitions. It is answered once: when it has acquired records,
 * when none of its partitions can be served here, or at its deadline. Owned by the share thread.
 */
final class WaitingFetch {
    /** The time until a fetch that has found too few bytes reads again. Each attempt reads all of its partitions. */
    static final int PAUSE_MS = 50;

    private final ShareContext context;
    private final String memberId;
    private final ShareRequest.Client client;
    private final ShareRequest.Fetch request;
    private final CompletableFuture<List<ShareResponse.Delivery>> result = new CompletableFuture<>();

    private final List<PartitionQueue> queues = new ArrayList<>();
    private final List<SharePartitionKey> denied = new ArrayList<>();
    private Runnable cancelTimer = () -> {};

    /** When the next attempt may begin. */
    private long pausedUntilMs = Long.MIN_VALUE;

    /** Cancels the attempt at the end of the pause. Null unless records have arrived during the pause. */
    private @Nullable Runnable cancelRetry;

    WaitingFetch(ShareContext context, String memberId, ShareRequest.Client client, ShareRequest.Fetch request) {
        this.context = context;
        this.memberId = memberId;
        this.client = client;
        this.request = request;
    }

    /** Begins to wait until a monotonic time. The result has the partitions with records or with an error. */
    CompletionStage<List<ShareResponse.Delivery>> start(List<PartitionQueue> partitions, long deadlineMs) {
        for (PartitionQueue partition : partitions) {
            TopicImage topic = context.image().get().topic(partition.key().topicId());
            if (topic != null && !client.mayRead().test(topic.name())) {
                denied.add(partition.key());
            } else {
                queues.add(partition);
                partition.add(this);
            }
        }

        // The fetches that have arrived earlier are served first.
        for (int i = 0; i < queues.size(); i++) {
            queues.get(i).serve();
        }
        if (!result.isDone()) {
            long waitMs = isServedHere() ? deadlineMs - context.nowMs() : 0;
            cancelTimer = context.thread().schedule(() -> attempt(true), waitMs);
        }
        return result;
    }

    private boolean isServedHere() {
        return queues.stream().anyMatch(PartitionQueue::isLed);
    }

    /** Acquires records and answers, if there are enough. */
    void tryComplete() {
        if (!isServedHere()) {
            attempt(true);
        } else if (context.nowMs() >= pausedUntilMs) {
            attempt(false);
        } else if (cancelRetry == null) {
            cancelRetry = context.thread().schedule(this::retry, pausedUntilMs - context.nowMs());
        }
    }

    private void retry() {
        cancelRetry = null;
        tryComplete();
    }

    private void attempt(boolean isLast) {
        if (result.isDone()) {
            return;
        }
        List<Offer> offers = new ArrayList<>();
        try {
            collect(offers);
        } catch (RuntimeException unexpected) {
            offers.forEach(Offer::decline);
            stopWaiting();
            result.completeExceptionally(unexpected);
            return;
        }
        if (isLast || isEnough(offers)) {
            complete(offers);
        } else if (!offers.isEmpty()) {
            offers.forEach(Offer::decline);
            pausedUntilMs = context.nowMs() + PAUSE_MS;
        }
    }

    private void collect(List<Offer> offers) {
        Demand demand = request.demand();
        long leftBytes = request.maxBytes();
        for (PartitionQueue queue : queues) {
            if (demand.maxRecords() == 0 || leftBytes <= 0) {
                return;
            }
            Offer offer = queue.offer(demand, (int) leftBytes, offers.isEmpty());
            if (offer != null && offer.isEmpty()) {
                // The queue is served again after this change, from the offset behind the skipped ones.
                offer.accept(memberId).records().release();
            } else if (offer != null) {
                offers.add(offer);
                demand = demand.without(offer.selection().recordCount());
                leftBytes -= offer.records().bytes();
            }
        }
    }

    /** Waiting for {@code minBytes} only helps if the member could receive more than the logs have. */
    private boolean isEnough(List<Offer> offers) {
        long bytes = 0;
        long records = 0;
        for (Offer offer : offers) {
            if (!offer.isAll()) {
                return true;
            }
            bytes += offer.records().bytes();
            records += offer.selection().recordCount();
        }
        return bytes >= request.minBytes() || records >= request.demand().maxRecords();
    }

    private void complete(List<Offer> offers) {
        List<ShareResponse.Delivery> deliveries = new ArrayList<>();
        offers.forEach(offer -> deliveries.add(offer.accept(memberId)));
        denied.forEach(key -> deliveries.add(ShareResponse.Delivery.failed(key, ErrorCode.TOPIC_AUTHORIZATION_FAILED)));
        for (PartitionQueue queue : queues) {
            if (!queue.error().isNone()) {
                deliveries.add(ShareResponse.Delivery.failed(queue.key(), queue.error()));
            }
        }
        stopWaiting();
        result.complete(deliveries);
    }

    /** Answers without records, unless the fetch has been answered. */
    void cancel() {
        stopWaiting();
        result.complete(List.of());
    }

    private void stopWaiting() {
        cancelTimer.run();
        if (cancelRetry != null) {
            cancelRetry.run();
        }
        queues.forEach(queue -> queue.remove(this));
        queues.clear();
    }
}
