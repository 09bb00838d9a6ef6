package io.splashdam.engine.kafka;

import io.splashdam.cluster.TopicPartition;
import io.splashdam.engine.task.Outputs.TopicOutput;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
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

    private final Map<String, Topic> topics = new HashMap<>();
    private volatile @Nullable Exception failure;

    /** Provides the producer for each record. It begins a transaction at the first record if necessary. */
    interface ProducerProvider {
        /**
         * Returns the producer.
         *
         * @throws RuntimeException if no more records can be sent
         */
        Producer<byte[], byte[]> producer();
    }

    /**
     * Returns the output for a topic.
     *
     * @param settings contain the producer's {@code max.request.size}. A larger record would make the whole transaction
     *     fail.
     * @param meaning converts an exception that the producer throws from {@code send}
     */
    TopicOutput topic(
            String name,
            int partitions,
            ClientSettings settings,
            ProducerProvider producerProvider,
            Function<KafkaException, RuntimeException> meaning) {
        return topics.computeIfAbsent(name, any -> new Topic(name, partitions, settings, producerProvider, meaning));
    }

    boolean isKnown(String name) {
        return topics.containsKey(name);
    }

    /** Returns the first failure since the last {@link #clear}, or null. */
    @Nullable
    Exception failure() {
        return failure;
    }

    /**
     * Returns the offset after the last record of each partition to which records were sent. Must be called when all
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
            } else if (metadata != null) {
                next = metadata.offset() + 1;
            }
        }
    }

    private final class Topic implements TopicOutput {
        private final String name;
        private final ProducerProvider producerProvider;
        private final int maxRecordBytes;
        private final boolean hasPartitioner;
        private final Function<KafkaException, RuntimeException> meaning;
        private final PartitionEnd[] ends;

        Topic(
                String name,
                int partitions,
                ClientSettings settings,
                ProducerProvider producerProvider,
                Function<KafkaException, RuntimeException> meaning) {
            this.maxRecordBytes = settings.maxRecordBytes();
            this.hasPartitioner = settings.hasPartitioner();
            this.meaning = meaning;
            this.name = name;
            this.producerProvider = producerProvider;
            this.ends = new PartitionEnd[partitions];
            Arrays.setAll(ends, i -> new PartitionEnd());
        }

        @Override
        public int partitionCount() {
            return ends.length;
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
            boolean isAny = partition == ANY_PARTITION && hasPartitioner;
            ProducerRecord<byte[], byte[]> record = new ProducerRecord<>(
                    name,
                    isAny ? null : partition,
                    timestampMs,
                    copy(key, keyAt, keyLength),
                    copy(value, valueAt, valueLength),
                    headers.isEmpty() ? null : headers);
            Producer<byte[], byte[]> producer = producerProvider.producer();
            try {
                producer.send(record, isAny ? this::onPartitioned : ends[partition]);
            } catch (KafkaException e) {
                throw meaning.apply(e);
            }
        }

        @Override
        public boolean hasPartitioner() {
            return hasPartitioner;
        }

        /** The producer may know partitions that were added after the start. Their ends are not tracked. */
        private void onPartitioned(@Nullable RecordMetadata metadata, @Nullable Exception exception) {
            int partition = metadata == null ? ANY_PARTITION : metadata.partition();
            (partition >= 0 && partition < ends.length ? ends[partition] : new PartitionEnd())
                    .onCompletion(metadata, exception);
        }

        private static byte @Nullable [] copy(byte[] bytes, int at, int length) {
            return length < 0 ? null : Arrays.copyOfRange(bytes, at, at + length);
        }
    }
}
