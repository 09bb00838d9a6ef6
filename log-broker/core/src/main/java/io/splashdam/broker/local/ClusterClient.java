package io.splashdam.broker.local;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.Membership;
import io.splashdam.broker.cluster.PartitionImage;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.partition.IsolationLevel;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Serves the in-process client on a node of a cluster. It sends each request to the current leader or coordinator, and
 * repeats it during a failover. Thread-safe.
 */
public final class ClusterClient implements GroupOffsets, AutoCloseable {
    /** The default of {@code delivery.timeout.ms} in Kafka's producer. */
    private static final long TIMEOUT_MS = 120_000;

    private static final long FOUNDERS_TIMEOUT_MS = 10_000;

    /**
     * Completes the futures. The threads that receive responses also replicate, and a callback that asks for an offset on one
     * of them would wait for itself. Idle threads end by themselves.
     */
    private static final Executor CALLBACKS = Executors.newCachedThreadPool(task -> {
        Thread thread = new Thread(task, "splashdam-client");
        thread.setDaemon(true);
        return thread;
    });

    private static final Executor BACKOFF = CompletableFuture.delayedExecutor(20, TimeUnit.MILLISECONDS, CALLBACKS);

    private final BrokerRequests requests;
    private final Supplier<ClusterImage> image;
    private final InstantSource clock;
    private final ClusterAppends appends;
    private final Map<String, CompletableFuture<Void>> lastCommits = new ConcurrentHashMap<>();
    private volatile boolean isClosed;

    /**
     * Creates the client from the components of a broker.
     *
     * @param maxBytes the limit for the size of incomplete appends
     */
    public ClusterClient(
            BrokerRequests requests,
            Supplier<ClusterImage> image,
            Supplier<CompletableFuture<Long>> producerIds,
            long maxBytes,
            InstantSource clock) {
        this.requests = requests;
        this.image = image;
        this.clock = clock;
        this.appends = new ClusterAppends(() -> producerId(producerIds), this::produce, maxBytes);
    }

    private CompletableFuture<Long> producerId(Supplier<CompletableFuture<Long>> ids) {
        return repeat(
                "a producer id",
                () -> ids.get()
                        .exceptionallyCompose(failure -> CompletableFuture.failedFuture(
                                new IOException(causeOf(failure).getMessage(), failure))));
    }

    BrokerRequests requests() {
        return requests;
    }

    Map<String, String> clientSettings() {
        return requests.clientSettings();
    }

    String bootstrapServers() {
        return requests.bootstrapServers();
    }

    /**
     * Gives the other nodes of a new cluster time to register. A program creates its topics as soon as its own node is ready,
     * and they would get fewer replicas otherwise. The time is limited, because a controller need not be a broker.
     */
    void awaitFounders() {
        long deadlineMs = clock.millis() + FOUNDERS_TIMEOUT_MS;
        awaitImage("the brokers", now -> {
            Membership members = Objects.requireNonNull(now.membership());
            return !now.topics().isEmpty()
                    || members.brokers().size() >= members.voterCount()
                    || clock.millis() > deadlineMs;
        });
    }

    /** Waits until the metadata of this node has the partitions of a topic that another node has created. */
    void awaitTopic(String topic, int partitionCount) {
        awaitImage("topic '" + topic + "'", now -> {
            TopicImage found = now.topic(topic);
            return found != null && found.partitions() >= partitionCount;
        });
    }

    private void awaitImage(String target, Predicate<ClusterImage> condition) {
        await(repeat(
                target,
                () -> condition.test(image.get())
                        ? CompletableFuture.completedFuture(target)
                        : CompletableFuture.failedFuture(new IOException("not in the metadata of this node"))));
    }

    CompletableFuture<Long> append(TopicPartition partition, ByteBuffer batches) {
        return appends.append(topicOf(partition).id(), partition, batches);
    }

    private CompletableFuture<Long> produce(TopicPartition partition, ByteBuffer batch) {
        return atLeader(partition, leader -> requests.produce(leader, partition, batch.duplicate()));
    }

    FetchedBatches fetch(TopicPartition partition, long offset, int maxBytes) {
        return await(atLeader(
                partition,
                leader -> requests.fetch(leader, partition, offset, maxBytes, IsolationLevel.READ_COMMITTED)));
    }

    long offset(TopicPartition partition, long timestampMs, IsolationLevel isolation) {
        return await(atLeader(partition, leader -> requests.listOffset(leader, partition, timestampMs, isolation)));
    }

    CompletableFuture<Long> deleteRecords(TopicPartition partition, long offset) {
        // In the protocol, -1 would delete all records.
        return offset < 0
                ? CompletableFuture.failedFuture(new LocalException(
                        ErrorCode.OFFSET_OUT_OF_RANGE, "Offset " + offset + " of " + partition + " is negative."))
                : atLeader(partition, leader -> requests.deleteRecords(leader, partition, offset));
    }

