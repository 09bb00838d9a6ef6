package io.splashdam.streams.engine.task;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.OperatorFailure;
import io.splashdam.streams.engine.operator.Origin;
import io.splashdam.streams.errors.TopologyException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks that the records of an input topic are in the partition to which a repartitioning sends their partners of a join
 * (ADR 125). Owned by the task's thread.
 */
final class PartitionCheck {
    private static final Logger log = LoggerFactory.getLogger(PartitionCheck.class);

    private final String source;
    private final String join;
    private final int partitions;
    private final int windowBytes;
    private final boolean isStrict;
    private boolean hasWarned;

    /**
     * @param windowBytes the number of bytes at the end of a key that the repartitioning ignores
     * @param isStrict false if misplaced records are processed as in Kafka Streams, after a warning
     */
    PartitionCheck(String source, String join, int partitions, int windowBytes, boolean isStrict) {
        this.source = source;
        this.join = join;
        this.partitions = partitions;
        this.windowBytes = windowBytes;
        this.isStrict = isStrict;
    }

    /**
     * @param key the key as it is in the log
     * @throws OperatorFailure if the check is strict, and the key belongs to another partition
     */
    void check(Field key, Origin origin) {
        if (key.isNull() || hasWarned) {
            return;
        }
        int length = Math.max(0, key.length() - windowBytes);
        int expected = PartitionHash.partition(key.bytes(), key.at(), length, partitions);
        TopicPartition read = origin.partition();
        if (expected == read.partition()) {
            return;
        }
        String message = "A record is in partition " + read.partition() + " of topic " + read.topic()
                + ", but operator "
                + join + " joins it with repartitioned records, and those with its key go to partition " + expected
                + ". The producer uses another partitioner, or partitions have been added. Put repartition() between"
                + " the topic and the join (for a table: stream().repartition().toTable()), or write to a new topic"
                + " with the partitioner of Kafka's Java client (in librdkafka: partitioner=murmur2_random)."
                + " Then process the input again with splashdam reset";
        if (isStrict) {
            throw new OperatorFailure(source, origin, new TopologyException(message));
        }
        hasWarned = true;
        log.warn(
                "{}. Such records miss their partners, because processing.order=arrival does not refuse them", message);
    }
}
