package io.splashdam.streams.engine.kafka;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.log.CommitFailure;
import io.splashdam.streams.engine.log.LogAccessFailure;
import io.splashdam.streams.engine.log.OutputTransaction;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.plan.StartFailure;
import io.splashdam.streams.engine.task.Outputs.TopicOutput;
import io.splashdam.streams.engine.task.SinkTarget.RefusalHandler;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.InvalidTimestampException;
import org.apache.kafka.common.errors.RecordBatchTooLargeException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the records that a commit has sent: the offset after the last record of each partition, and the first failure.
 * Owned by a stream thread. The producer's thread calls the callbacks.
 */
final class SentRecords {
    private static final long NONE = -1L;
    private static final int HELD_RECORD_BYTES = 200;

    private final KafkaCluster cluster;
    private final ClientSettings settings;
    private final Sender sender;
    private final Map<String, Topic> topics = new HashMap<>();
    private volatile @Nullable Exception failure;

    /** The first refused timestamp of a record without a handler. The other records of its batch fail without naming it. */
    private volatile @Nullable Exception refusedTimestamp;

    /** The refusals that have yet to be handled. The stream thread handles them before it sends the next record. */
    private final Queue<Refusal> refusals = new ConcurrentLinkedQueue<>();

    private record Refusal(
            Topic topic, ProducerRecord<byte[], byte[]> record, RuntimeException cause, RefusalHandler handler) {}

    /** The records that wait for {@link #sendHeld}. */
    private final Queue<Held> held = new ArrayDeque<>();

    private long heldBytes;

    private record Held(ProducerRecord<byte[], byte[]> record, boolean isAlone, Callback callback) {}

    /** Provides the producer of a commit. */
    interface Sender {
        /** Returns the producer. */
        Producer<byte[], byte[]> producer();

        /** Returns true if the next record has to wait in memory. May block until there is room. */
        default boolean isHolding() {
            return false;
        }

        /** Called before each record is sent. */
        default void beforeSend() {}

        /** Returns true if the other records can be committed after one has been refused. */
        boolean writesWithoutCommit();

        /** Converts an exception of the producer. */
        RuntimeException convert(Exception failure);
    }

    SentRecords(KafkaCluster cluster, ClientSettings settings, Sender sender) {
        this.cluster = cluster;
        this.settings = settings;
        this.sender = sender;
    }

    /** Implements {@link OutputTransaction#topic}. */
    TopicOutput topic(String name) {
        return topics.computeIfAbsent(name, any -> {
            if (cluster.partitionCount(name) < 0) {
                throw new StartFailure("The topology writes to topic " + name
                        + ", which does not exist. Create the topic before you start the application");
            }
            return new Topic(name);
        });
    }

    /** Returns the approximate size of the held records. It is 0 only if there are none. */
    long heldBytes() {
        return heldBytes;
    }

    void sendHeld() {
        while (!held.isEmpty()) {
            Held next = held.remove();
            sendNow(next.record, next.isAlone, next.callback);
        }
        heldBytes = 0;
    }

    private void send(ProducerRecord<byte[], byte[]> record, boolean isAlone, Callback callback) {
        if (!sender.isHolding()) {
            sendHeld();
            sendNow(record, isAlone, callback);
        } else {
            held.add(new Held(record, isAlone, callback));
            heldBytes += HELD_RECORD_BYTES + length(record.key()) + length(record.value());
            record.headers().forEach(header -> heldBytes += header.key().length() + length(header.value()));
        }
    }

    private static long length(byte @Nullable [] bytes) {
        return bytes == null ? 0 : bytes.length;
    }

    private void sendNow(ProducerRecord<byte[], byte[]> record, boolean isAlone, Callback callback) {
        handleFailures();
        sender.beforeSend();
        try {
            flushIf(isAlone);
            sender.producer().send(record, callback);
            flushIf(isAlone);
        } catch (KafkaException e) {
            handleFailures();
            throw sender.convert(e);
        }
    }

    private void flushIf(boolean endsBatch) {
        if (endsBatch) {
            sender.producer().flush();
        }
    }

    /** Returns true if the producer splits batches, and the limits of a topic are no longer those that were expected. */
    boolean hasOutdatedLimits() {
        boolean isSplitting = sender.producer().metrics().values().stream()
                .anyMatch(metric -> metric.metricName().name().equals("batch-split-rate")
                        && metric.metricValue() instanceof Double rate
                        && rate > 0);
        return isSplitting
                && topics.values().stream().anyMatch(topic -> topic.expected != null && topic.expected.describe());
    }

    /** Calls {@link #handleRefusals}, and throws an exception if a record has failed in another way. */
    void handleFailures() {
        handleRefusals();
        Exception first = failure;
        if (first != null) {
            throw first instanceof LogAccessFailure known ? known : sender.convert(first);
        }
    }

    /**
     * Passes refused records to their handlers. Returns true if there were any, whose dead letters may be on their way.
     * Throws an exception for a refused timestamp without a handler, as in a changelog.
     */
    boolean handleRefusals() {
        boolean hasHandled = false;
        for (Refusal refusal = refusals.poll(); refusal != null; refusal = refusals.poll()) {
            handle(refusal);
            hasHandled = true;
        }
        Exception unhandled = refusedTimestamp;
        if (unhandled != null) {
            throw sender.convert(unhandled);
        }
        return hasHandled;
    }

