package io.splashdam.streams.processor;

import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.header.Headers;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the partitions to which a record is written. Several stream threads may call it at the same time.
 *
 * <p>This partitioner puts each window into the partition of its plain key, where aggregations keep it:
 *
 * <pre>{@code
 * StreamPartitioner<Windowed<String>, Long> byPlainKey = (topic, windowed, value, count) ->
 *         Optional.of(Set.of(Utils.toPositive(Utils.murmur2(windowed.key().getBytes(UTF_8))) % count));
 * }</pre>
 */
@FunctionalInterface
public interface StreamPartitioner<K, V> {

    /**
     * Returns the partitions. For an empty optional, the bytes of the key determine the partition. For an empty set,
     * the record is dropped.
     */
    Optional<Set<Integer>> partitions(String topic, @Nullable K key, @Nullable V value, int numPartitions);

    /** Returns the partitions of a record with headers. By default, the headers are ignored. */
    default Optional<Set<Integer>> partitions(
            String topic, @Nullable K key, @Nullable V value, Headers headers, int numPartitions) {
        return partitions(topic, key, value, numPartitions);
    }
}
