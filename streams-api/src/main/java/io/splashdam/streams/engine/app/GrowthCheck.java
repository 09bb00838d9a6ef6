package io.splashdam.streams.engine.app;

import io.splashdam.streams.engine.runtime.LogClient;
import io.splashdam.streams.engine.time.OrderPlan;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Keeps records from overtaking those of new partitions, which have no tasks yet. Records that have been read are only
 * processed if the topics before them still have the partitions of the plan.
 *
 * <p>A remote log is not asked for each poll, so a new partition can lag by {@link #MAX_AGE_NS}. Thread-safe.
 */
final class GrowthCheck {
    private static final long MAX_AGE_NS = 250_000_000;

    /** A stream thread has to poll and commit while the log does not respond. */
    private static final long MAX_WAIT_MS = 20;

    private final LogClient logClient;
    private final Runnable onGrowth;

    /** Has a thread only while records arrive. */
    private final ExecutorService requests;

    private volatile Map<String, Integer> planned = Map.of();
    private volatile long confirmedNs = System.nanoTime() - MAX_AGE_NS;
    private @Nullable Future<Boolean> request;

    GrowthCheck(String applicationId, LogClient logClient, Runnable onGrowth) {
        this.logClient = logClient;
        this.onGrowth = onGrowth;
        this.requests = new ThreadPoolExecutor(0, 1, 10, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), work -> {
            Thread thread = new Thread(work, applicationId + "-growth-check");
            thread.setDaemon(true);
            return thread;
        });
    }

    /** Returns the present numbers of partitions of the topics whose records a plan merges, also through other tasks. */
    Map<String, Integer> read(OrderPlan order) {
        return order.upstream().stream()
                .flatMap(part -> part.subTopology().sources().stream()
                        .flatMap(source -> source.topics().stream())
                        .filter(topic -> !part.application().topology().isRepartition(topic)))
                .distinct()
                .collect(Collectors.toMap(topic -> topic, logClient::partitionCount));
    }

    /** Sets what {@link #read} has returned before the latest plan was checked. */
    void setPlanned(Map<String, Integer> partitions) {
        planned = partitions;
    }

    /** Returns true if no topic has grown. Returns false after a short wait if one has, or if that is unknown. */
    boolean isUnchanged() {
        if (planned.isEmpty()) {
            return true;
        }
        boolean isUnchanged = logClient.hasGroups() ? isConfirmed() : compare();
        if (!isUnchanged) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(MAX_WAIT_MS));
        }
        return isUnchanged;
    }

    /** Asks again at half of the age, so that a busy thread need not wait. */
    private boolean isConfirmed() {
        long ageNs = System.nanoTime() - confirmedNs;
        if (ageNs < MAX_AGE_NS / 2) {
            return true;
        }
        Future<Boolean> response = request();
        try {
            return ageNs < MAX_AGE_NS || response.get(MAX_WAIT_MS, TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            // The TopicWatch reports a log that does not respond.
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** The lock lets the stream threads share a request. */
    private synchronized Future<Boolean> request() {
        if (request == null || request.isDone()) {
            request = requests.submit(this::compare);
        }
        return request;
    }

    private boolean compare() {
        boolean hasGrown = planned.entrySet().stream()
                .anyMatch(topic -> logClient.partitionCount(topic.getKey()) > topic.getValue());
        confirmedNs = System.nanoTime() - (hasGrown ? MAX_AGE_NS : 0);
        if (hasGrown) {
            onGrowth.run();
        }
        return !hasGrown;
    }

    /** Waits for a request, so that it does not use the log client afterwards. */
    void close() throws InterruptedException {
        requests.shutdownNow();
        var unused = requests.awaitTermination(1, TimeUnit.SECONDS);
    }
}
