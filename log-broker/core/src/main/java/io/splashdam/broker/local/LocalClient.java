package io.splashdam.broker.local;

import io.splashdam.broker.access.HttpUsers;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.config.TopicConfig;
import io.splashdam.broker.controller.Controller.Outcome;
import io.splashdam.broker.controller.Topics;
import io.splashdam.broker.controller.Topics.NewTopic;
import io.splashdam.broker.failure.FailureText;
import io.splashdam.broker.log.segment.TimestampedOffset;
import io.splashdam.broker.partition.IsolationLevel;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.partition.Partitions;
import io.splashdam.broker.ring.AppendCallback;
import io.splashdam.broker.ring.AtomicGroup;
import io.splashdam.broker.ring.AtomicGroupCallback;
import io.splashdam.broker.ring.PartitionBatches;
import io.splashdam.broker.ring.Ring;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Appends and reads records in the process of the broker, without a network connection. Thread-safe.
 *
 * <p>An append completes when it is as durable as its topic requires: on disk for {@code durability=fsync}. The setting
 * {@code ring.max.bytes} limits the bytes of incomplete appends. While the limit is reached, further appends block.
 *
 * <p>On a node of a cluster, the client sends its requests to the leaders and coordinators, and repeats them for up to two
 * minutes during a failover. An append completes when all in-sync replicas have it, and a retry does not duplicate it.
 * Its batches are appended one by one. {@link #transactional} and {@link #appendAll} are only for a single node.
 */
public final class LocalClient implements TopicAdmin {
    private final Supplier<ClusterImage> image;
    private final Partitions partitions;
    private final Ring ring;
    private final Topics topics;
    private final Function<String, HttpUsers> readers;
    private final GroupOffsets groupOffsets;
    private final TransactionalProducers transactional;
    private final @Nullable ClusterClient cluster;
    private final AppendCheck check = new AppendCheck();

    /** Creates a client from the components of a broker. Applications obtain theirs from the broker. */
    public LocalClient(
            Supplier<ClusterImage> image,
            Partitions partitions,
            Ring ring,
            Topics topics,
            Function<String, HttpUsers> readers,
            GroupOffsets groupOffsets,
            TransactionalProducers transactional,
            @Nullable ClusterClient cluster) {
        this.cluster = cluster;
        this.transactional = transactional;
        this.image = image;
        this.partitions = partitions;
        this.ring = ring;
        this.topics = topics;

        this.readers = readers;

        this.groupOffsets = cluster == null ? groupOffsets : cluster;
    }

    @Override
    public void createTopic(String topic, int partitionCount, Map<String, String> configs) {
        Outcome outcome = tryCreate(topic, partitionCount, configs);
        if (!outcome.isDone()) {
            throw refusal(outcome);
        }
    }

    @Override
    public boolean createTopicIfAbsent(String topic, int partitionCount, Map<String, String> configs) {
        if (partitionCount(topic) > 0) {
            return false;
        }
        Outcome outcome = tryCreate(topic, partitionCount, configs);
        if (!outcome.isDone() && outcome.error() != ErrorCode.TOPIC_ALREADY_EXISTS) {
            throw refusal(outcome);
        }
        if (cluster != null) {
            cluster.awaitTopic(topic, 1);
        }
        return outcome.isDone();
    }

    private Outcome tryCreate(String topic, int partitionCount, Map<String, String> configs) {
        if (cluster != null) {
            cluster.awaitFounders();
        }
        return topics.create(new NewTopic(topic, partitionCount, -1, configs), false)
                .join();
    }

    @Override
    public void growTopic(String topic, int partitionCount) {
        if (partitionCount(topic) >= partitionCount) {
            return;
        }
        Outcome outcome =
                topics.addPartitions(topic, partitionCount, null, false).join();
        if (!outcome.isDone() && outcome.error() != ErrorCode.INVALID_PARTITIONS) {
            throw refusal(outcome);
        }
        if (cluster != null) {
            cluster.awaitTopic(topic, partitionCount);
        }
    }

    @Override
    public void deleteTopic(String topic) {
        Outcome outcome = topics.delete(topic).join();
        if (!outcome.isDone()) {
            throw refusal(outcome);
        }
    }

    private static LocalException refusal(Outcome outcome) {
        return switch (outcome.error()) {
            case TOPIC_ALREADY_EXISTS -> new TopicExistsException(outcome.message());
            case UNKNOWN_TOPIC_OR_PARTITION -> new UnknownTopicException(outcome.message());
            default -> new LocalException(outcome.error(), outcome.message());
        };
    }

    @Override
    public SortedSet<String> listTopics() {
        SortedSet<String> names = new TreeSet<>();
        topics.list().stream().filter(topic -> !topic.isInternal()).forEach(topic -> names.add(topic.name()));
        return names;
    }

    @Override
    public TopicDescription describeTopic(String topic) {
        ClusterImage now = image.get();
        TopicImage found = now.topic(topic);
        if (found == null) {
            throw LocalException.unknownPartition(topic, null, 0);
        }
        List<PartitionDescription> described = new ArrayList<>();
        for (int number = 0; number < found.partitions(); number++) {
            var state = now.partition(found, number);
            described.add(new PartitionDescription(number, state.leader(), state.replicas(), state.isr()));
        }
        return new TopicDescription(topic, described, topics.settingsOf(found));
    }

    /** Returns the current metadata of the cluster: its topics, including the internal ones, and their settings. */
    public ClusterImage cluster() {
        return image.get();
    }

    /**
     * Returns the addresses at which this node reaches the brokers of its cluster, as a value for {@code bootstrap.servers}.
     *
     * @throws IllegalStateException on a single node
     */
    public String bootstrapServers() {
        if (cluster == null) {
            throw new IllegalStateException("Expected a node of a cluster, but this is a single node");
        }
        return cluster.bootstrapServers();
    }

    /**
     * Returns the security settings with which a Kafka client connects to {@link #bootstrapServers} as this node. They
     * contain its credentials, so do not log them. They are empty on a single node.
     */
    public Map<String, String> clientSettings() {
        return cluster == null ? Map.of() : cluster.clientSettings();
    }

    /** Returns access to the brokers for callers that must not wait for a failover, or null on a single node. */
    public @Nullable BrokerRequests requests() {
        return cluster == null ? null : cluster.requests();
    }

    @Override
    public int partitionCount(String topic) {
        TopicImage found = image.get().topic(topic);
        return found == null ? -1 : found.partitions();
    }

    /**
     * Appends one or more batches and waits until they are durable. Returns the offset of the first record.
     *
     * @param batches complete batches of message format v2, from position to limit
     * @throws LocalException if the partition does not exist, or if the batches are invalid: they cannot be read, or a
     *     record of a compacted topic has no key
     */
    public long append(String topic, int partition, ByteBuffer batches) {
        try {
            return appendAsync(topic, partition, batches).join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof LocalException refused ? refused : e;
        }
    }

    /**
     * Appends one or more batches without waiting until they are durable. Blocks only while the ring is full.
     *
     * @return completes with the offset of the first record, or with a {@link LocalException} if the broker rejects the
     *     batches
     * @throws LocalException as {@link #append(String, int, ByteBuffer)}
     */
    public CompletableFuture<Long> appendAsync(String topic, int partition, ByteBuffer batches) {
        if (cluster != null) {
            return cluster.append(new TopicPartition(topic, partition), batches);
        }
        CompletableFuture<Long> future = new CompletableFuture<>();
        append(topic, partition, batches, completing(future));
        return future;
    }

    /**
     * Appends batches that this process has built, without validating them. An {@linkplain io.splashdam.broker.record.BatchBuilder#empty empty batch}
     * among them leaves a gap in the offsets.
     *
     * @return completes with the first offset
     */
    public CompletableFuture<Long> appendBuilt(String topic, int partition, ByteBuffer batches) {
        requireSingleNode("appends with gaps");
        Partition to = partition(topic, partition);
        CompletableFuture<Long> future = new CompletableFuture<>();
        AppendCallback reply = completing(future);
        ring.submitAndWait(() -> ring.tryAppend(to, batches, true, reply));
        return future;
    }

    private static AppendCallback completing(CompletableFuture<Long> future) {
        return new AppendCallback() {
            @Override
            public void onAppended(long baseOffset, long logAppendTimeMs) {
                future.complete(baseOffset);
            }

            @Override
            public void onRejected(ErrorCode error, String message) {
                future.completeExceptionally(new LocalException(error, message));
            }
        };
    }

    /**
     * Appends one or more batches and reports the result to {@code reply}, on a thread of the broker. Blocks only while
     * the ring is full.
     */
    public void append(String topic, int partition, ByteBuffer batches, AppendCallback reply) {
        if (cluster != null) {
            var _ = appendAsync(topic, partition, batches).whenComplete((offset, failure) -> {
                if (failure == null) {
                    reply.onAppended(offset, -1);
                } else {
                    Throwable cause = ClusterClient.causeOf(failure);
                    reply.onRejected(
                            cause instanceof LocalException refused ? refused.error() : ErrorCode.UNKNOWN_SERVER_ERROR,
                            String.valueOf(cause.getMessage()));
                }
            });
            return;
        }
        Partition to = partition(topic, partition);
        check.require(to, batches);
        ring.submitAndWait(() -> ring.tryAppend(to, batches, true, reply));
    }

    /**
     * Appends batches to several partitions atomically: after a crash, the log contains all of them or none. This holds
     * for topics with {@code durability=fsync}. If a topic with {@code durability=os} is included, it only holds for a
     * crash of the process, not of the machine.
     *
     * @return completes with the offset of the first record of each element, in the order of {@code group}
     */
    public CompletableFuture<long[]> appendAll(List<TopicBatches> group) {
        return appendAll(group, false);
    }

    /** Like {@link #appendAll(List)}. If {@code isForced}, topics with {@code durability=os} are no exception. */
    public CompletableFuture<long[]> appendAll(List<TopicBatches> group, boolean isForced) {
        requireSingleNode("atomic appends to several partitions");
        List<PartitionBatches> resolved = new ArrayList<>(group.size());
        for (TopicBatches part : group) {
            Partition to = partition(part.topic(), part.partition());
            check.require(to, part.batches());
            resolved.add(new PartitionBatches(to, part.batches()));
        }
        CompletableFuture<long[]> future = new CompletableFuture<>();
        AtomicGroupCallback reply = new AtomicGroupCallback() {
            @Override
            public void onAppended(long[] baseOffsets) {
                future.complete(baseOffsets);
            }

            @Override
            public void onRejected(ErrorCode error, String message) {
                future.completeExceptionally(new LocalException(error, message));
            }
        };
        AtomicGroup atomic = new AtomicGroup(resolved, AtomicGroup.Fence.NONE, isForced);
        ring.submitAndWait(() -> ring.tryAppendGroup(atomic, reply));
        return future;
    }

    /**
     * Creates a transactional producer, which fences the previous producer with the same transactional id, whether in
     * this process or a remote Kafka client. Waits until an open transaction of the previous producer has been aborted.
     *
     * @throws LocalException if the transactional id is rejected, or the previous transaction is still being aborted
     *     after a minute
     */
    public LocalTransactionalProducer transactional(String transactionalId) {
        requireSingleNode("embedded transactions");
        return transactional.init(transactionalId);
    }

    private void requireSingleNode(String feature) {
        if (cluster != null) {
            throw new LocalException(
                    ErrorCode.INVALID_REQUEST,
                    "A node of a cluster does not support " + feature
                            + ". Use a transactional Kafka producer with bootstrap.servers=" + bootstrapServers()
                            + ".");
        }
    }

    /** Returns the maximum size of a transaction in bytes ({@code uncommitted.max.bytes}). */
    public long maxTransactionBytes() {
        return transactional.maxBytes();
    }

    /** Returns the {@code max.message.bytes} that applies to a topic. This client does not enforce it. */
    public int maxMessageBytes(String topic) {
        if (cluster != null) {
            String own = cluster.topicOf(new TopicPartition(topic, 0)).configs().get("max.message.bytes");
            return own == null ? TopicConfig.defaults().maxMessageBytes() : Integer.parseInt(own);
        }
        return partition(topic, 0).log().config().maxMessageBytes();
    }

    /** Returns whether the topic is compacted, and therefore refuses records without a key. */
    public boolean isCompacted(String topic) {
        if (cluster != null) {
            return cluster.topicOf(new TopicPartition(topic, 0))
                    .configs()
                    .getOrDefault("cleanup.policy", "")
                    .contains("compact");
        }
        return partition(topic, 0).log().config().compact();
    }

    /**
     * Returns a reader for one partition that starts at {@code fromOffset} and returns committed records only. The
     * reader belongs to the thread that polls it.
     */
    public LocalReader reader(String topic, int partition, long fromOffset) {
        if (cluster != null) {
            return new LocalReader(
                    new ClusterPartition(cluster, image, new TopicPartition(topic, partition)),
                    fromOffset,
                    IsolationLevel.READ_COMMITTED);
        }
        return new LocalReader(partition(topic, partition), fromOffset, IsolationLevel.READ_COMMITTED);
    }

    @Override
    public long beginningOffset(String topic, int partition) {
        return cluster == null
                ? partition(topic, partition).startOffset()
                : cluster.offset(
                        new TopicPartition(topic, partition), BrokerRequests.EARLIEST, IsolationLevel.READ_COMMITTED);
    }

    /**
     * Returns the offset of the first committed record whose timestamp is at least {@code timestampMs}, or the end
     * offset if there is none.
     *
     * @throws LocalException if reading from the disk fails
     */
    public long offsetForTime(String topic, int partition, long timestampMs) {
        if (cluster != null) {
            long found = cluster.offset(
                    new TopicPartition(topic, partition), Math.max(0, timestampMs), IsolationLevel.READ_COMMITTED);
            return found < 0 ? endOffset(topic, partition) : found;
        }
        Partition requested = partition(topic, partition);
        try {
            TimestampedOffset found = requested.offsetForTime(timestampMs, IsolationLevel.READ_COMMITTED);
            return found == null ? requested.readableEnd(IsolationLevel.READ_COMMITTED) : found.offset();
        } catch (IOException e) {
            throw new LocalException(
                    ErrorCode.KAFKA_STORAGE_ERROR,
                    "Could not find the offset for timestamp " + timestampMs + " in " + topic + "-" + partition + ": "
                            + FailureText.of(e));
        }
    }

    @Override
    public long endOffset(String topic, int partition) {
        return readableEnd(topic, partition, IsolationLevel.READ_COMMITTED);
    }

    /** Returns the high watermark of a partition: the end of what a {@code read_uncommitted} reader can read. */
    public long highWatermark(String topic, int partition) {
        return readableEnd(topic, partition, IsolationLevel.READ_UNCOMMITTED);
    }

    /**
     * Deletes the records before {@code offset} by advancing the log start offset. If the process crashes before the
     * next checkpoint, the records may be readable again.
     *
     * @return completes with the new log start offset, or with a {@link LocalException} if the offset is beyond the
     *     high watermark or the disk fails
     */
    public CompletableFuture<Long> deleteRecordsBefore(String topic, int number, long offset) {
        if (topic.equals(ClusterImage.SCHEMAS_TOPIC)) {
            return CompletableFuture.failedFuture(new LocalException(
                    ErrorCode.INVALID_TOPIC_EXCEPTION, "The records of " + topic + " cannot be deleted."));
        }
        if (cluster != null) {
            return cluster.deleteRecords(new TopicPartition(topic, number), offset);
        }
        Partition partition = partition(topic, number);
        CompletableFuture<Long> future = new CompletableFuture<>();
        ring.run(nowMs -> {
            if (offset < 0 || offset > partition.highWatermark()) {
                future.completeExceptionally(new LocalException(
                        ErrorCode.OFFSET_OUT_OF_RANGE,
                        "Offset " + offset + " of " + topic + "-" + number
                                + " is outside the log, which ends at offset " + partition.highWatermark()));
                return;
            }
            try {
                partition.advanceStartOffset(offset);
                future.complete(partition.startOffset());
            } catch (RuntimeException e) {
                future.completeExceptionally(new LocalException(
                        ErrorCode.KAFKA_STORAGE_ERROR,
                        "Could not delete the records of " + topic + "-" + number + " before offset " + offset + ": "
                                + FailureText.of(e)));
            }
        });
        return future;
    }

    /** Returns access to the committed offsets of consumer groups, which are shared with all Kafka clients. */
    public GroupOffsets groupOffsets() {
        return groupOffsets;
    }

    /** Returns the users of this broker that have READ on a group, for the HTTP endpoints of an application. */
    public HttpUsers readersOf(String group) {
        return readers.apply(group);
    }

    private long readableEnd(String topic, int partition, IsolationLevel isolation) {
        return cluster == null
                ? partition(topic, partition).readableEnd(isolation)
                : cluster.offset(new TopicPartition(topic, partition), BrokerRequests.LATEST, isolation);
    }

    private Partition partition(String topic, int number) {
        return TransactionalProducers.partitionOf(image.get(), partitions, topic, number);
    }
}