    private void handle(Refusal refusal) {
        if (sender.writesWithoutCommit()) {
            refusal.handler.onRefused(refusal.record, refusal.cause);
            return;
        }
        // The transaction has failed. The producer reports the same cause for the records that it had not sent yet.
        refusals.clear();
        LogAccessFailure aborted = new LogAccessFailure(
                "The production exception handler cannot skip a record for topic " + refusal.topic.name
                        + ", because its refusal has aborted the transaction (" + refusal.cause.getMessage()
                        + "). Use at_least_once, or let the application foresee refusals: this requires the permission"
                        + " DESCRIBE_CONFIGS, and no interceptors, client supplier or compression.type",
                refusal.cause);
        failure = aborted;
        ExpectedRefusals expected = refusal.topic.expected;
        if (expected != null && expected.describe()) {
            throw new CommitFailure("the settings of topic " + refusal.topic.name + " have changed", refusal.cause);
        }
        refusal.handler.onRefused(refusal.record, refusal.cause);
        throw aborted;
    }

    /** Returns true if an exception is caused by its record, and not by the cluster, the producer or other records. */
    private static boolean isRefusal(Exception exception) {
        return exception instanceof RecordTooLargeException
                || exception instanceof RecordBatchTooLargeException
                || exception instanceof InvalidTimestampException
                || exception instanceof InvalidRecordException;
    }

    /**
     * Returns the offset after the last record of each partition that was named when a record was sent. Must be called
     * when all records have been acknowledged.
     */
    Map<TopicPartition, Long> ends() {
        Map<TopicPartition, Long> ends = new HashMap<>();
        topics.values().forEach(topic -> {
            for (int i = 0; i < topic.ends.length; i++) {
                if (topic.ends[i].next != NONE) {
                    ends.put(new TopicPartition(topic.name, i), topic.ends[i].next);
                }
            }
        });
        return ends;
    }

    void discardHeld() {
        held.clear();
        heldBytes = 0;
    }

    /** Forgets the records that have been sent. */
    void clear() {
        failure = null;
        refusedTimestamp = null;
        refusals.clear();
        topics.values().forEach(topic -> {
            topic.partitions = 0;
            topic.hasRecords = false;
            for (PartitionEnd end : topic.ends) {
                end.next = NONE;
            }
        });
    }

    /** Receives the acknowledgements of one partition. */
    private final class PartitionEnd implements Callback {
        private final String topic;
        private volatile long next = NONE;

        PartitionEnd(String topic) {
            this.topic = topic;
        }

        @Override
        public void onCompletion(@Nullable RecordMetadata metadata, @Nullable Exception exception) {
            if (exception != null) {
                failure = failure == null ? exception : failure;
                if (refusedTimestamp == null && RefusedTimestamps.isCause(exception)) {
                    refusedTimestamp = RefusedTimestamps.explain(topic, exception);
                }
            } else if (metadata != null && metadata.hasOffset()) {
                next = metadata.offset() + 1;
            }
        }
    }

    private final class Topic implements TopicOutput {
        private final String name;
        private final boolean isIntercepted = settings.isProducerIntercepted();
        private final PartitionEnd ofAnyPartition;
        private PartitionEnd[] ends = {};
        private @Nullable ExpectedRefusals expected;

        // Both are reset after each commit.
        private int partitions;
        private boolean hasRecords;

        Topic(String name) {
            this.name = name;
            this.ofAnyPartition = new PartitionEnd(name);
        }

        /** Returns what the producer knows, which looks for new partitions every {@code metadata.max.age.ms}. It is asked once for each commit. */
        @Override
        public int partitionCount() {
            try {
                if (partitions == 0 || !hasRecords) {
                    partitions = sender.producer().partitionsFor(name).size();
                }
                return partitions;
            } catch (KafkaException e) {
                throw sender.convert(e);
            }
        }

        @Override
        public @Nullable RuntimeException refusal(Row serialized) {
            if (isIntercepted) {
                // The application's code may change the record.
                return null;
            }
            if (expected == null) {
                expected = new ExpectedRefusals(cluster, settings, name, InstantSource.system());
            }
            return expected.of(serialized);
        }

        @Override
        public void append(int partition, Row row) {
            send(record(partition, row), needsOwnBatch(row), end(partition));
        }

        @Override
        public void append(int partition, Row row, RefusalHandler handler) {
            ProducerRecord<byte[], byte[]> record = record(partition, row);
            PartitionEnd end = end(partition);
            send(record, needsOwnBatch(row), (metadata, exception) -> {
                if (exception instanceof KafkaException cause && isRefusal(cause)) {
                    KafkaException explained =
                            RefusedTimestamps.isCause(cause) ? RefusedTimestamps.explain(name, cause) : cause;
                    refusals.add(new Refusal(this, record, explained, handler));
                } else {
                    end.onCompletion(metadata, exception);
                }
            });
        }

        private boolean needsOwnBatch(Row row) {
            return expected != null && expected.needsOwnBatch(row);
        }

        private ProducerRecord<byte[], byte[]> record(int partition, Row row) {
            hasRecords = true;
            List<Header> headers = row.headers();
            Integer chosen = partition == ANY_PARTITION ? null : partition;
            return new ProducerRecord<>(
                    name,
                    chosen,
                    row.timestampMs(),
                    row.key().copyOfBytes(),
                    row.value().copyOfBytes(),
                    headers.isEmpty() ? null : headers);
        }

        @Override
        public boolean wantsCompressedBlocks() {
            return !settings.hasCompressionType();
        }

        @Override
        public boolean hasProducer() {
            return true;
        }

        private PartitionEnd end(int partition) {
            if (partition == ANY_PARTITION) {
                return ofAnyPartition;
            }
            if (partition >= ends.length) {
                PartitionEnd[] before = ends;
                ends = new PartitionEnd[partition + 1];
                Arrays.setAll(ends, i -> i < before.length ? before[i] : new PartitionEnd(name));
            }
            return ends[partition];
        }
    }
}
