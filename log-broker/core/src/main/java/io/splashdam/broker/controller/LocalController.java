package io.splashdam.broker.controller;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.cluster.security.SecurityImage;
import io.splashdam.broker.controller.MetadataCommand.ProducerIdsReserved;
import io.splashdam.broker.controller.MetadataShard.MetadataDecision;
import io.splashdam.broker.quorum.MetadataQuorum;
import io.splashdam.broker.supervision.RepeatLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Changes the metadata of a single node. Requests can come from any thread; the {@link MetadataShard} handles them one after the
 * other on the single thread of the executor. A request completes after its change is on disk and has been applied, for
 * example when the partitions of a new topic are open.
 */
public final class LocalController implements Controller {
    /** The log is compacted when it is larger than this and larger than twice the last snapshot. */
    static final long COMPACT_ABOVE_BYTES = 1 << 20;

    /**
     * The number of producer ids that a broker reserves at once. Unused ids are lost when the process ends (KIP-730).
     */
    static final int PRODUCER_ID_BLOCK = 1000;

    private static final RepeatLog log = RepeatLog.of(LocalController.class);

    private static final Outcome NOT_RUNNING =
            new Outcome(ErrorCode.BROKER_NOT_AVAILABLE, "The broker is starting or stopping.", null);

    private final Executor thread;
    private final MetadataQuorum quorum;
    private final MetadataShard shard;
    private final Supplier<UUID> topicIds;
    private final boolean ignoresCase;
    private volatile @Nullable MetadataListener listener;
    private long compactAboveBytes = COMPACT_ABOVE_BYTES;
    private volatile long committedChanges;
    /**
     * Commands that undo changes which were committed but could not be applied, the oldest first. They are not
     * committed yet.
     */
    private final Deque<MetadataCommand> pendingUndos = new ArrayDeque<>();

    private final Queue<CompletableFuture<Long>> producerIdRequests = new LinkedBlockingQueue<>();
    private long nextProducerId;
    private long producerIdsEnd;

    /**
     * Creates a controller. Call {@link #load} before anything else.
     *
     * @param thread runs one task at a time, in order
     * @param topicIds returns a new topic id with each call
     * @param ignoresCase whether the file system of the data directory does
     */
    public LocalController(
            Executor thread,
            MetadataQuorum quorum,
            String clusterId,
            int nodeId,
            Supplier<UUID> topicIds,
            boolean ignoresCase) {
        this.ignoresCase = ignoresCase;
        this.thread = thread;
        this.quorum = quorum;
        this.shard = new MetadataShard(clusterId, nodeId);
        this.topicIds = topicIds;
    }

    /** Reads the metadata log and records this start of the node. Must be called once, before any other method. */
    public ClusterImage load() throws IOException {
        quorum.replay(bytes -> shard.replay(MetadataCommand.decode(bytes)));
        commit(shard.start());
        return shard.image();
    }

    /**
     * Sets the listener that applies changes, and starts accepting requests. Must be called once, after {@link #load}.
     */
    public void setListener(MetadataListener listener) {
        this.listener = listener;
    }

    @Override
    public long committedChanges() {
        return committedChanges;
    }

    @Override
    public CompletableFuture<Outcome> createTopic(Topics.NewTopic topic, boolean validateOnly) {
        return change(validateOnly, () -> create(topic), () -> shard.image().topic(topic.name()));
    }

    private MetadataDecision create(Topics.NewTopic topic) {
        Outcome refusal = ignoresCase ? NewTopicCheck.checkCase(topic.name(), shard.image()) : null;
        return refusal != null
                ? MetadataDecision.refuse(refusal.error(), refusal.message())
                : shard.create(topicIds.get(), topic.name(), topic.partitions(), topic.configs());
    }

    @Override
    public CompletableFuture<Outcome> deleteTopic(String name) {
        return deleteTopic(() -> shard.image().topic(name));
    }

    @Override
    public CompletableFuture<Outcome> deleteTopic(UUID id) {
        return deleteTopic(() -> shard.image().topic(id));
    }

    private CompletableFuture<Outcome> deleteTopic(Supplier<@Nullable TopicImage> topic) {
        return change(false, () -> shard.delete(topic.get()), topic);
    }

    @Override
    public CompletableFuture<Outcome> configureTopic(String name, ConfigUpdate update, boolean validateOnly) {
        return change(
                validateOnly,
                () -> shard.configure(name, update.result()),
                () -> shard.image().topic(name));
    }

    @Override
    public CompletableFuture<Outcome> configureBroker(String broker, ConfigUpdate update, boolean validateOnly) {
        return change(validateOnly, () -> shard.configureBroker(broker, update.result()), () -> null);
    }

    @Override
    public CompletableFuture<Outcome> configureGroup(String group, ConfigUpdate update, boolean validateOnly) {
        return change(validateOnly, () -> shard.configureGroup(group, update.result()), () -> null);
    }

    @Override
    public CompletableFuture<Outcome> setTransactionVersion(int level, FeatureChange how, boolean validateOnly) {
        return change(validateOnly, () -> shard.setTransactionVersion(level, how), () -> null);
    }

