package io.splashdam.streams.engine.task;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.operator.Origin;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a record of an input topic is in the partition to which a repartitioning sends its partners of a join
 * (ADR 125).
 *
 * @param join how messages name the join
 * @param windowBytes the number of bytes at the end of a key that the repartitioning ignores
 */
record PartitionCheck(String topic, String join, int partitions, int windowBytes) {
    /** Returns a message if the record is of this topic and its key belongs to another partition, and otherwise null. */
    @Nullable
    String problem(@Nullable Origin origin) {
        byte[] key = origin != null && origin.hasRecord() && origin.topic().equals(topic) ? origin.rawKey() : null;
        if (origin == null || key == null) {
            return null;
        }
        int expected = PartitionHash.partition(key, 0, Math.max(0, key.length - windowBytes), partitions);
        TopicPartition read = origin.partition();
        if (expected == read.partition()) {
            return null;
        }
        return "A record is in partition " + read.partition() + " of topic " + topic + ", but operator " + join
                + " joins it with repartitioned records, and those with its key go to partition " + expected
                + ". The producer uses another partitioner, or partitions have been added. Put repartition() between"
                + " the topic and the join (for a table: stream().repartition().toTable()), or write to a new topic"
                + " with the partitioner of Kafka's Java client (in librdkafka: partitioner=murmur2_random)."
                + " Then process the input again with splashdam reset";
    }
}
