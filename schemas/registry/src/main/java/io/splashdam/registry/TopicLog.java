package io.splashdam.registry;

import static io.splashdam.broker.cluster.ClusterImage.SCHEMAS_TOPIC;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.PartitionImage;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.local.BrokerRequests;
import io.splashdam.broker.local.FetchedBatches;
import io.splashdam.broker.local.LocalClient;
import io.splashdam.broker.local.LocalException;
import io.splashdam.broker.local.LocalReader;
import io.splashdam.broker.partition.IsolationLevel;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Accesses the topic {@code __schemas}, and creates it at its first use. In a cluster, it asks the leader itself, because
 * {@link LocalClient} would wait for up to two minutes.
 */
final class TopicLog implements SchemaLog {
    private static final TopicPartition PARTITION = new TopicPartition(SCHEMAS_TOPIC, 0);

    /** Each read copies the catalog once. */
    private static final int READ_BYTES = 2 << 20;

    private static final long ATTEMPT_TIMEOUT_MS = 3_000;

    /** They override every default of the broker that could remove or refuse a record. */
    private static final Map<String, String> SETTINGS = Map.of(
            "cleanup.policy", "delete",
            "retention.ms", "-1",
            "retention.bytes", "-1",
            "unclean.leader.election.enable", "false",
            "compression.type", "producer",
            "max.message.bytes", String.valueOf(10 << 20),
            "segment.bytes", String.valueOf(100 << 20));

    private final LocalClient client;

    /** Guarded by this object, because all requests wait for the same creation. */
    private @Nullable CompletableFuture<Boolean> creation;

    TopicLog(LocalClient client) {
        this.client = client;
    }

    /** Only for {@code read_committed} does a leader refuse to respond if it may have been replaced. */
    @Override
    public long end() throws IOException {
        return call(
                () -> CompletableFuture.completedFuture(client.endOffset(SCHEMAS_TOPIC, 0)),
                (requests, leader) ->
                        requests.listOffset(leader, PARTITION, BrokerRequests.LATEST, IsolationLevel.READ_COMMITTED));
    }

    @Override
    public ByteBuffer read(long offset) throws IOException {
        return call(
                () -> {
                    try (LocalReader reader = client.reader(SCHEMAS_TOPIC, 0, offset)) {
                        return CompletableFuture.completedFuture(reader.poll(READ_BYTES, 0));
                    }
                },
                (requests, leader) -> requests.fetch(
                                leader, PARTITION, offset, READ_BYTES, IsolationLevel.READ_COMMITTED)
                        .thenApply(FetchedBatches::batches));
    }

    @Override
    public long append(ByteBuffer batch) throws IOException {
        return call(
                () -> client.appendAsync(SCHEMAS_TOPIC, 0, batch),
                (requests, leader) -> requests.produce(leader, PARTITION, batch));
    }

    private <T> T call(
            Supplier<CompletableFuture<T>> onSingleNode,
            BiFunction<BrokerRequests, Integer, CompletableFuture<T>> inCluster)
            throws IOException {
        try {
            if (client.partitionCount(SCHEMAS_TOPIC) < 0) {
                await(creation());
            }
            BrokerRequests requests = client.requests();
            return await(requests == null ? onSingleNode.get() : inCluster.apply(requests, leader()));
        } catch (CompletionException | LocalException | UncheckedIOException e) {
            Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
            throw new IOException(cause instanceof TimeoutException ? "no response in time" : cause.getMessage(), e);
        }
    }

    private static <T> T await(CompletableFuture<T> result) {
        return result.copy()
                .orTimeout(ATTEMPT_TIMEOUT_MS, TimeUnit.MILLISECONDS)
                .join();
    }

    private synchronized CompletableFuture<Boolean> creation() {
        if (creation == null || creation.isCompletedExceptionally()) {
            creation = CompletableFuture.supplyAsync(
                    () -> client.createTopicIfAbsent(SCHEMAS_TOPIC, 1, SETTINGS), task -> {
                        var thread = new Thread(task, "splashdam-schemas-creation");
                        thread.setDaemon(true);
                        thread.start();
                    });
        }
        return creation;
    }

    private int leader() throws IOException {
        ClusterImage image = client.cluster();
        TopicImage topic = image.topic(SCHEMAS_TOPIC);
        int leader = topic == null
                ? PartitionImage.NO_LEADER
                : image.partition(topic, 0).leader();
        if (leader == PartitionImage.NO_LEADER) {
            throw new IOException("it has no leader");
        }
        return leader;
    }
}
