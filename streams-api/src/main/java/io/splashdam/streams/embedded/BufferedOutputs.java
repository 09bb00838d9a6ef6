package io.splashdam.streams.embedded;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.local.LocalClient;
import io.splashdam.broker.local.TopicBatches;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.plan.StartFailure;
import io.splashdam.streams.engine.source.LineHeader;
import io.splashdam.streams.engine.task.Outputs;
import io.splashdam.streams.engine.task.TopicLimits;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Collects the records of a commit, encoded as batches for each partition. There are two sets of buffers, so that
 * records of the next commit can be collected while a commit is in progress. Owned by a stream thread.
 */
final class BufferedOutputs implements Outputs {
    private final LocalClient client;
    private final UnaryOperator<String> compressionTypes;
    private final Map<String, BufferedTopic> topics = new LinkedHashMap<>();
    private long bytes;

    /** @param compressionTypes returns the {@code compression.type} of a topic */
    BufferedOutputs(LocalClient client, UnaryOperator<String> compressionTypes) {
        this.compressionTypes = compressionTypes;
        this.client = client;
    }

    @Override
    public TopicOutput topic(String topic) {
        return topics.computeIfAbsent(topic, name -> {
            if (client.partitionCount(name) < 0) {
                throw new StartFailure("The topology writes to topic " + name
                        + ", which does not exist. Create the topic before you start the application");
            }
            return new BufferedTopic(name);
        });
    }

    long bytes() {
        return bytes;
    }

    /** Finishes the batches of all partitions that have records and returns them. */
    Finished finish() {
        Finished finished = new Finished(new ArrayList<>(), new ArrayList<>());
        topics.values().forEach(topic -> topic.finish(finished));
        return finished;
    }

    /**
     * Switches to the other set of buffers. The batches that {@link #finish} returned stay valid until the next call.
     */
    void switchBuffers() {
        topics.values().forEach(BufferedTopic::switchBuffers);
        bytes = 0;
    }

    void clear() {
        topics.values().forEach(BufferedTopic::clear);
        bytes = 0;
    }

    /**
     * The batches of one commit.
     *
     * @param batches the batches of each partition
     * @param records the number of records of each partition, in the same order
     */
    record Finished(List<TopicBatches> batches, List<Long> records) {
        /**
         * Returns the offset after the last record of each partition.
         *
         * @param baseOffsets the offset of the first record of each partition, in the order of {@code batches}
         */
        Map<TopicPartition, Long> ends(long[] baseOffsets) {
            Map<TopicPartition, Long> ends = new HashMap<>();
            for (int i = 0; i < batches.size(); i++) {
                TopicBatches ofPartition = batches.get(i);
                ends.put(
                        new TopicPartition(ofPartition.topic(), ofPartition.partition()),
                        baseOffsets[i] + records.get(i));
            }
            return ends;
        }
    }

    private final class BufferedTopic implements TopicOutput {
        private final String name;
        private final OutputCompression compression = new OutputCompression();
        private @Nullable ClusterImage image;
        private int partitionCount;
        private TopicLimits limits;
        private PartitionOutput[] partitions = {};
        private PartitionOutput[] finished = {};

        BufferedTopic(String name) {
            this.name = name;
            this.limits = new TopicLimits(name, Long.MAX_VALUE, false);
            followTopic();
        }

        /** Applies changes of the topic. If it has been deleted, the commit fails. */
        // Each change of the metadata creates a new image.
        @SuppressWarnings("ReferenceEquality")
        private void followTopic() {
            ClusterImage latest = client.cluster();
            if (latest != image) {
                image = latest;
                TopicImage topic = latest.topic(name);
                if (topic != null) {
                    partitionCount = topic.partitions();
                    limits = new TopicLimits(name, client.maxMessageBytes(name), client.isCompacted(name));
                    compression.follow(compressionTypes.apply(name));
                }
            }
        }

        @Override
        public int partitionCount() {
            followTopic();
            return partitionCount;
        }

        @Override
        public @Nullable RuntimeException refusal(Row serialized) {
            followTopic();
            return limits.refusal(serialized);
        }

        @Override
        public void append(int partition, Row serialized) {
            bytes += outputOf(partition).append(serialized);
        }

        @Override
        public void append(
                int partition,
                long timestampMs,
                byte[] array,
                int keyAt,
                int keyBytes,
                int valueAt,
                int valueBytes,
                LineHeader.MarkedLines line) {
            bytes += outputOf(partition)
                    .append(timestampMs, array, keyAt, keyBytes, array, valueAt, valueBytes, line.encoded());
        }

        private PartitionOutput outputOf(int partition) {
            if (partition >= partitions.length) {
                addOutputs(partition + 1);
            }
            return partitions[partition];
        }

        private void addOutputs(int count) {
            int before = partitions.length;
            partitions = Arrays.copyOf(partitions, count);
            for (int i = before; i < count; i++) {
                partitions[i] = new PartitionOutput(compression);
            }
        }

        void finish(Finished into) {
            for (int i = 0; i < partitions.length; i++) {
                if (!partitions[i].isEmpty()) {
                    into.batches().add(new TopicBatches(name, i, partitions[i].finish()));
                    into.records().add(partitions[i].records());
                }
            }
        }

        void switchBuffers() {
            PartitionOutput[] next = finished;
            finished = partitions;
            partitions = next;
            clear();
        }

        void clear() {
            compression.clear();
            for (PartitionOutput partition : partitions) {
                partition.clear();
            }
        }
    }
}