    @Override
    public CompletableFuture<Outcome> addPartitions(
            String name, int total, @Nullable List<List<Integer>> assignments, boolean validateOnly) {
        return change(
                validateOnly,
                () -> shard.addPartitions(name, total, assignments),
                () -> shard.image().topic(name));
    }

    @Override
    public SecurityChanges security() {
        return new LocalSecurityChanges(this);
    }

    CompletableFuture<Outcome> changeSecurity(boolean validateOnly, Function<SecurityImage, MetadataDecision> decide) {
        return change(validateOnly, () -> decide.apply(shard.image().security()), () -> null);
    }

    @Override
    public CompletableFuture<Long> nextProducerId() {
        CompletableFuture<Long> future = new CompletableFuture<>();
        producerIdRequests.add(future);
        try {
            thread.execute(this::giveProducerIds);
        } catch (RejectedExecutionException stopped) {
            future.completeExceptionally(stopped);
        }
        return future;
    }

    @Override
    public long producerIdsEnd() {
        return shard.nextProducerId();
    }

    /** Runs before each change too, so that new producers do not wait for the topics that another user creates. */
    private void giveProducerIds() {
        for (int left = producerIdRequests.size(); left > 0; left--) {
            CompletableFuture<Long> request = producerIdRequests.remove();
            try {
                request.complete(takeProducerId());
            } catch (IOException | RuntimeException e) {
                request.completeExceptionally(e);
            }
        }
    }

    private long takeProducerId() throws IOException {
        if (nextProducerId == producerIdsEnd) {
            ProducerIdsReserved block = shard.reserveProducerIds(PRODUCER_ID_BLOCK);
            long first = shard.nextProducerId();
            commit(block);
            nextProducerId = first;
            producerIdsEnd = block.next();
        }
        return nextProducerId++;
    }

    /**
     * Decides, commits and applies a change on the controller's thread.
     *
     * @param topic looks up the topic of the request in the present metadata
     */
    private CompletableFuture<Outcome> change(
            boolean validateOnly, Supplier<MetadataDecision> decide, Supplier<@Nullable TopicImage> topic) {
        CompletableFuture<Outcome> future = new CompletableFuture<>();
        try {
            thread.execute(() -> {
                giveProducerIds();
                future.complete(run(validateOnly, decide, topic));
            });
        } catch (RejectedExecutionException stopped) {
            future.complete(NOT_RUNNING);
        }
        return future;
    }

    private Outcome run(boolean validateOnly, Supplier<MetadataDecision> decide, Supplier<@Nullable TopicImage> topic) {
        MetadataListener to = listener;
        if (to == null) {
            return NOT_RUNNING;
        }
        try {
            commitPendingUndos();
            MetadataDecision metadataDecision = decide.get();
            MetadataCommand command = metadataDecision.command();
            if (command == null || validateOnly) {
                return new Outcome(metadataDecision.error(), metadataDecision.message(), null);
            }
            TopicImage before = topic.get();
            commit(command);
            applyChange(metadataDecision, to);
            TopicImage after = topic.get();
            return new Outcome(ErrorCode.NONE, "", after == null ? before : after);
        } catch (IOException | RuntimeException e) {
            log.error("Could not change the cluster metadata.", e);
            return new Outcome(ErrorCode.KAFKA_STORAGE_ERROR, String.valueOf(e.getMessage()), null);
        }
    }

    /**
     * Applies a committed change. If this fails, for example because the disk is full, the change is undone. Clients
     * never see it.
     */
    private void applyChange(MetadataDecision metadataDecision, MetadataListener to) throws IOException {
        try {
            to.onImage(shard.image());
        } catch (IOException | RuntimeException e) {
            MetadataCommand undo = metadataDecision.undo();
            if (undo != null) {
                pendingUndos.add(undo);
                tryCommitPendingUndos(e);
            }
            throw e;
        }
    }

    private void tryCommitPendingUndos(Exception cause) {
        try {
            commitPendingUndos();
        } catch (IOException e) {
            // The next request tries again before it does anything else.
            cause.addSuppressed(e);
        }
    }

    private void commitPendingUndos() throws IOException {
        for (MetadataCommand undo = pendingUndos.peek(); undo != null; undo = pendingUndos.peek()) {
            commit(undo);
            pendingUndos.remove();
        }
    }

    private void commit(MetadataCommand command) throws IOException {
        quorum.append(List.of(command.encode()));
        shard.replay(command);
        committedChanges = shard.commands();
        if (quorum.sizeBytes() > compactAboveBytes) {
            compact();
        }
    }

    /** Replaces the log by a snapshot to save disk space. If this fails, the log is still valid, but longer. */
    private void compact() {
        try {
            quorum.compact(encoded(shard.snapshot()));
        } catch (IOException e) {
            log.warn("Could not compact the metadata log. It is still valid, but uses more disk space.", e);
        }
        compactAboveBytes = Math.max(COMPACT_ABOVE_BYTES, 2 * quorum.sizeBytes());
    }

    private static List<ByteBuffer> encoded(List<MetadataCommand> commands) {
        return commands.stream().map(MetadataCommand::encode).collect(Collectors.toList());
    }
}
