package io.splashdam.engine.kafka;

import io.splashdam.cluster.TopicPartition;
import io.splashdam.engine.runtime.OutputTransaction;
import io.splashdam.engine.runtime.StartFailure;
import io.splashdam.engine.task.Outputs.TopicOutput;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the records that a commit has sent: the offset after the last record of each partition, and the first failure.
 * Owned by a stream thread. The producer's thread calls the callbacks.
 */
final class SentRecords {
    private static final long NONE = -1L;

    private final KafkaCluster cluster;
    private final ClientSettings settings;
    private final Sender sender;
    private final Map<String, Topic> topics = new HashMap<>();
    private volatile @Nullable Exception failure;

    /** Provides the producer of a commit. */
    interface Sender {
        /** Returns the producer. */
        Producer<byte[], byte[]> producer();

        /** Called before each record is sent. Throws an exception if no more records can be sent. */
        void beforeSend();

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

    /** Returns the first failure since the last {@link #clear}, or null. */
    @Nullable
    Exception failure() {
        return failure;
    }

    /**
     * Returns the offset after the last record of each partition that was named when a record was sent. Must be called when all
     * records have been acknowledged.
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

    void clear() {
        failure = null;
        topics.values().forEach(topic -> {
            for (PartitionEnd end : topic.ends) {
                end.next = NONE;
            }
        });
    }

    /** Receives the acknowledgements of one partition. */
    private final class PartitionEnd implements Callback {
        private volatile long next = NONE;

        @Override
        public void onCompletion(@Nullable RecordMetadata metadata, @Nullable Exception exception) {
            if (exception != null) {
                failure = failure == null ? exception : failure;
            } else if (metadata != null && metadata.hasOffset()) {
                next = metadata.offset() + 1;
            }
        }
    }

    private final class Topic implements TopicOutput {
        private final String name;
        private final int maxRecordBytes = settings.maxRequestBytes();
        private final PartitionEnd ofAnyPartition = new PartitionEnd();
        private PartitionEnd[] ends = {};

        Topic(String name) {
            this.name = name;
        }

        /** Returns what the producer knows, which looks for new partitions every {@code metadata.max.age.ms}. */
        @Override
        public int partitionCount() {
            try {
                return sender.producer().partitionsFor(name).size();
            } catch (KafkaException e) {
                throw sender.convert(e);
            }
        }

        @Override
        public int maxRecordBytes() {
            return maxRecordBytes;
        }

        @Override
        public void append(
                int partition,
                long timestampMs,
                byte[] key,
                int keyAt,
                int keyLength,
                byte[] value,
                int valueAt,
                int valueLength,
                List<Header> headers) {
            boolean isAny = partition == ANY_PARTITION;
            ProducerRecord<byte[], byte[]> record = new ProducerRecord<>(
                    name,
                    isAny ? null : partition,
                    timestampMs,
                    copy(key, keyAt, keyLength),
                    copy(value, valueAt, valueLength),
                    headers.isEmpty() ? null : headers);
            sender.beforeSend();
            try {
                sender.producer().send(record, isAny ? ofAnyPartition : end(partition));
            } catch (KafkaException e) {
                throw sender.convert(e);
            }
        }

        @Override
        public boolean hasPartitioner() {
            return true;
        }

        private PartitionEnd end(int partition) {
            if (partition >= ends.length) {
                PartitionEnd[] before = ends;
                ends = new PartitionEnd[partition + 1];
                Arrays.setAll(ends, i -> i < before.length ? before[i] : new PartitionEnd());
            }
            return ends[partition];
        }

        private static byte @Nullable [] copy(byte[] bytes, int at, int length) {
            return length < 0 ? null : Arrays.copyOfRange(bytes, at, at + length);
        }
    }
}