    @Override
    public CompletableFuture<Map<TopicPartition, Committed>> committedWithMetadata(String group) {
        return atCoordinator(group, deadlineMs(), coordinator -> requests.fetchOffsets(coordinator, group));
    }

    @Override
    public CompletableFuture<Void> commitWithMetadata(String group, Map<TopicPartition, Committed> offsets) {
        Map<TopicPartition, Committed> copy = Map.copyOf(offsets);
        copy.keySet().forEach(this::topicOf);
        long deadlineMs = deadlineMs();
        // A commit waits for the previous one, whose retry would otherwise overwrite it.
        CompletableFuture<Void> ended = new CompletableFuture<>();
        return Objects.requireNonNullElse(lastCommits.put(group, ended), CompletableFuture.<Void>completedFuture(null))
                .thenCompose(previous -> atCoordinator(
                        group, deadlineMs, coordinator -> requests.commitOffsets(coordinator, group, copy)))
                .whenComplete((done, failure) -> {
                    lastCommits.remove(group, ended);
                    ended.complete(null);
                })
                .copy();
    }

    /** Returns the topic of a partition, or throws a {@link LocalException} if either does not exist. */
    TopicImage topicOf(TopicPartition partition) {
        TopicImage topic = image.get().topic(partition.topic());
        if (topic == null || partition.partition() < 0 || partition.partition() >= topic.partitions()) {
            throw LocalException.unknownPartition(partition.topic(), topic, partition.partition());
        }
        return topic;
    }

    private <T> CompletableFuture<T> atLeader(
            TopicPartition partition, Function<Integer, CompletableFuture<T>> request) {
        return repeat("the leader of " + partition, () -> {
            int leader =
                    topicOf(partition).assignment().get(partition.partition()).leader();
            return leader == PartitionImage.NO_LEADER
                    ? CompletableFuture.failedFuture(new IOException("the partition is offline"))
                    : request.apply(leader);
        });
    }

    private <T> CompletableFuture<T> atCoordinator(
            String group, long deadlineMs, Function<Integer, CompletableFuture<T>> request) {
        return repeat(
                "the coordinator of group '" + group + "'",
                deadlineMs,
                () -> requests.findCoordinator(image.get().nodeId(), group).thenCompose(request));
    }

    private long deadlineMs() {
        return clock.millis() + TIMEOUT_MS;
    }

    private <T> CompletableFuture<T> repeat(String target, Supplier<CompletableFuture<T>> request) {
        return repeat(target, deadlineMs(), request);
    }

    private <T> CompletableFuture<T> repeat(String target, long deadlineMs, Supplier<CompletableFuture<T>> request) {
        CompletableFuture<T> result = new CompletableFuture<>();
        attempt(target, request, deadlineMs, result);
        return result.whenCompleteAsync((response, failure) -> {}, CALLBACKS);
    }

    private <T> void attempt(
            String target, Supplier<CompletableFuture<T>> request, long deadlineMs, CompletableFuture<T> result) {
        try {
            var _ = request.get().whenComplete((response, failure) -> {
                if (failure == null) {
                    result.complete(response);
                } else if (!isRetriable(causeOf(failure))) {
                    result.completeExceptionally(causeOf(failure));
                } else if (isClosed || clock.millis() > deadlineMs) {
                    result.completeExceptionally(
                            new LocalException(
                                    ErrorCode.REQUEST_TIMED_OUT,
                                    "Gave up waiting for " + target + " ("
                                            + causeOf(failure).getMessage()
                                            + "). The request may have taken effect. Check the brokers with 'splashdam cluster'."));
                } else {
                    BACKOFF.execute(() -> attempt(target, request, deadlineMs, result));
                }
            });
        } catch (RuntimeException e) {
            result.completeExceptionally(e);
        }
    }

    private static boolean isRetriable(Throwable failure) {
        if (!(failure instanceof LocalException refused)) {
            return failure instanceof IOException;
        }
        return switch (refused.error()) {
            case NOT_LEADER_OR_FOLLOWER,
                    LEADER_NOT_AVAILABLE,
                    OFFSET_NOT_AVAILABLE,
                    UNKNOWN_TOPIC_OR_PARTITION,
                    NOT_ENOUGH_REPLICAS,
                    NOT_ENOUGH_REPLICAS_AFTER_APPEND,
                    REQUEST_TIMED_OUT,
                    KAFKA_STORAGE_ERROR,
                    NOT_COORDINATOR,
                    COORDINATOR_NOT_AVAILABLE,
                    COORDINATOR_LOAD_IN_PROGRESS -> true;
            default -> false;
        };
    }

    static Throwable causeOf(Throwable failure) {
        return failure instanceof CompletionException
                ? Objects.requireNonNullElse(failure.getCause(), failure)
                : failure;
    }

    private static <T> T await(CompletableFuture<T> result) {
        try {
            return result.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof LocalException refused ? refused : e;
        }
    }

    /** Waits for the incomplete appends while they make progress. Requests that fail afterwards are not repeated. */
    @Override
    public void close() {
        appends.awaitCompletion();
        isClosed = true;
    }
}
