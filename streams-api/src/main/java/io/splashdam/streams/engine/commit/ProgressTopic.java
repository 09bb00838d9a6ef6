package io.splashdam.streams.engine.commit;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.log.CompactedTopic;
import io.splashdam.streams.engine.log.LogAccessFailure;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.LogClient.Commit;
import io.splashdam.streams.engine.log.OutputTransaction;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.order.MergeState;
import io.splashdam.streams.engine.plan.EngineConfig;
import io.splashdam.streams.engine.plan.ProcessingGuarantee;
import io.splashdam.streams.engine.plan.StartFailure;
import io.splashdam.streams.engine.remedy.Remedy;
import io.splashdam.streams.engine.task.Outputs;
import io.splashdam.streams.engine.watermark.CommitMetadata;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.kafka.common.errors.InterruptException;

/**
 * Keeps the progress of the writers of a partition if it does not fit into the metadata of the offset
 * (docs/internals/order.md#the-order). The record is part of the commit, and the topic is created when it is first needed.
 *
 * <pre>
 *   key: TOPIC-PARTITION SLOT     value: the whole metadata     entry of the offset: 2 * hash of the value + SLOT
 * </pre>
 *
 * <p>The slot alternates between 0 and 1, because a commit without a transaction can fail after it has written its
 * record. Owned by the stream thread.
 */
public final class ProgressTopic {
    /** Follows the application id in the name of the topic. */
    public static final String SUFFIX = "-writer-progress";

    private static final String ENTRY = CommitMetadata.OF_INPUT + "progress";
    private static final int PARTITIONS = 16;
    private static final long RETRY_PAUSE_NS = 10_000_000;

    /** A broker looks for expired transactions only from time to time. */
    private static final long ABORT_DELAY_MS = 30_000;

    /** A start reads all that has not been compacted, so the segments are small. */
    private static final Map<String, String> SETTINGS =
            Map.of("cleanup.policy", "compact", "segment.bytes", "52428800");

    private final String topic;
    private final boolean isExactlyOnce;
    private final LogClient logClient;
    private final Outputs outputs;
    private final Map<TopicPartition, Long> slots = new HashMap<>();

    ProgressTopic(EngineConfig config, LogClient logClient, Outputs outputs) {
        this(config.applicationId(), config.guarantee(), logClient, outputs);
    }

    private ProgressTopic(String applicationId, ProcessingGuarantee guarantee, LogClient logClient, Outputs outputs) {
        this.topic = applicationId + SUFFIX;
        this.isExactlyOnce = guarantee == ProcessingGuarantee.EXACTLY_ONCE;
        this.logClient = logClient;
        this.outputs = outputs;
    }

    /** Returns the commits of a stopped application, with the progress that is in its topic. */
    public static Map<TopicPartition, Commit> readCommits(LogClient logClient, String applicationId) {
        // Waits for the last transactions.
        var _ = logClient.committedOffsets(applicationId);
        return convert(logClient, applicationId, logClient.latestCommits(applicationId), progress -> progress::load);
    }

    /** Sets the offsets of a stopped application to the results of {@link #readCommits}. */
    public static void writeCommits(LogClient logClient, String applicationId, Map<TopicPartition, Commit> commits) {
        if (!commits.isEmpty()) {
            logClient
                    .admin()
                    .setOffsets(applicationId, convert(logClient, applicationId, commits, progress -> progress::store));
        }
    }

    private static Map<TopicPartition, Commit> convert(
            LogClient logClient,
            String id,
            Map<TopicPartition, Commit> commits,
            Function<ProgressTopic, BiFunction<TopicPartition, CommitMetadata, CommitMetadata>> step) {
        Map<TopicPartition, Commit> converted = new HashMap<>(commits);
        try (var writer = OutputTransaction.atLeastOnce(logClient, id, "progress")) {
            var progress = new ProgressTopic(id, ProcessingGuarantee.EXACTLY_ONCE, logClient, writer);
            commits.forEach((input, commit) -> {
                CommitMetadata metadata = CommitMetadata.decode(commit.metadata());
                if (metadata.emittedMs().containsKey(ENTRY)) {
                    converted.put(
                            input,
                            new Commit(
                                    commit.offset(),
                                    step.apply(progress).apply(input, metadata).encode()));
                    writer.commit();
                }
            });
        }
        return converted;
    }

    /** Writes the progress of the writers to the topic. Returns the metadata that refers to that record. */
    CommitMetadata store(TopicPartition input, CommitMetadata metadata) {
        if (MergeState.decode(metadata.order()).writers().size() < 2) {
            return metadata;
        }
        if (slots.isEmpty()) {
            logClient.createTopicIfAbsent(topic, PARTITIONS, SETTINGS);
        }
        long slot = slots.merge(input, 1L, (last, one) -> one - last);
        String value = metadata.encode();
        Row row = CompactedTopic.row(input + " " + slot, value, System.currentTimeMillis());
        outputs.topic(topic).append(input.partition() % PARTITIONS, row);
        return metadata.withOrder(MergeState.decodeOfTask(metadata.order()).encode())
                .with(ENTRY, 2L * value.hashCode() + slot);
    }

    /** Returns committed metadata with the progress that {@link #store} has removed from it. */
    CommitMetadata load(TopicPartition input, CommitMetadata committed) {
        Long entry = committed.emittedMs().get(ENTRY);
        if (entry == null) {
            return committed;
        }
        String value = logClient.partitionCount(topic) < 0 ? null : read(input).get(input + " " + (entry & 1));
        if (value != null && value.hashCode() == entry >> 1) {
            slots.put(input, entry & 1);
            return committed.withOrder(CommitMetadata.decode(value).order());
        }
        if (isExactlyOnce) {
            throw new StartFailure("Topic " + topic + " no longer says which records of " + input
                    + " have been processed; restore that topic, or process the input again with "
                    + Remedy.START_AGAIN);
        }
        return committed;
    }

    private Map<String, String> read(TopicPartition input) {
        var partition = new TopicPartition(topic, input.partition() % PARTITIONS);
        awaitTransactions(logClient, partition, logClient.transactionTimeoutMs() + ABORT_DELAY_MS);
        return CompactedTopic.read(logClient, topic, partition.partition());
    }

    /** The open transaction of another thread can hide a record until it ends or times out. */
    static void awaitTransactions(LogClient logClient, TopicPartition partition, long timeoutMs) {
        long startNs = System.nanoTime();
        long end = logClient.logEndOffsets(Set.of(partition)).getOrDefault(partition, 0L);
        while (logClient.endOffset(partition) < end) {
            if (Thread.currentThread().isInterrupted()) {
                throw new InterruptException("Interrupted while a transaction in " + partition + " was open");
            }
            if (TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs) >= timeoutMs) {
                throw LogAccessFailure.timeout(
                        "A transaction in " + partition + " is open after " + timeoutMs + " ms", null);
            }
            LockSupport.parkNanos(RETRY_PAUSE_NS);
        }
    }
}
