package io.splashdam.streams.engine.app;

import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.plan.order.OrderPlan;
import io.splashdam.streams.engine.topology.Profile;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps records from overtaking those of new partitions and of new topics of a pattern, which no task reads yet. Records that have been read are only
 * processed if the topics before them still have the partitions and the announced writers of the plan.
 *
 * <p>A remote log is not asked for each poll, so a new partition can lag by {@link #MAX_AGE_NS}, or by a few
 * response times if that is longer. Thread-safe.
 */
final class GrowthCheck {
    static final long MAX_AGE_NS = 250_000_000;

    /** A stream thread has to poll and commit while the log does not respond. */
    private static final long MAX_WAIT_MS = 20;

    private final String applicationId;
    private final LogClient logClient;
    private final Discovery discovery;
    private final Runnable onGrowth;

    /** Has a thread only while records arrive. */
    private final ExecutorService requests;

    private volatile Planned planned = new Planned(Map.of(), List.of(), Set.of());
    private volatile long confirmedNs = System.nanoTime() - MAX_AGE_NS;
    private volatile long maxAgeNs = MAX_AGE_NS;
    private @Nullable Future<Boolean> request;

    /** @param ownTopics all topics that the application reads */
    private record Planned(Map<String, Integer> partitions, List<Pattern> patterns, Set<String> ownTopics) {}

    GrowthCheck(String applicationId, LogClient logClient, Discovery discovery, Runnable onGrowth) {
        this.discovery = discovery;
        this.applicationId = applicationId;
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
        return order.merged().stream()
                .flatMap(vertex -> vertex.subTopology().sources().stream()
                        .flatMap(source -> source.topics().stream())
                        .filter(topic -> !vertex.application().topology().isRepartition(topic)))
                .distinct()
                .collect(Collectors.toMap(topic -> topic, logClient::partitionCount));
    }

    /** @param earlier what {@link #read} has returned before the plan was made or checked */
    void setPlanned(TopicWatch.Plan plan, Map<String, Integer> earlier) {
        OrderPlan order = plan.tasks().order();
        Map<String, Integer> partitions = new HashMap<>(read(order));
        partitions.replaceAll(
                (topic, now) -> plan.sourcePartitions().getOrDefault(topic, earlier.getOrDefault(topic, now)));
        // New partitions also move keys between the old ones, away from their state. Kafka Streams does not look for
        // that.
        plan.topology().subTopologies().stream()
                .filter(subTopology -> !Profile.isKafkaStreams())
                .flatMap(subTopology -> subTopology.sources().stream().filter(subTopology::reachesStoreByKey))
                .flatMap(source -> source.topics().stream())
                .forEach(topic -> partitions.computeIfAbsent(topic, plan.sourcePartitions()::get));
        List<Pattern> patterns = plan.topology().subTopologies().stream()
                .filter(subTopology -> order.isOrdered(subTopology.id()))
                .flatMap(subTopology -> subTopology.sources().stream())
                .flatMap(source -> Stream.ofNullable(source.pattern()))
                .toList();
        planned = new Planned(partitions, patterns, plan.sourcePartitions().keySet());
    }

    /** Returns true if no topic has grown. Returns false after a short wait if one has, or if that is unknown. */
    boolean isUnchanged() {
        if (planned.partitions.isEmpty() && planned.patterns.isEmpty() && !discovery.isOn()) {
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
        if (ageNs < maxAgeNs / 2) {
            return true;
        }
        Future<Boolean> response = request();
        try {
            return ageNs < maxAgeNs || response.get(MAX_WAIT_MS, TimeUnit.MILLISECONDS);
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
        long startNs = System.nanoTime();
        boolean hasGrown = hasGrown(planned) || discovery.hasChanged();
        long endNs = System.nanoTime();
        // Listing the topics of a large cluster takes long, and must not limit the rate of the application.
        maxAgeNs = Math.min(10 * MAX_AGE_NS, Math.max(MAX_AGE_NS, 4 * (endNs - startNs)));
        confirmedNs = endNs - (hasGrown ? maxAgeNs : 0);
        if (hasGrown) {
            onGrowth.run();
        }
        return !hasGrown;
    }

    private boolean hasGrown(Planned since) {
        return since.partitions.entrySet().stream()
                        .anyMatch(topic -> logClient.partitionCount(topic.getKey()) > topic.getValue())
                || (!since.patterns.isEmpty()
                        && logClient.topics().stream()
                                .filter(topic -> !since.ownTopics.contains(topic))
                                .filter(topic -> !FoundSources.isInternal(applicationId, topic))
                                .anyMatch(topic -> since.patterns.stream()
                                        .anyMatch(pattern ->
                                                pattern.matcher(topic).matches())));
    }

    /** Waits for a request, so that it does not use the log client afterwards. */
    void close() throws InterruptedException {
        requests.shutdownNow();
        var _ = requests.awaitTermination(1, TimeUnit.SECONDS);
    }
}
