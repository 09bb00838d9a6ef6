package io.splashdam.streams.engine.task;

import io.splashdam.streams.engine.operator.Origin;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Checks that a record of an input topic is in the same partition as the other records with its key (ADRs 125 and 127). */
interface PartitionCheck {
    String REPARTITION_ALL =
            "Put repartition() after each of these inputs (for a table: stream().repartition().toTable())."
                    + " Then process the input again with splashdam reset";

    /** Returns a message if the record shows that partners are in other partitions, and otherwise null. */
    @Nullable
    String problem(Origin origin);

    /**
     * Compares each record with the hash of a repartitioning.
     *
     * @param join how messages name the join
     * @param windowBytes the number of bytes at the end of a key that the repartitioning ignores
     */
    record WithRepartitioning(InputKeys keys, String join, int partitions, int windowBytes) implements PartitionCheck {
        @Override
        public @Nullable String problem(Origin origin) {
            byte[] produced = keys.produced(origin);
            if (produced == null) {
                return null;
            }
            byte[] key = keys.rewritten(produced);
            int expected = PartitionHash.partition(key, 0, Math.max(0, key.length - windowBytes), partitions);
            int read = origin.partition().partition();
            if (expected == read) {
                return null;
            }
            return "A record is in partition " + read + " of topic " + keys.topic() + ", but operator " + join
                    + " joins it with repartitioned records, and those with its key go to partition " + expected
                    + ". The producer uses another partitioner or serializes keys differently, or partitions have been added. Put repartition() between"
                    + " the topic and the join (for a table: stream().repartition().toTable()), or write to a new topic"
                    + " with the partitioner of Kafka's Java client (in librdkafka: partitioner=murmur2_random) and the application's serde (for JSON: JsonSerde.forKeys())."
                    + " Then process the input again with splashdam reset";
        }
    }

    /** Compares the partitioner of a topic with those of the other inputs, as soon as the first keys have shown them. */
    record WithInputs(InputKeys keys, int partitions, PartitionerSample own, List<PartitionerSample> others)
            implements PartitionCheck {
        @Override
        public @Nullable String problem(Origin origin) {
            byte[] key = own.isOpen() ? keys.produced(origin) : null;
            if (key != null) {
                own.add(key, keys.rewritten(key), origin.partition().partition(), partitions);
            }
            for (int i = 0; i < others.size(); i++) {
                if (own.contradicts(others.get(i))) {
                    return "Two joined topics have equal keys in different partitions: " + own + ", but "
                            + others.get(i) + ". " + REPARTITION_ALL;
                }
            }
            return null;
        }
    }
}
