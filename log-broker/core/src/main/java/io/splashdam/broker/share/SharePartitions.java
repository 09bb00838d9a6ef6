package io.splashdam.broker.share;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.config.ShareGroupConfig;
import io.splashdam.broker.coordinator.ClockReading;
import io.splashdam.broker.coordinator.share.SharePersister;
import io.splashdam.broker.limit.Budget;
import io.splashdam.broker.limit.Budgets;
import io.splashdam.broker.observe.MetricSource;
import io.splashdam.broker.partition.Partitions;
import io.splashdam.broker.supervision.Progress;
import io.splashdam.broker.supervision.Supervised;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Is the entry to the share partitions of a broker. Passes each call to the thread that owns them. Thread-safe; no
 * method blocks, except {@link #close}.
 */
public final class SharePartitions implements Supervised, AutoCloseable {
    private final SupervisedShareThread thread;
    private final ShareContext context;
    private final ShareRequests requests;

    /** Whether there was a request. Nothing else may start the thread. */
    private volatile boolean isUsed;

    /**
     * Creates the share partitions of a broker, without starting a thread.
     *
     * @param image returns the published metadata
     */
    public SharePartitions(
            ShareGroupConfig config,
            Supplier<ClusterImage> image,
            Partitions partitions,
            SharePersister persister,
            Budgets budgets,
            Supplier<ClockReading> clock) {
        thread = new SupervisedShareThread(clock);
        Budget.Ledger memory = budgets.sharePartitions().newLedger();
        context = new ShareContext(config, image, partitions, persister, thread, memory, new ShareMetrics());
        requests = new ShareRequests(context, budgets.shareSessions());
    }

    /**
     * Applies the acknowledgements of a request, and then acquires records if it asks for them. The response is
     * completed when the acknowledgements are durable, and there are records or the wait has ended.
     */
    public CompletionStage<ShareResponse> submit(ShareRequest request) {
        isUsed = true;
        var response = new CompletableFuture<ShareResponse>();
        thread.execute(() -> requests.handle(request, response));
        return response;
    }

    /** Closes the sessions of a connection, which releases their records. */
    public void onClose(Object connection) {
        if (isUsed) {
            thread.execute(() -> requests.onClose(connection));
        }
    }

    /** Answers all waiting fetches. To be called before a listener closes. */
    public void completeWaitingFetches() {
        if (isUsed) {
            thread.execute(requests::completeWaitingFetches);
        }
    }

    /** Runs a task, which must not block, when the requests that are queued now have been taken. */
    public void afterQueuedRequests(Runnable task) {
        thread.execute(task);
    }

    /** Returns {@code share.record.lock.duration.ms} of a group. */
    public int lockDurationMs(String groupId) {
        return context.rulesOf(groupId).lockDurationMs();
    }

    /** Returns the metrics of all share partitions. */
    public MetricSource metrics() {
        return context.metrics();
    }

    @Override
    public List<Progress> threads() {
        return thread.threads();
    }

    /** Stops the thread after the queued tasks. The listeners must have been closed before. */
    @Override
    public void close() {
        thread.stop();
    }
}
