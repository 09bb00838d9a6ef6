package io.splashdam.streams.processor;

import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Chooses the partitions of a written record: {@code Produced.with(…).withStreamPartitioner((topic, k, v, n) -> Optional.of(Set.of(0)))}. */
@FunctionalInterface
public interface StreamPartitioner<K, V> {
    /** Empty: by the key's bytes. A set of none: the record is not written; of several: to each. */
    Optional<Set<Integer>> partitions(String topic, @Nullable K key, @Nullable V value, int numPartitions);
}
