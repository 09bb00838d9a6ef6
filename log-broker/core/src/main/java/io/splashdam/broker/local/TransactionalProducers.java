package io.splashdam.broker.local;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.config.TransactionConfig;
import io.splashdam.broker.coordinator.CoordinatorRecord;
import io.splashdam.broker.coordinator.TransactionWrite;
import io.splashdam.broker.coordinator.group.GroupCoordinator;
import io.splashdam.broker.coordinator.group.offset.CommitRequest;
import io.splashdam.broker.coordinator.group.offset.CommitResponse;
import io.splashdam.broker.coordinator.transaction.EmbeddedProducer;
import io.splashdam.broker.coordinator.transaction.EmbeddedProducerResponse;
import io.splashdam.broker.coordinator.transaction.TransactionCoordinator;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.partition.Partitions;
import io.splashdam.broker.ring.AtomicGroup;
import io.splashdam.broker.ring.AtomicGroupCallback;
import io.splashdam.broker.ring.Ring;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Creates the transactional producers of this process, and gives their transactions access to the partitions, the ring
 * and the coordinators. Thread-safe.
 */
public final class TransactionalProducers {
    /**
     * The transaction timeout that is registered for the transactional id. It never takes effect, because the log
     * contains only completed transactions of these producers.
     */
    private static final int TIMEOUT_MS = 60_000;

    /** The maximum time to wait until an open transaction of the previous producer has been aborted. */
    private static final long INIT_MAX_WAIT_MS = 60_000;

    private static final Executor RETRY_EXECUTOR =
            CompletableFuture.delayedExecutor(5, TimeUnit.MILLISECONDS, Thread::startVirtualThread);

    private final Supplier<ClusterImage> image;
    private final Partitions partitions;
    private final Ring ring;
    private final TransactionCoordinator transactions;
    private final GroupCoordinator groups;
    private final TransactionConfig config;
    private final InstantSource clock;

    /** Creates the factory from the components of a broker. */
    public TransactionalProducers(
            Supplier<ClusterImage> image,
            Partitions partitions,
            Ring ring,
            TransactionCoordinator transactions,
            GroupCoordinator groups,
            TransactionConfig config,
            InstantSource clock) {
        this.image = image;
        this.partitions = partitions;
        this.ring = ring;
        this.transactions = transactions;
        this.groups = groups;
        this.config = config;
        this.clock = clock;
    }

    /**
     * Initializes a transactional id, which fences its previous producer. Waits until the coordinator has completed the
     * previous transaction.
     */
    LocalTransactionalProducer init(String transactionalId) {
        int timeoutMs = Math.min(TIMEOUT_MS, config.maxTimeoutMs());
        long deadlineMs = clock.millis() + INIT_MAX_WAIT_MS;
        EmbeddedProducerResponse response =
                initWithRetries(transactionalId, timeoutMs, deadlineMs).join();
        EmbeddedProducer producer = response.producer();
        if (producer == null) {
            throw new LocalException(
                    response.error(),
                    response.error() == ErrorCode.CONCURRENT_TRANSACTIONS
                            ? "The previous transaction of the transactional id '" + transactionalId
                                    + "' is still being aborted after " + INIT_MAX_WAIT_MS
                                    + " ms. Check it with 'splashdam transactions describe'."
                            : "The transactional id '" + transactionalId + "' was rejected.");
        }
        return new LocalTransactionalProducer(this, producer);
    }

    private CompletableFuture<EmbeddedProducerResponse> initWithRetries(
            String transactionalId, int timeoutMs, long deadlineMs) {
        return transactions
                .initEmbedded(transactionalId, timeoutMs)
                .thenCompose(response -> isRetriable(response.error()) && clock.millis() < deadlineMs
                        ? CompletableFuture.supplyAsync(
                                        () -> initWithRetries(transactionalId, timeoutMs, deadlineMs), RETRY_EXECUTOR)
                                .thenCompose(again -> again)
                        : CompletableFuture.completedFuture(response))
                .toCompletableFuture();
    }

    private static boolean isRetriable(ErrorCode error) {
        return switch (error) {
            case CONCURRENT_TRANSACTIONS, COORDINATOR_LOAD_IN_PROGRESS -> true;
            // Another producer was initialized in the meantime.
            case PRODUCER_FENCED, INVALID_PRODUCER_ID_MAPPING -> true;
            default -> false;
        };
    }

    /**
     * Returns a partition.
     *
     * @throws LocalException if the topic or the partition does not exist
     */
    Partition partition(String topic, int number) {
        return partitionOf(image.get(), partitions, topic, number);
    }

    static Partition partitionOf(ClusterImage image, Partitions partitions, String topic, int number) {
        TopicImage found = image.topic(topic);
        Partition partition = found == null ? null : partitions.leader(found.id(), number);
        if (partition == null) {
            throw LocalException.unknownPartition(topic, found, number);
        }
        return partition;
    }

    @Nullable
    TopicImage topic(String name) {
        return image.get().topic(name);
    }

    /**
     * Returns the partition of {@code __transaction_state} that stores the state of the producer. It exists since the
     * producer was initialized.
     */
    Partition statePartition(EmbeddedProducer producer) {
        return partition(ClusterImage.TRANSACTIONS_TOPIC, transactions.partitionFor(producer.transactionalId()));
    }

    /**
     * Returns the coordinator epoch for markers. Like the one for transactions of Kafka clients, it increases with each
     * start of the broker.
     */
    int coordinatorEpoch() {
        ClusterImage now = image.get();
        TopicImage topic = now.topic(ClusterImage.TRANSACTIONS_TOPIC);
        return topic == null ? 0 : now.leaderEpoch(topic);
    }

    /** Appends a group. Blocks while the ring is full. */
    void publish(AtomicGroup group, AtomicGroupCallback reply) {
        ring.submitAndWait(() -> tryPublish(group, reply));
    }

    boolean tryPublish(AtomicGroup group, AtomicGroupCallback reply) {
        return ring.tryAppendGroup(group, reply);
    }

    /** Commits offsets as part of a transaction. Retries while the group coordinator is still loading. */
    CompletionStage<CommitResponse> commitOffsets(CommitRequest request, TransactionWrite.Atomic atomic) {
        return groups.commitOffsetsAtomically(request, atomic)
                .thenCompose(response -> response.errors().contains(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS)
                        ? CompletableFuture.supplyAsync(() -> commitOffsets(request, atomic), RETRY_EXECUTOR)
                                .thenCompose(again -> again)
                        : CompletableFuture.completedFuture(response));
    }

    void committed(EmbeddedProducer producer, CoordinatorRecord state) {
        transactions.onCommittedAtomically(producer, state);
    }

    void forget(EmbeddedProducer producer) {
        transactions.removeEmbedded(producer);
    }

    long maxBytes() {
        return config.uncommittedMaxBytes();
    }

    long nowMs() {
        return clock.millis();
    }
}
