package io.splashdam.pipeline.internal.metadata;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.failure.FormatVersion;
import io.splashdam.pipeline.PipelineException;
import io.splashdam.streams.engine.log.CompactedTopic;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.OutputTransaction;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the compacted topic {@code ID-splashdam-records} of a pipeline. The first write creates it. Thread-safe, but the
 * last write of a record wins. The methods throw a {@link PipelineException} if another version of Splashdam has written the records.
 */
public final class PipelineRecords {
    private static final int PARTITION_COUNT = 2;
    private static final long CHECK_INTERVAL_NS = 20_000_000;
    private static final long TURN_INTERVAL_NS = 1_000_000;

    /** Begins the keys of the records of {@link #awaitTurn}, which nothing reads. */
    private static final String TURN = "turn/";

    private final LogClient logClient;
    private final String pipelineId;
    private final String topic;

    /** True once the topic is known to exist. Some brokers of a cluster may list a new topic later than others. */
    private volatile boolean exists;

    public PipelineRecords(LogClient logClient, String pipelineId) {
        this.logClient = logClient;
        this.pipelineId = pipelineId;
        this.topic = pipelineId + CompactedTopic.PIPELINE_SUFFIX;
    }

    public static List<PipelineRecords> ofAllPipelines(LogClient logClient) {
        return logClient.topics().stream()
                .filter(name -> name.endsWith(CompactedTopic.PIPELINE_SUFFIX))
                .map(name -> name.substring(0, name.length() - CompactedTopic.PIPELINE_SUFFIX.length()))
                .map(id -> new PipelineRecords(logClient, id))
                .toList();
    }

    public LogClient logClient() {
        return logClient;
    }

    public String pipelineId() {
        return pipelineId;
    }

    public String topic() {
        return topic;
    }

    /** Creates the topic unless it exists. */
    public void create() {
        // This refuses a topic with too few partitions.
        var _ = exists();
        logClient.createTopicIfAbsent(topic, PARTITION_COUNT, Map.of("cleanup.policy", "compact"));
        exists = true;
    }

    private boolean exists() {
        if (exists) {
            return true;
        }
        // A request for the topic itself would fail if the client has no permission for this name.
        Set<String> topics = logClient.topics();
        if (!topics.contains(topic)) {
            return false;
        }
        if (logClient.partitionCount(topic) == 1) {
            throw conflict(
                    "Topic " + topic + " has 1 partition, but the pipeline needs " + PARTITION_COUNT + "; add one");
        }
        exists = true;
        return true;
    }

    private static void checkFormat(String topic, @Nullable String version) {
        FormatVersion.APPLICATION.check("Topic " + topic, version, PipelineRecords::conflict);
    }

    private static PipelineException conflict(String message) {
        return new PipelineException(PipelineException.Reason.CONFLICT, message);
    }

    /** Returns the committed records, or none if the topic does not exist. */
    public Metadata read() {
        return read("");
    }

    /** Returns only the records whose names have a prefix, to save heap. No other records may be changed with it. */
    public Metadata read(String namePrefix) {
        return new Metadata(this, namePrefix);
    }

    public <T> Optional<T> get(RecordType<T> type, String name) {
        return read().get(type, name);
    }

    public <T> void put(RecordType<T> type, String name, T value) {
        read().put(type, name, value).write();
    }

    public void delete(RecordType<?> type, String name) {
        read().delete(type, name).write();
    }

    /**
     * Replaces these records with those of another log.
     *
     * @param kept the types that are neither copied nor deleted
     * @param change is applied to each key and each value
     */
    public void replaceWith(PipelineRecords other, List<RecordType<?>> kept, UnaryOperator<String> change) {
        Map<Integer, Map<String, String>> changes = new HashMap<>();
        for (int partition = 0; partition < PARTITION_COUNT; partition++) {
            Map<String, String> values = readPartition(partition);
            values.replaceAll((key, value) -> "");
            other.readPartition(partition).forEach((key, value) -> values.put(change.apply(key), change.apply(value)));
            kept.forEach(type -> values.keySet().removeIf(key -> key.startsWith(type.key(""))));
            values.remove(FormatVersion.KEY);
            changes.put(partition, values);
        }
        write(changes);
    }

    /** Returns a number that changes with each write to the partition of a type. It is much cheaper than {@link #read}. */
    public long version(RecordType<?> type) {
        return exists() ? logClient.endOffset(new TopicPartition(topic, type.partition())) : -1;
    }

    /**
     * Waits for the open transactions of sources, which hide the progress that other sources have committed after their beginning.
     * Returns false as soon as {@code shouldWait} does. The topic must exist.
     */
    public boolean awaitProgress(BooleanSupplier shouldWait) {
        long written = logClient.logEndOffsets(Set.of(progress())).getOrDefault(progress(), 0L);
        return awaitStable(written, CHECK_INTERVAL_NS, shouldWait);
    }

    /**
     * Begins an empty transaction with a record in the partition for progress, and waits until the transactions before that record have
     * ended. The log thus lets the callers of all processes work one after the other, each until it commits. Returns false as soon as
     * {@code shouldWait} does. The topic must exist.
     */
    public boolean awaitTurn(String source, OutputTransaction transaction, BooleanSupplier shouldWait) {
        do {
            long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(logClient.transactionTimeoutMs() / 4);
            transaction
                    .topic(topic)
                    .append(
                            RecordType.PROGRESS,
                            CompactedTopic.row(TURN + source, "taken", System.currentTimeMillis()));
            long own = transaction.sendUncommitted().getOrDefault(progress(), 0L) - 1;
            if (awaitStable(own, TURN_INTERVAL_NS, () -> System.nanoTime() - deadlineNs < 0)) {
                return true;
            }
            // This transaction would time out together with that of a killed process.
            transaction.abort();
        } while (awaitProgress(shouldWait));
        return false;
    }

    private boolean awaitStable(long offset, long intervalNs, BooleanSupplier shouldWait) {
        while (logClient.endOffset(progress()) < offset) {
            if (!shouldWait.getAsBoolean()) {
                return false;
            }
            LockSupport.parkNanos(this, intervalNs);
        }
        return true;
    }

    private TopicPartition progress() {
        return new TopicPartition(topic, RecordType.PROGRESS);
    }

    Map<String, String> readPartition(int partition) {
        Map<String, String> values =
                exists() ? CompactedTopic.read(logClient, topic, partition) : new LinkedHashMap<>();
        checkFormat(topic, values.get(FormatVersion.KEY));
        return values;
    }

    void write(Map<Integer, Map<String, String>> changes) {
        if (changes.isEmpty()) {
            return;
        }
        create();
        // A transaction would fence other instances that start at the same time.
        try (OutputTransaction writer = OutputTransaction.atLeastOnce(logClient, pipelineId, "records")) {
            write(changes, writer);
            writer.commit();
        }
    }

    void write(Map<Integer, Map<String, String>> changes, OutputTransaction transaction) {
        changes.forEach((partition, values) -> CompactedTopic.write(transaction, topic, partition, values));
    }
}
